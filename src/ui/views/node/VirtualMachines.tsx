import { useTranslation } from 'react-i18next';
import type { CachedImage, LinuxSnapshot, NodeWorkload } from '../../../protocol/index.ts';
import { formatBytes, formatSeconds } from '../../../view/node/units.ts';
import { GUEST, compareCosts } from '../../../view/node/virtual-machines.ts';
import type { Comparison, Cost } from '../../../view/node/virtual-machines.ts';
import { EmptyState } from '../../kit/EmptyState.tsx';
import { useIdentity } from './useIdentity.ts';
import styles from './VirtualMachines.module.css';

const MAX_DRAWN = 4;
const MEASURES: readonly (readonly [keyof Cost, (value: number) => string])[] = [
  ['kernels', String],
  ['startUs', formatSeconds],
  ['memoryBytes', formatBytes],
  ['diskBytes', formatBytes],
];

function Guest({ workload, isMachine }: { readonly workload: NodeWorkload; readonly isMachine: boolean }): React.JSX.Element {
  const { t } = useTranslation('node');
  return (
    <li className={styles['guest']} data-identity={useIdentity(workload)}>
      <b title={workload.name}>{workload.name}</b>
      <span>{t('machines.libraries')}</span>
      {isMachine && (
        <>
          <span>{t('machines.guestSystem')}</span>
          <span className={styles['kernel']} data-testid="guest-kernel">
            {t('machines.guestKernel')}
          </span>
          <span>{t('machines.virtualHardware')}</span>
        </>
      )}
    </li>
  );
}

interface SideProps {
  readonly side: keyof Comparison;
  readonly workloads: readonly NodeWorkload[];
  readonly costs: Comparison;
}

function Side({ side, workloads, costs }: SideProps): React.JSX.Element {
  const { t } = useTranslation('node');
  const isMachine = side === 'machines';
  return (
    <div className={styles['side']} data-testid={`compare-${side}`}>
      <h2>{t(`machines.side.${side}`)}</h2>
      <div className={styles['stack']}>
        <ul className={styles['guests']}>
          {workloads.slice(0, MAX_DRAWN).map((workload) => (
            <Guest key={workload.id} workload={workload} isMachine={isMachine} />
          ))}
          {workloads.length > MAX_DRAWN && <li className={styles['more']}>+{workloads.length - MAX_DRAWN}</li>}
        </ul>
        <p>{t(isMachine ? 'machines.hypervisor' : 'machines.runtime')}</p>
        <p className={styles['kernel']}>{t(isMachine ? 'machines.hostKernel' : 'machines.sharedKernel')}</p>
        <p>{t('machines.hardware')}</p>
      </div>
      <dl className={styles['costs']}>
        {MEASURES.map(([measure, format]) => (
          <div key={measure} data-testid={`cost-${measure}`}>
            <dt>{t(`machines.cost.${measure}`)}</dt>
            <dd>
              <span className={styles['track']}>
                <span style={{ width: `${(100 * costs[side][measure]) / costs.machines[measure]}%` }} />
              </span>
              <b>{format(costs[side][measure])}</b>
            </dd>
          </div>
        ))}
      </dl>
    </div>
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
  if (running.length === 0) return <EmptyState title={t('machines.nothing')} text={t('vacant')} />;
  const costs = compareCosts(linux, running, images);
  const guest = { boot: formatSeconds(GUEST.bootUs), memory: formatBytes(GUEST.memoryBytes), disk: formatBytes(GUEST.diskBytes) };
  return (
    <div role="region" className={styles['comparison']} aria-label={t('machines.compare')} tabIndex={0}>
      <Side side="containers" workloads={running} costs={costs} />
      <Side side="machines" workloads={running} costs={costs} />
      <p className={styles['assumption']}>{t('machines.assumption', guest)}</p>
    </div>
  );
}
