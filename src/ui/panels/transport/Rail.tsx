import { useTranslation } from 'react-i18next';
import { RAIL_STAGES } from '../../../protocol/index.ts';
import type { RailStage, StoryFrame } from '../../../protocol/index.ts';
import { select } from '../../../state/selection.ts';
import { useWorld } from '../../../state/store.ts';
import { PHASES } from '../../../view/flow/stages.ts';
import { openInspector } from '../../actions/layout.ts';
import { Tooltip } from '../../kit/Tooltip.tsx';
import styles from './Rail.module.css';
import { useFrame } from '../../actions/useFrame.ts';

/** The step number of each stage. The controllers' stage has none in the documented flow. */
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
function actorOf(stage: RailStage, frame: StoryFrame | undefined): string {
  const { nodes } = useWorld.getState().model;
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

function Stage({ stage, frame }: { readonly stage: RailStage; readonly frame: StoryFrame | undefined }): React.JSX.Element {
  const { t } = useTranslation('story');
  const { t: ts } = useTranslation('stage');
  const state = frame?.rail.states[RAIL_STAGES.indexOf(stage)] ?? 'todo';
  const reason = state === 'failed' ? (frame?.rail.failure?.reason ?? '') : '';
  const worded = WORDED_FAILURES.find((each) => each === reason);
  const refusedAt = reason && PHASES.find((phase) => phase === frame?.rail.failure?.refusedAt);
  const inspect = (): void => {
    select({ type: 'component', actor: actorOf(stage, frame) });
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
        {NUMBERS[stage] && <b>{NUMBERS[stage]}</b>}
        <span className={styles['name']}>{refusedAt ? ts(`apiserver.phaseName.${refusedAt}`) : t(`stage.${stage}`)}</span>
        {reason && <span className={styles['reason']}>✕ {worded ? t(`failure.${worded}`) : reason}</span>}
        <span className="sr-only">{t(`state.${state}`)}</span>
      </button>
    </Tooltip>
  );
}

/** The seven steps of a deployment. Step 7 sits inside step 6, where it happens. */
export function Rail(): React.JSX.Element | null {
  const { t } = useTranslation('story');
  const isStory = useWorld((state) => state.level === 'story');
  const frame = useFrame();
  if (!isStory) return null;
  return (
    <ol className={styles['rail']} aria-label={t('rail')} data-testid="rail" data-diagram>
      {RAIL_STAGES.filter((stage) => stage !== 'plugins').map((stage) => (
        <li key={stage} className={stage === 'run' ? styles['outer'] : undefined}>
          <Stage stage={stage} frame={frame} />
          {stage === 'run' && <Stage stage="plugins" frame={frame} />}
        </li>
      ))}
    </ol>
  );
}
