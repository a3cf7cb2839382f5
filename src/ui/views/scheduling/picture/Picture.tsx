import { useEffect, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { workloadOf } from '../../../../base/workload.ts';
import type { FoundAttempt } from '../../../../protocol/index.ts';
import { sceneOf, type SceneNode, type SceneStep, sceneSteps, winningPlugin } from '../../../../view/scheduling/scene.ts';
import { Button, IconButton } from '../../../shared/Button.tsx';
import { isElsewhere } from '../StepsTab.tsx';
import { useLabel } from './labels.ts';
import { NodeCard } from './NodeCard.tsx';
import { PodCard } from './PodCard.tsx';
import { WhatIf } from './WhatIf.tsx';
import styles from './Picture.module.css';

const MAX_CARDS = 8;
const ENLARGED = 3;

function useCaption({ attempt, pod }: FoundAttempt, step: SceneStep | undefined, scene: readonly SceneNode[]): string {
  const { t } = useTranslation('scheduling');
  const label = useLabel();
  const { kind = 'start', plugin = '' } = step ?? {};
  const { node = '', tied, total = 0, runnerUp } = attempt;
  const nominated = attempt.preemption?.nominated?.node ?? '';
  const best = winningPlugin(attempt);
  const result = node ? (attempt.feasibleNodes === 1 ? 'only' : tied > 1 ? 'tie' : 'won') : nominated ? 'nominated' : 'none';
  return t(`picture.says.${kind === 'result' ? result : kind}`, {
    pod: pod.metadata.name ?? '',
    node,
    nominated,
    plugin,
    tied,
    all: scene.length,
    rejected: scene.filter(({ rejection }) => rejection?.plugin === plugin).length,
    left: scene.filter(({ rejection }) => !rejection).length,
    lead: total - (runnerUp?.total ?? 0),
    score: label('score', best) ?? best,
  });
}

function Tiles({ scene }: { readonly scene: readonly SceneNode[] }): React.ReactNode {
  const { t } = useTranslation('scheduling');
  const groupOf = ({ verdict, rejection }: SceneNode): string => `${t(`picture.verdict.${verdict}`)} ${rejection?.plugin ?? ''}`;
  const groups = scene.map(groupOf);
  return [...new Set(groups)].map((group) => {
    const members = scene.filter((_, i) => groups[i] === group);
    return (
      <div key={group} className={styles['tiles']}>
        <strong>
          {group} × {members.length}
        </strong>
        {members.map(({ node, verdict }) => (
          <span key={node.name} title={node.name} data-testid={`decision-node-${node.name}`} data-verdict={verdict} />
        ))}
      </div>
    );
  });
}

function rank({ verdict, victims, scores }: SceneNode): number {
  if (verdict === 'chosen' || victims.length > 0) return Number.MAX_SAFE_INTEGER;
  return scores.reduce((sum, { points }) => sum + points, { rejected: -2, pending: -1, feasible: 0 }[verdict]);
}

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

/** A scheduling attempt drawn on the nodes, one step at a time. */
export function Picture({ found: actual, messageId }: Props): React.JSX.Element {
  const [whatIf, setWhatIf] = useState<FoundAttempt>();
  const found = whatIf ?? actual;
  const { t } = useTranslation('scheduling');
  const steps = sceneSteps(found.attempt, found.filters);
  const last = steps.length - 1;
  const [step, goTo] = useStep(last);
  const index = whatIf ? last : step;
  // Undefined while not predicting, and empty until a node is picked.
  const [guess, setGuess] = useState<string>();
  const predict = (node: string | undefined): void => {
    setGuess(node);
    goTo(node ? 1 : 0);
  };
  const asking = guess === '' && index === 0;
  const scene = sceneOf(found.attempt, found.nodes, steps.slice(0, index + 1));
  const caption = useCaption(found, steps[index], scene);
  const many = scene.length > MAX_CARDS;
  const ordered = scene.toSorted((a, b) => (many ? rank(b) - rank(a) : a.node.name.localeCompare(b.node.name, 'en', { numeric: true })));
  const ghost = { ...found.requests, workload: workloadOf(found.pod) };
  const right = guess === found.attempt.node || found.attempt.detail?.best.includes(guess ?? '');
  return (
    <div ref={focusOnMount} tabIndex={-1} className={styles['picture']} data-testid="decision">
      {!whatIf && <Rail steps={asking ? steps.slice(0, 1) : steps} index={index} goTo={goTo} />}
      <PodCard pod={found.pod} requests={found.requests} asks={found.asks} />
      {whatIf && <WhatIf found={actual} messageId={messageId} onResult={setWhatIf} />}
      <div className={styles['stage']}>
        <div className={styles['nodes']}>
          {ordered.slice(0, many ? ENLARGED : undefined).map((each) => (
            <NodeCard key={each.node.name} scene={each} ghost={ghost}>
              {asking && (
                <button type="button" className={styles['pick']} aria-label={each.node.name} onClick={() => predict(each.node.name)} />
              )}
              {guess === each.node.name && <em>{t('picture.guess')}</em>}
            </NodeCard>
          ))}
        </div>
        {many && <Tiles scene={ordered.slice(ENLARGED)} />}
      </div>
      <div className={styles['caption']}>
        {!whatIf && <StepButtons steps={steps} index={index} goTo={goTo} />}
        <p aria-live="polite" data-testid="decision-caption">
          {asking ? t('picture.ask') : caption}{' '}
          {guess && !whatIf && index === last && (right ? t('picture.right') : t('picture.wrong', { node: guess }))}
        </p>
        <Button
          look="outlined"
          aria-pressed={!!whatIf}
          data-testid="decision-what-if"
          onClick={() => setWhatIf(whatIf ? undefined : actual)}
        >
          {t('tabs.whatIf')}
        </Button>
        {!many && !whatIf && (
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
