import { memo } from 'react';
import { useTranslation } from 'react-i18next';
import { RAIL_STAGES } from '#protocol/index.ts';
import type { RailStage, StoryFrame } from '#protocol/index.ts';
import { useShown } from '#app/state/shown.ts';
import { select } from '#app/state/selection.ts';
import { railSequenceOf } from '#app/scenes/flow/rail-sequence.ts';
import { PHASES } from '#app/scenes/flow/stages.ts';
import { openInspector } from '../../actions/layout.ts';
import { Tooltip } from '../../kit/Tooltip.tsx';
import styles from './Rail.module.css';
import { useFrame } from '../../actions/useFrame.ts';
import { useViewRules } from '../../actions/useViewRules.ts';
import { useIsReached } from '../../actions/useIsReached.ts';

/** The step number of each stage. The controllers' stage is drawn as the second half of step 2. */
const NUMBERS: Readonly<Record<RailStage, string>> = {
  submit: '1',
  store: '2',
  controllers: '',
  notice: '3',
  schedule: '4',
  bind: '5',
  run: '6',
  plugins: '7',
};
const WORDED_FAILURES = ['refused', 'stopped', 'quorum', 'error'] as const;

/** Returns the component that performs a stage. Node stages use the current step's node, or else the first node. */
function actorOf(stage: RailStage): string {
  const { frame, model } = useShown.getState();
  const { nodes } = model;
  const hop = frame?.step.waves.flat().find(({ to }) => nodes.has(to.split('/')[1] ?? ''));
  const node = hop?.to.split('/')[1] ?? nodes.keys().next().value ?? '';
  const actors: Record<RailStage, string> = {
    submit: 'kube-apiserver',
    store: 'etcd',
    controllers: 'kube-controller-manager',
    notice: 'kube-scheduler',
    schedule: 'kube-scheduler',
    bind: 'kube-apiserver',
    run: `kubelet/${node}`,
    plugins: `cni/${node}`,
  };
  return actors[stage];
}

interface StageProps {
  readonly stage: RailStage;
  readonly state: StoryFrame['rail']['states'][number];
  /** Set only for the stage that has failed. */
  readonly failure: StoryFrame['rail']['failure'];
}

const Stage = memo(function Stage({ stage, state, failure }: StageProps): React.JSX.Element {
  const { t } = useTranslation('story');
  const { t: ts } = useTranslation('stage');
  // An explainer numbers its own stops, which are not these stages.
  const hidesNumber = useViewRules((rules) => rules.isIllustration);
  const reason = failure?.reason ?? '';
  const worded = WORDED_FAILURES.find((each) => each === reason);
  const refusedAt = reason && PHASES.find((phase) => phase === failure?.refusedAt);
  const inspect = (): void => {
    select({ type: 'component', actor: actorOf(stage) });
    openInspector();
  };
  return (
    <Tooltip text={t(`stageHint.${stage}`)}>
      <button
        type="button"
        className={styles['stage']}
        data-testid={`rail-${stage}`}
        data-state={state}
        aria-current={state === 'active' ? 'step' : undefined}
        onClick={inspect}
      >
        {NUMBERS[stage] && <b hidden={hidesNumber}>{NUMBERS[stage]}</b>}
        <span className={styles['name']}>{refusedAt ? ts(`apiserver.phaseName.${refusedAt}`) : t(`stage.${stage}`)}</span>
        {reason && <span className={styles['reason']}>✕ {worded ? t(`failure.${worded}`) : reason}</span>}
        <span className="sr-only">{t(`state.${state}`)}</span>
      </button>
    </Tooltip>
  );
});

/** The seven steps of a deployment. They keep their room while they wait for the first story. */
export function Rail(): React.JSX.Element | null {
  const { t } = useTranslation('story');
  const isStory = useShown((state) => state.level === 'story');
  const frame = useFrame();
  const states = frame ? railSequenceOf(frame.rail.states, frame.step.part) : [];
  const hasBegun = states.some((state) => state !== 'todo');
  const isReached = useIsReached('rail', hasBegun);
  if (!isStory) return null;

  const draw = (stage: RailStage): React.JSX.Element => {
    const state = states[RAIL_STAGES.indexOf(stage)] ?? 'todo';
    return <Stage stage={stage} state={state} failure={state === 'failed' ? frame?.rail.failure : undefined} />;
  };
  return (
    <ol className={styles['rail']} aria-label={t('rail')} data-testid="rail" data-idle={!isReached || undefined} data-diagram>
      {RAIL_STAGES.filter((stage) => stage !== 'controllers').map((stage) => (
        <li key={stage}>
          {draw(stage)}
          {stage === 'store' && draw('controllers')}
        </li>
      ))}
    </ol>
  );
}
