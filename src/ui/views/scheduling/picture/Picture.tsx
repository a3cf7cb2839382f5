import { useEffect, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { FoundAttempt } from '../../../../protocol/index.ts';
import { highlightFields } from '../../../../state/highlighted-fields.ts';
import { preemptionStory, sceneOf, type SceneNode, type SceneStep, sceneSteps } from '../../../../view/scheduling/scene.ts';
import { Button, IconButton } from '../../../shared/Button.tsx';
import { useAttempt, useAttempts } from '../data.ts';
import { isElsewhere } from '../StepsTab.tsx';
import { useCaption } from './caption.ts';
import { useLabel } from './labels.ts';
import { MAX_CARDS, Nodes } from './Nodes.tsx';
import { PodCard } from './PodCard.tsx';
import { Queue } from './Queue.tsx';
import { Toggles } from './Toggles.tsx';
import { WhatIf } from './WhatIf.tsx';
import { Wires } from './Wires.tsx';
import styles from './Picture.module.css';

/** The arrow keys step through the decision instead of the session. */
function useStep(last: number): readonly [number, (index: number) => void] {
  const [index, setIndex] = useState(0);
  useEffect(() => {
    const moves: Readonly<Record<string, number>> = { ArrowRight: 1, ArrowLeft: -1, Home: -last, End: last };
    const onKeyDown = (event: KeyboardEvent): void => {
      const move = moves[event.key];
      if (move === undefined || event.defaultPrevented || event.ctrlKey || event.metaKey || isElsewhere(event)) return;
      event.preventDefault();
      setIndex((before) => Math.max(0, Math.min(last, before + move)));
    };
    addEventListener('keydown', onKeyDown, { capture: true });
    return () => removeEventListener('keydown', onKeyDown, { capture: true });
  }, [last]);
  return [Math.min(index, last), setIndex];
}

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

function StepButtons({ steps, index, goTo }: RailProps): React.JSX.Element {
  const { t } = useTranslation('scheduling');
  const last = steps.length - 1;
  return (
    <>
      {' '}
      <IconButton icon="chevronLeft" label={t('picture.back')} unavailable={index === 0} onClick={() => goTo(Math.max(0, index - 1))} />
      <IconButton
        icon="chevronRight"
        label={t('picture.next')}
        unavailable={index === last}
        onClick={() => goTo(Math.min(last, index + 1))}
      />
    </>
  );
}

const focusOnMount = (element: HTMLElement | null): void => element?.focus({ preventScroll: true });

interface Props {
  readonly found: FoundAttempt;
  readonly messageId: number;
}

/** Highlights in the editor the pod's fields that the current filter rejected nodes for. */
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

function Story({ found: actual, messageId, landing }: Props & { readonly landing: FoundAttempt | undefined }): React.JSX.Element {
  const { t } = useTranslation('scheduling');
  const [whatIf, setWhatIf] = useState<FoundAttempt>();
  const [nodes, setNodes] = useState(actual.nodes);
  const found = whatIf ?? actual;
  const own = sceneSteps(found.attempt, found.filters);
  const steps = landing && !whatIf ? own.toSpliced(-1, 0, { kind: 'retry', plugin: '' }) : own;
  const last = steps.length - 1;
  const [step, goTo] = useStep(last);
  const index = whatIf ? last : step;
  // Undefined while not predicting, and empty until a node is picked.
  const [guess, setGuess] = useState<string>();
  const predict = (node: string | undefined): void => {
    setGuess(node);
    goTo(node ? 1 : 0);
  };
  const toggleWhatIf = (): void => {
    setNodes(actual.nodes);
    setWhatIf(whatIf ? undefined : actual);
  };
  const asking = guess === '' && index === 0 && !whatIf;
  const { shown, scene } = frameOf(found, landing, steps.slice(0, index + 1));
  const caption = useCaption(shown, steps[index], scene, found.attempt.preemption?.nominated);
  useBlame(actual.attempt.pod, scene, steps[index]);
  const right = guess === shown.attempt.node || shown.attempt.detail?.best.includes(guess ?? '');
  const extras = (name: string): React.ReactNode =>
    asking ? (
      <button type="button" className={styles['pick']} aria-label={name} onClick={() => predict(name)} />
    ) : (
      guess === name && <em>{t('picture.guess')}</em>
    );
  const toggles = (name: string): React.ReactNode => whatIf && <Toggles found={actual} name={name} nodes={nodes} onChange={setNodes} />;
  return (
    <div ref={focusOnMount} tabIndex={-1} className={styles['picture']} data-testid="decision">
      {whatIf ? (
        <WhatIf found={actual} messageId={messageId} nodes={nodes} onResult={setWhatIf} />
      ) : (
        <Rail steps={asking ? steps.slice(0, 1) : steps} index={index} goTo={goTo} />
      )}
      <div className={styles['stage']}>
        <div className={styles['waiting']}>
          <PodCard pod={found.pod} requests={found.requests} asks={found.asks} />
          <Queue pod={actual.pod} />
        </div>
        <Nodes found={shown} scene={scene} showSkew={index > 0} extras={extras} tags={toggles} />
        <Wires pod={actual.pod} scene={scene} />
      </div>
      <div className={styles['caption']}>
        {!whatIf && <StepButtons steps={steps} index={index} goTo={goTo} />}
        <p aria-live="polite" data-testid="decision-caption">
          {asking ? t('picture.ask') : caption}{' '}
          {guess && !whatIf && index === last && (right ? t('picture.right') : t('picture.wrong', { node: guess }))}
        </p>
        <Button look="outlined" aria-pressed={!!whatIf} data-testid="decision-what-if" onClick={toggleWhatIf}>
          {t('tabs.whatIf')}
        </Button>
        {scene.length <= MAX_CARDS && !whatIf && (
          <Button
            look="outlined"
            aria-pressed={guess !== undefined}
            data-testid="decision-predict"
            onClick={() => predict(guess === undefined ? '' : undefined)}
          >
            {t('picture.predict')}
          </Button>
        )}
      </div>
    </div>
  );
}

/** A scheduling attempt drawn on the nodes, one step at a time. Any attempt of a preemption shows the whole of it. */
export function Picture({ found, messageId }: Props): React.ReactNode {
  const answer = useAttempts(found.attempt.pod);
  const story = preemptionStory(answer?.attempts ?? [], messageId);
  const firstId = story?.first ?? messageId;
  const earlier = useAttempt(firstId === messageId ? 0 : firstId);
  const landing = useAttempt(story?.landing ?? 0);
  // It opens with all its steps, and stays open if the pod lands later.
  const [opened, setOpened] = useState(false);
  if (!opened && answer && (!story?.landing || landing)) setOpened(true);
  if (!opened) return undefined;
  if (firstId === messageId || earlier === 'gone')
    return <Story found={found} messageId={messageId} landing={firstId === messageId && landing !== 'gone' ? landing : undefined} />;
  return earlier && <Story key={firstId} found={earlier} messageId={firstId} landing={landing === 'gone' ? undefined : landing} />;
}
