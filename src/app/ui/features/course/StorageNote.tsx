import { useEffect, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { isOnDisk } from '#app/state/address.ts';
import { isStoragePersistent, readStored, writeStored } from '#app/state/storage.ts';
import { reportFailure } from '../../actions/files/actions.ts';
import { Button } from '../../kit/Button.tsx';
import styles from './Course.module.css';
import { exportProgress } from './transfer.ts';

const NOTE_READ = 'lessons.storageNoteRead';

/** Warns that the browser may evict the progress, until the user has answered. On a disk, `SaveOffer` acts instead. */
export function StorageNote(): React.ReactNode {
  const { t } = useTranslation('course');
  const [isShown, setShown] = useState(false);
  useEffect(() => {
    if (readStored(NOTE_READ) === undefined) void isStoragePersistent().then((isPersistent) => setShown(!isOnDisk && !isPersistent));
  }, []);
  const dismiss = (): void => {
    writeStored(NOTE_READ, 'true');
    setShown(false);
  };
  if (!isShown) return null;
  return (
    <div className={styles['row']} role="note" data-testid="storage-note">
      <span className={styles['note']}>{t('mayBeDeleted')}</span>
      <Button
        look="outlined"
        icon="download"
        data-testid="storage-note-export"
        onClick={() => void exportProgress().then(dismiss, reportFailure)}
      >
        {t('export')}
      </Button>
      <Button onClick={dismiss}>{t('understood')}</Button>
    </div>
  );
}
