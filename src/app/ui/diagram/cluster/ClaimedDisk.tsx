// A disk as its two objects: the claim, which a pod names, and below it the PersistentVolume with the files.
import type { ClusterDisk } from '#protocol/cluster.ts';
import { shortVolumeName } from '#app/scenes/diagram/names.ts';
import { inspectObject } from '../../actions/inspect.ts';
import { KindIcon } from '../icons.tsx';
import { highlightAttributes, useObjectHighlight } from '../subject.ts';
import { VolumeFiles } from '../VolumeFiles.tsx';
import styles from './ClaimedDisk.module.css';
import { useClusterText } from './texts.ts';

function Claim({ disk: { key, name, claim } }: { readonly disk: ClusterDisk }): React.JSX.Element {
  const t = useClusterText();
  const highlight = useObjectHighlight(claim && key);
  if (!claim) return <span className={styles['missing']}>{t('disk.noClaim')}</span>;

  const { phase, accessModes, className, size } = claim;
  return (
    <button
      type="button"
      className={styles['claim']}
      title={[name, phase, ...accessModes, className].join('\n')}
      data-testid="cluster-claim"
      data-phase={phase}
      data-shape="object"
      {...highlightAttributes(highlight)}
      onClick={() => inspectObject(key)}
    >
      <KindIcon kind="PersistentVolumeClaim" />
      <span>
        {t('disk.claim')} <b>{name}</b> · <em>{phase}</em> · {size} · {accessModes.join(', ')}
      </span>
    </button>
  );
}

function Volume({ disk: { volume, claim, size, files } }: { readonly disk: ClusterDisk }): React.JSX.Element {
  const t = useClusterText();
  const key = volume && `persistentvolumes//${volume.name}`;
  const highlight = useObjectHighlight(key);
  if (!key)
    return (
      <span className={styles['missing']}>
        {claim?.className ? t(claim.waitsForPod ? 'disk.waitsForPod' : 'disk.noVolumeOf', { name: claim.className }) : t('disk.pending')}
      </span>
    );

  const { name, phase, reclaimPolicy } = volume;
  return (
    <button
      type="button"
      className={styles['volume']}
      title={[name, phase, size, reclaimPolicy].join('\n')}
      data-testid="cluster-volume"
      data-phase={phase}
      data-shape="object"
      {...highlightAttributes(highlight)}
      onClick={() => inspectObject(key)}
    >
      <KindIcon kind="Volume" />
      <span>
        PV <b>{shortVolumeName(name)}</b> · <em>{phase}</em> · {claim ? size : reclaimPolicy}
      </span>
      {files.length > 0 && <VolumeFiles files={files} lines={2} />}
    </button>
  );
}

export function ClaimedDisk({ disk, ...rest }: { readonly disk: ClusterDisk } & React.HTMLAttributes<HTMLElement>): React.JSX.Element {
  return (
    <div className={styles['pair']} data-bound={disk.state === 'bound' || undefined} {...rest}>
      <Claim disk={disk} />
      <Volume disk={disk} />
    </div>
  );
}
