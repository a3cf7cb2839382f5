import { useTranslation } from 'react-i18next';
import type { StorageLink, StoragePod, StorageVolume } from '#protocol/index.ts';
import { useWorld } from '#app/state/store.ts';
import { deleteArgs, writeArgs } from '#app/scenes/storage/commands.ts';
import { IconButton } from '../../kit/Button.tsx';
import { Countdown, CountdownRing } from '../../diagram/Countdown.tsx';
import { runKubectl } from '../../actions/objects.ts';
import { Chip } from '../../diagram/Card.tsx';
import { NamedPod } from '../../diagram/NamedPod.tsx';
import type { Tone } from '../../diagram/subject.ts';
import { columns } from './grid.ts';
import styles from './Storage.module.css';

export function PodChip({ pod }: { readonly pod: StoragePod }): React.JSX.Element | undefined {
  const { t } = useTranslation('storage');
  const summary = useWorld(({ model }) => model.pods.get(pod.key));
  const isNodeOff = useWorld(({ model }) => model.nodes.get(pod.node)?.up === false);
  if (!summary) return undefined;
  const { name, phase, status } = summary;
  const isTerminating = phase === 'Terminating';
  const canWrite = pod.isMounted && !pod.readOnly && pod.mountPath !== '' && (phase === 'Running' || phase === 'NotReady');
  return (
    <NamedPod pod={summary} size="line" hasBadge={false} data-testid="storage-pod">
      <div className={styles['actions']}>
        <span data-status>{pod.node === '' ? t('pod.noNode', { status }) : `${status} · ${pod.node}`}</span>
        {canWrite && (
          <IconButton
            small
            icon="edit"
            label={t('pod.write', { name })}
            data-testid="storage-write"
            data-no-export
            onClick={() => runKubectl(writeArgs(pod))}
          />
        )}
        {(!isTerminating || isNodeOff) && (
          <IconButton
            small
            icon="trash"
            label={t(isTerminating ? 'pod.force' : 'pod.delete', { name })}
            data-testid="storage-delete-pod"
            data-no-export
            onClick={() => runKubectl(deleteArgs('pod', pod.key, isTerminating))}
          />
        )}
      </div>
    </NamedPod>
  );
}

/** Counts down to the controller's deadline. While the story shows this wait, the ring runs with the step. */
function DetachCountdown({ wait }: { readonly wait: NonNullable<StorageLink['forceDetach']> }): React.JSX.Element {
  const { t } = useTranslation('story');
  const step = useWorld(({ story }) => (story?.wait?.reason === 'unmount' ? story : undefined));
  const seconds = useWorld(({ model }) => Math.max(0, Math.round((wait.untilUs - model.nowUs) / 1e6)));
  if (step) return <Countdown step={step} />;
  return (
    <CountdownRing left={(seconds * 1e6) / (wait.untilUs - wait.fromUs)} seconds={seconds} title={t('wait.unmount')} reason="unmount" />
  );
}

const TONES: Readonly<Partial<Record<StorageLink['state'], Tone>>> = { attaching: 'now', detaching: 'now', held: 'warn', blocked: 'bad' };

interface NodeCellProps {
  readonly node: string;
  readonly column: number;
  readonly volume: StorageVolume | undefined;
  readonly link: StorageLink | undefined;
  readonly pods: readonly StoragePod[];
}

/** The pods that use a claim on one node, and the line from them down to the disk. */
export function NodeCell({ node, column, volume, link, pods }: NodeCellProps): React.JSX.Element {
  const { t } = useTranslation('storage');
  const isOff = useWorld(({ model }) => model.nodes.get(node)?.up === false);
  const path = pods.find(({ isMounted }) => isMounted)?.mountPath ?? '';
  const state = link?.state === 'mounted' && link.isAttached ? 'attachedAndMounted' : link?.state;
  return (
    <div
      className={styles['cell']}
      style={columns({ from: column, count: 1 })}
      data-testid={`storage-cell-${node}`}
      data-off={isOff || undefined}
    >
      <div data-anchor={`pods ${node}`}>
        {pods.map((pod) => (
          <PodChip key={pod.key} pod={pod} />
        ))}
      </div>
      {link && state && volume && (
        <Chip tone={TONES[link.state]} className={styles['link']} data-testid="storage-link" data-state={link.state}>
          {t(`link.${state}`, { path })}
          {link.forceDetach && <DetachCountdown wait={link.forceDetach} />}
        </Chip>
      )}
    </div>
  );
}
