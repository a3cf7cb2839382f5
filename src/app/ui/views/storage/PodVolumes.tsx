import { useTranslation } from 'react-i18next';
import type { PodWithVolumes } from '#protocol/storage.ts';
import { useWorld } from '#app/state/store.ts';
import { Note, Row } from '../../diagram/Card.tsx';
import { KindIcon } from '../../diagram/icons.tsx';
import { NamedPod } from '../../diagram/NamedPod.tsx';
import styles from './Storage.module.css';

/** A pod with the volumes that it keeps data in without a claim. */
export function PodVolumes({ pod: { key, volumes } }: { readonly pod: PodWithVolumes }): React.ReactNode {
  const { t } = useTranslation('storage');
  const pod = useWorld(({ model }) => model.pods.get(key));
  if (!pod) return undefined;

  return (
    <NamedPod pod={pod} size="line" hasBadge={false} aside={pod.node} className={styles['podVolumes']} data-testid="storage-pod-volumes">
      {volumes.map(({ name, type }) => (
        <Row key={name}>
          <span>
            <KindIcon kind="Volume" /> {type} <b>{name}</b>
          </span>
          <Note>{t(`podVolume.${type}`)}</Note>
        </Row>
      ))}
    </NamedPod>
  );
}
