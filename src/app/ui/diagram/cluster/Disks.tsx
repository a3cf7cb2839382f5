// The disks, on shelves that reach under the machines which can use them.
import type { ClusterDisk } from '#protocol/cluster.ts';
import type { Shelf } from '#app/scenes/cluster/disk-layout.ts';
import { DISK_FILES_PX } from '#app/scenes/cluster/sizes.ts';
import type { Box } from '#app/scenes/diagram/curve.ts';
import { shortVolumeName } from '#app/scenes/diagram/names.ts';
import { identityOf } from '#app/state/identity.ts';
import { inspectObject } from '../../actions/inspect.ts';
import { KindIcon } from '../icons.tsx';
import { highlightAttributes, useObjectHighlight } from '../subject.ts';
import { VolumeFiles } from '../VolumeFiles.tsx';
import { ClaimedDisk } from './ClaimedDisk.tsx';
import styles from './Cluster.module.css';
import { boxStyle, useDrawing } from './context.ts';
import { useClusterText } from './texts.ts';

const TWO_LINES_FROM_PX = 32;
/** The height of a disk's words above its files. */
const WITH_FILES_PX = 26;

function Disk({ disk, box, shelf }: { readonly disk: ClusterDisk; readonly box: Box; readonly shelf: Box }): React.JSX.Element {
  const t = useClusterText();
  const { scene, showsCauses } = useDrawing();
  const { key, name, size, state, zone, reach, users, files, fileCount, missingClass } = disk;
  const highlight = useObjectHighlight(key);

  const workload = scene.pods.get(users[0]?.pod ?? '')?.workload;
  const shared = {
    style: boxStyle(box, shelf),
    'data-identity': workload === undefined ? undefined : identityOf(workload),
    'data-testid': 'cluster-disk',
    'data-name': name,
    'data-state': state,
  };
  if (scene.layers.has('claims') && (disk.claim ?? disk.volume)) return <ClaimedDisk disk={disk} {...shared} />;

  const place = reach?.length === 1 && zone === undefined ? reach[0] : zone;
  const hasFiles = files.length > 0 && box.height >= DISK_FILES_PX + WITH_FILES_PX;
  const facts = [
    state !== 'bound' && (showsCauses && missingClass ? t('disk.missingClass', { name: missingClass }) : t(`disk.${state}`)),
    state !== 'pending' && (!hasFiles || fileCount > files.length) && t('disk.files', { count: fileCount }),
    place !== undefined && t('disk.only', { place }),
    size,
  ].filter(Boolean);
  return (
    <button
      type="button"
      className={styles['disk']}
      {...shared}
      title={[name, ...facts].join('\n')}
      data-shape="object"
      data-tall={(box.height >= TWO_LINES_FROM_PX && !hasFiles) || undefined}
      data-files={hasFiles || undefined}
      {...highlightAttributes(highlight)}
      onClick={() => inspectObject(key.startsWith('/') ? `nodes//${reach?.[0]}` : key)}
    >
      <KindIcon kind="Volume" />
      <span className={styles['diskLabel']}>
        <b>{shortVolumeName(name)}</b> <span>{facts.join(' · ')}</span>
      </span>
      {hasFiles && <VolumeFiles files={files} lines={2} />}
    </button>
  );
}

export function DiskShelf({ shelf: { box, disks, hidden } }: { readonly shelf: Shelf }): React.JSX.Element {
  const t = useClusterText();
  return (
    <div className={styles['shelf']} style={boxStyle(box)} role="group" aria-label={t('disk.label')}>
      {disks.map((placed) => (
        <Disk key={placed.disk.key} disk={placed.disk} box={placed.box} shelf={box} />
      ))}
      {hidden > 0 && `+${hidden}`}
    </div>
  );
}
