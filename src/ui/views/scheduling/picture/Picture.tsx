import { useCallback, useEffect, useMemo, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { FoundAttempt } from '../../../../protocol/index.ts';
import { playDecision, useDecisionPlayer } from '../../../../state/decision-player.ts';
import { highlightFields } from '../../../../state/highlighted-fields.ts';
import { preemptionStory, sceneOf, type SceneNode, type SceneStep, sceneSteps } from '../../../../view/scheduling/scene.ts';
import { Button } from '../../../kit/Button.tsx';
import { useAttempt, useAttempts } from '../data.ts';
import { ApplyChanges } from './ApplyChanges.tsx';
import { useCaption } from './caption.ts';
import { useLabel } from './labels.ts';
import { Nodes } from './Nodes.tsx';
import { PodCard } from './PodCard.tsx';
import { Queue, useQueue } from './Queue.tsx';
import { Sliders } from './Sliders.tsx';
import { Toggles } from './Toggles.tsx';
import { usePlayback } from './usePlayback.ts';
import { useWhatIf } from './useWhatIf.ts';
import { Wires } from './Wires.tsx';
import styles from './Picture.module.css';
import { openInNodeView } from '../../../actions/open-node.ts';

interface RailProps {
  readonly steps: readonly SceneStep[];
  readonly index: number;
  readonly goTo: (index: number) => void;
}

function Rail({ steps, index, goTo }: RailProps): React.JSX.Element {
  const { t } = useTranslation('scheduling');
  const label = useLabel();
  return (
    <nav className={styles['rail']} aria-label={t('picture.steps')}>
      {steps.map(({ kind, plugin }, i) => (
        <button key={kind + plugin} type="button" aria-current={i === index ? 'step' : undefined} onClick={() => goTo(i)}>
          {kind === 'filter' ? (label('filter', plugin) ?? plugin) : t(`picture.step.${kind}`)}
        </button>
      ))}
    </nav>
  );
}

/** Takes the focus for the arrow keys, unless the queue is playing while the user does something else. */
function focusOnMount(element: HTMLElement | null): void {
  if (!useDecisionPlayer.getState().playing || document.activeElement === document.body) element?.focus({ preventScroll: true });
}

interface Props {
  readonly found: FoundAttempt;
  readonly messageId: number;
}

/** Highlights, in the editor, the pod fields that made the current filter reject nodes. */
function useBlame(pod: string, scene: readonly SceneNode[], step: SceneStep | undefined): void {
  const paths = scene.flatMap(({ rejection }) => (rejection && rejection.plugin === step?.plugin ? (rejection.collision?.pod ?? []) : []));
  const joined = [...new Set(paths)].join('\n');
  useEffect(() => {
    highlightFields(`pods/${pod}`, joined === '' ? [] : joined.split('\n'));
    return () => highlightFields('', []);
  }, [pod, joined]);
}

/** After a preemption, the last two steps draw the attempt that binds the pod. */
function frameOf(
  found: FoundAttempt,
  landing: FoundAttempt | undefined,
  done: readonly SceneStep[],
): { readonly shown: FoundAttempt; readonly scene: readonly SceneNode[] } {
  if (!landing || !done.some(({ kind }) => kind === 'retry')) return { shown: found, scene: sceneOf(found.attempt, found.nodes, done) };
  const steps = sceneSteps(landing.attempt, landing.filters);
  return { shown: landing, scene: sceneOf(landing.attempt, landing.nodes, done.at(-1)?.kind === 'retry' ? steps.slice(0, -1) : steps) };
}

function stepsOf({ attempt, filters }: FoundAttempt, landing: FoundAttempt | undefined): readonly SceneStep[] {
  const steps = sceneSteps(attempt, filters);
  return landing ? steps.toSpliced(-1, 0, { kind: 'retry', plugin: '' }) : steps;
}

interface Prediction {
  /** Undefined while not predicting, and empty until a node is picked. */
  readonly guess: string | undefined;
  readonly predict: (node: string | undefined) => void;
}

function usePrediction(goTo: (step: number) => void): Prediction {
  const [guess, setGuess] = useState<string>();
  const predict = useCallback(
    (node: string | undefined) => {
      setGuess(node);
      goTo(node ? 1 : 0);
    },
    [goTo],
  );
  return { guess, predict };
}

function Modes({
  whatIf,
  onWhatIf,
  guess,
  predict,
}: Prediction & { readonly whatIf: boolean; readonly onWhatIf: () => void }): React.JSX.Element {
  const { t } = useTranslation('scheduling');
  const toggleWhatIf = (): void => {
    playDecision(false);
    onWhatIf();
  };
  return (
    <>
      {!whatIf && (
        <Button
          look="outlined"
          aria-pressed={guess !== undefined}
          data-testid="decision-predict"
          onClick={() => predict(guess === undefined ? '' : undefined)}
        >
          {t('picture.predict')}
        </Button>
      )}
      <Button look="outlined" aria-pressed={whatIf} data-testid="decision-what-if" onClick={toggleWhatIf}>
        {t('tabs.whatIf')}
      </Button>
    </>
  );
}

function Story({ found: actual, messageId, landing }: Props & { readonly landing: FoundAttempt | undefined }): React.JSX.Element {
  const { t } = useTranslation('scheduling');
  const [whatIf, toggleWhatIf] = useWhatIf(actual, messageId);
  const [found, then] = whatIf ? [whatIf.result, undefined] : [actual, landing];
  const steps = useMemo(() => stepsOf(found, then), [found, then]);
  const last = steps.length - 1;
  const queue = useQueue(actual.pod);
  const place = queue.indexOf(actual.attempt.pod);
  const [step, goTo] = usePlayback({ last, nextPod: place === -1 ? undefined : queue[place + 1], enabled: !whatIf });
  const index = whatIf ? last : step;
  const { guess, predict } = usePrediction(goTo);
  const asking = guess === '' && index === 0 && !whatIf;
  const { shown, scene } = useMemo(() => frameOf(found, then, steps.slice(0, index + 1)), [found, then, steps, index]);
  const caption = useCaption(shown, steps[index], scene, found.attempt.preemption?.nominated);
  useBlame(actual.attempt.pod, scene, steps[index]);
  const right = guess === shown.attempt.node || shown.attempt.detail?.best.includes(guess ?? '');
  const toggles = (name: string, keep: () => void): React.ReactNode =>
    whatIf && <Toggles found={actual} name={name} whatIf={whatIf} onToggle={keep} />;
  return (
    <div ref={focusOnMount} tabIndex={-1} className={styles['picture']} data-testid="decision" data-what-if={whatIf && ''}>
      {whatIf ? <Sliders found={actual} whatIf={whatIf} /> : <Rail steps={asking ? steps.slice(0, 1) : steps} index={index} goTo={goTo} />}
      <div className={styles['stage']} role="region" aria-label={t('picture.stage')} tabIndex={0}>
        <div className={styles['waiting']}>
          <PodCard
            pod={found.pod}
            requests={found.requests}
            asks={found.asks}
            onDoubleClick={() => openInNodeView(`pods/${found.pod.metadata.namespace}/${found.pod.metadata.name}`)}
          />
          {!whatIf && <Queue pod={actual.pod} keys={queue} current={place} onRestart={() => goTo(0)} />}
        </div>
        <Nodes
          found={shown}
          scene={scene}
          step={steps[index]}
          nodes={actual.nodes}
          guess={guess}
          onGuess={asking ? predict : undefined}
          onResize={whatIf?.resize}
          tags={toggles}
        />
        <Wires pod={actual.pod} scene={scene} />
      </div>
      <div className={styles['caption']}>
        <div>
          <p aria-live="polite" data-testid="decision-caption">
            {asking ? t('picture.ask') : caption}{' '}
            {guess && !whatIf && index === last && (right ? t('picture.right') : t('picture.wrong', { node: guess }))}
          </p>
          {whatIf && <ApplyChanges found={actual} whatIf={whatIf} />}
        </div>
        <Modes whatIf={!!whatIf} onWhatIf={toggleWhatIf} guess={guess} predict={predict} />
      </div>
    </div>
  );
}

/** Draws a scheduling attempt on the nodes, step by step. An attempt that is part of a preemption shows the whole preemption. */
export function Picture({ found, messageId }: Props): React.ReactNode {
  const answer = useAttempts(found.attempt.pod);
  const story = preemptionStory(answer?.attempts ?? [], messageId);
  const firstId = story?.first ?? messageId;
  const earlier = useAttempt(firstId === messageId ? 0 : firstId);
  const landing = useAttempt(story?.landing ?? 0);
  // Open the picture once all its steps have loaded, and keep it open if the pod is bound later.
  const [opened, setOpened] = useState(false);
  if (!opened && answer && (!story?.landing || landing)) setOpened(true);
  if (!opened) return undefined;
  if (firstId === messageId || earlier === 'gone')
    return <Story found={found} messageId={messageId} landing={firstId === messageId && landing !== 'gone' ? landing : undefined} />;
  return earlier && <Story key={firstId} found={earlier} messageId={firstId} landing={landing === 'gone' ? undefined : landing} />;
}
