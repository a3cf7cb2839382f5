import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import type { StorageClaim, StorageRow, StorageVolume } from '../../../protocol/index.ts';
import { identityOf } from '../../../state/identity.ts';
import { useWorld } from '../../../state/store.ts';
import { deleteArgs } from '../../../view/storage/commands.ts';
import { diskSpan, freeSpan } from '../../../view/storage/layout.ts';
import { IconButton } from '../../kit/Button.tsx';
import { inspect, runKubectl } from '../../actions/objects.ts';
import { useIsInFocus, useIsSelected } from '../../diagram/highlight.ts';
import { usePortrait } from '../../kit/portrait.ts';
import { Disk } from './Disk.tsx';
import { columns } from './grid.ts';
import { NodeCell, PodChip } from './NodeCell.tsx';
import { ProblemNote } from './ProblemNote.tsx';
import styles from './Storage.module.css';

interface ObjectCardProps {
  readonly kind: 'pvc' | 'pv';
  readonly object: StorageClaim | StorageVolume;
  readonly canDelete: boolean;
  readonly children: ReactNode;
}

function ObjectCard({ kind, object: { key, name, status }, canDelete, children }: ObjectCardProps): React.JSX.Element {
  const { t } = useTranslation('storage');
  return (
    <div
      className={styles[kind]}
      data-testid={`storage-${kind}`}
      data-status={status}
      data-selected={useIsSelected(key) || undefined}
      data-focus={useIsInFocus(key) || undefined}
    >
      <button type="button" className={styles['name']} title={name} onClick={() => inspect(key)}>
        <small>{t(`${kind}.kind`)}</small> {name}
      </button>
      {canDelete && (
        <IconButton
          small
          icon="trash"
          label={t(`${kind}.delete`, { name })}
          data-no-export
          onClick={() => runKubectl(deleteArgs(kind, key))}
        />
      )}
      <p>
        <b>{status}</b> · {children}
      </p>
    </div>
  );
}

/** One claim: the pods that use it above, and its volume and disk below. */
export function ClaimRow({ row, nodes }: { readonly row: StorageRow; readonly nodes: readonly string[] }): React.JSX.Element {
  const { t } = useTranslation('storage');
  const { claim, volume, pods, links, morePods, problem } = row;
  const workload = useWorld(({ model }) => model.pods.get(pods[0]?.key ?? '')?.workload);
  const name = claim?.name ?? volume?.name ?? '';
  const everyNode = { from: 0, count: Math.max(1, nodes.length) };
  const span = (volume && diskSpan(nodes, volume.reach)) ?? everyNode;
  const unscheduled = pods.filter(({ node }) => node === '');
  const used = links.map(({ node }) => nodes.indexOf(node));
  const beside = usePortrait() ? undefined : freeSpan(span, used, nodes.length);
  return (
    <div
      className={styles['row']}
      role="group"
      aria-label={name}
      data-testid={`storage-row-${name}`}
      data-identity={workload && identityOf(workload)}
    >
      {claim && (
        <ObjectCard kind="pvc" object={claim} canDelete={claim.status !== 'Terminating'}>
          {[claim.size, claim.className, ...claim.accessModes, claim.namespace !== 'default' && claim.namespace]
            .filter(Boolean)
            .join(' · ')}
        </ObjectCard>
      )}
      {claim && volume && <span className={styles['binding']} aria-hidden="true" />}
      {volume && (
        <ObjectCard kind="pv" object={volume} canDelete={!claim && volume.status !== 'Terminating'}>
          {t('pv.reclaim', { policy: volume.reclaimPolicy })}
        </ObjectCard>
      )}
      {nodes.map((node, column) => (
        <NodeCell
          key={node}
          node={node}
          column={column}
          volume={volume}
          link={links.find((link) => link.node === node)}
          pods={pods.filter((pod) => pod.node === node)}
        />
      ))}
      {volume && (
        <span
          className={styles['lead']}
          style={{ gridColumn: `2 / span ${span.from + 1}`, '--span': span.from + 1 } as React.CSSProperties}
          aria-hidden="true"
        />
      )}
      {volume ? (
        <Disk volume={volume} span={span} pods={pods} />
      ) : (
        <p className={styles['noDisk']} style={columns(everyNode)}>
          {t(claim?.status === 'Lost' ? 'disk.lost' : pods.length === 0 && !problem ? 'disk.waitsForPod' : 'disk.none')}
        </p>
      )}
      {(unscheduled.length > 0 || problem || morePods > 0) && (
        <div className={styles['foot']} style={beside && columns(beside)} data-beside={beside !== undefined || undefined}>
          {unscheduled.map((pod) => (
            <PodChip key={pod.key} pod={pod} />
          ))}
          {problem && <ProblemNote problem={problem} />}
          {morePods > 0 && <p className={styles['more']}>{t('morePods', { count: morePods })}</p>}
        </div>
      )}
    </div>
  );
}
