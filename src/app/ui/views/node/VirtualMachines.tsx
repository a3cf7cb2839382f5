import { useTranslation } from 'react-i18next';
import type { CachedImage, LinuxSnapshot, NodeWorkload } from '#protocol/index.ts';
import { useClock } from '#app/state/clock.ts';
import { shareOf } from '#app/scenes/motion/motion.ts';
import { isStart } from '#app/scenes/motion/story-cues.ts';
import { formatBytes, formatSeconds } from '#app/scenes/node/units.ts';
import { BOOT_SHARES, GUEST, compareCosts, costAt } from '#app/scenes/node/virtual-machines.ts';
import type { Comparison, Cost } from '#app/scenes/node/virtual-machines.ts';
import { useViewRules } from '../../actions/useViewRules.ts';
import { Note, ObjectCard, Row, Zone } from '../../diagram/Card.tsx';
import { Gauge } from '../../diagram/Gauge.tsx';
import { PodName } from '../../diagram/Name.tsx';
import styles from './NodeView.module.css';
import { usePod } from './usePod.ts';

const MAX_DRAWN = 4;
const MEASURES: readonly (readonly [keyof Cost, (value: number) => string])[] = [
  ['kernels', String],
  ['startUs', formatSeconds],
  ['memoryBytes', formatBytes],
  ['diskBytes', formatBytes],
];

const GUEST_PARTS = ['libraries', 'guestSystem', 'guestKernel', 'virtualHardware'] as const;
/** The start is drawn in this many frames. */
const START_FRAMES = 60;

/** Returns how far the start of both sides has been played, from 0 to 1. Only an explainer plays it. */
function useStartShare(): number {
  const isIllustration = useViewRules((rules) => rules.isIllustration);
  return useClock(({ motion, timeMs }) => {
    const cue = motion?.cues.findLast(({ step }) => isStart(motion.steps[step]?.frame));
    if (!isIllustration || !cue || timeMs === undefined) return 1;
    return Math.floor(shareOf(timeMs, cue.startMs, cue.endMs) * START_FRAMES) / START_FRAMES;
  });
}

interface GuestProps {
  readonly workload: NodeWorkload;
  readonly isMachine: boolean;
  /** The share of its start that has passed. */
  readonly started: number;
}

function Guest({ workload, isMachine, started }: GuestProps): React.JSX.Element {
  const { t } = useTranslation('node');
  const isRunning = started >= 1;
  return (
    <ObjectCard
      size="line"
      name={<PodName name={workload.name} />}
      title={workload.name}
      workload={usePod(workload)?.workload}
      aside={<Note tone={isRunning ? 'good' : undefined}>{t(isRunning ? 'machines.runs' : 'machines.starts')}</Note>}
      isAbsent={!isRunning}
      className={styles['guest']}
    >
      {GUEST_PARTS.slice(0, isMachine ? undefined : 1).map((part) => (
        <Row
          key={part}
          className={part === 'guestKernel' ? styles['kernel'] : undefined}
          style={started < BOOT_SHARES[part] ? { visibility: 'hidden' } : undefined}
          data-testid={part === 'guestKernel' ? 'guest-kernel' : undefined}
        >
          {t(`machines.${part}`)}
        </Row>
      ))}
    </ObjectCard>
  );
}

interface SideProps {
  readonly side: keyof Comparison;
  readonly workloads: readonly NodeWorkload[];
  readonly costs: Comparison;
  /** The time since both sides were started. */
  readonly elapsedUs: number;
}

function Side({ side, workloads, costs, elapsedUs }: SideProps): React.JSX.Element {
  const { t } = useTranslation('node');
  const isMachine = side === 'machines';
  const cost = costAt(costs[side], elapsedUs);
  const started = elapsedUs / Math.max(1, costs[side].startUs);
  return (
    <Zone label={t(`machines.side.${side}`)} className={styles['side']} data-testid={`compare-${side}`}>
      <div className={styles['line']}>
        {workloads.slice(0, MAX_DRAWN).map((workload) => (
          <Guest key={workload.id} workload={workload} isMachine={isMachine} started={started} />
        ))}
        {workloads.length > MAX_DRAWN && <Note>+{workloads.length - MAX_DRAWN}</Note>}
      </div>
      <Row>{t(isMachine ? 'machines.hypervisor' : 'machines.runtime')}</Row>
      <Row className={styles['kernel']} data-testid={isMachine ? undefined : 'shared-kernel'}>
        {t(isMachine ? 'machines.hostKernel' : 'machines.sharedKernel')}
      </Row>
      <Row>{t('machines.hardware')}</Row>
      {MEASURES.map(([measure, format]) => (
        <Gauge
          key={measure}
          label={t(`machines.cost.${measure}`)}
          share={cost[measure] / costs.machines[measure]}
          data-testid={`cost-${measure}`}
        >
          {format(cost[measure])}
        </Gauge>
      ))}
    </Zone>
  );
}

interface VirtualMachinesProps {
  readonly linux: LinuxSnapshot;
  readonly workloads: readonly NodeWorkload[];
  readonly images: readonly CachedImage[];
}

/** Compares the running workloads as containers on one kernel and as virtual machines with a guest kernel each. */
export function VirtualMachines({ linux, workloads, images }: VirtualMachinesProps): React.JSX.Element {
  const { t } = useTranslation('node');
  const running = workloads.filter(({ startUs }) => startUs !== undefined);
  const share = useStartShare();
  const suggestion = useViewRules((rules) => rules.isSlide) ? '' : `\n${t('vacant')}`;
  if (running.length === 0 && share === 1) return <Note className={styles['vacant']}>{t('machines.nothing') + suggestion}</Note>;

  const drawn = share < 1 ? workloads : running;
  const costs = compareCosts(linux, drawn, images);
  const elapsedUs = share < 1 ? share * costs.machines.startUs : Infinity;
  const guest = { boot: formatSeconds(GUEST.bootUs), memory: formatBytes(GUEST.memoryBytes), disk: formatBytes(GUEST.diskBytes) };
  return (
    <div className={styles['comparison']}>
      <Side side="containers" workloads={drawn} costs={costs} elapsedUs={elapsedUs} />
      <Side side="machines" workloads={drawn} costs={costs} elapsedUs={elapsedUs} />
      <Note>{t('machines.assumption', guest)}</Note>
    </div>
  );
}
