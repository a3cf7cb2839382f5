import { type MouseEvent, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { deleteClosedFiles } from '#app/ui/actions/files/closed-files.ts';
import type { ClosedFiles } from '#app/ui/actions/files/files.ts';
import { Button, IconButton } from '#app/ui/kit/Button.tsx';
import { Dialog } from '#app/ui/kit/Dialog.tsx';
import { Icon } from '#app/ui/kit/Icon.tsx';
import { usePreferences } from '#app/ui/kit/preferences.ts';
import styles from '../../../kit/SavedList.module.css';
import { nameOfClosed, restoreAndShow } from './close.ts';
import { useOfferedFiles } from './useOfferedFiles.ts';

const focusButton = (buttons: HTMLElement | null): void => buttons?.querySelector('button')?.focus();

/** Asks before deleting. Its buttons then disappear, so it gives the focus to the dialog. */
function DeleteQuestion({ records, onDone }: { readonly records: readonly ClosedFiles[]; readonly onDone: () => void }): React.JSX.Element {
  const { t } = useTranslation(['work', 'shell']);
  const finish = ({ currentTarget }: MouseEvent): void => {
    currentTarget.closest<HTMLElement>('[role=dialog]')?.focus();
    onDone();
  };
  const confirm = (event: MouseEvent): void => {
    // Ignore the second click of a double click, because this button appears under the pointer after the first.
    if (event.detail > 1) return;
    finish(event);
    deleteClosedFiles(records);
  };

  return (
    <div ref={focusButton} className={styles['actions']}>
      <Button onClick={finish}>{t('shell:cancel')}</Button>
      <Button look="outlined" className={styles['danger']} data-testid="closed-delete-confirm" onClick={confirm}>
        {t('closed.deleteConfirm')}
      </Button>
    </div>
  );
}

function ClosedRow({ record, onRestore }: { readonly record: ClosedFiles; readonly onRestore: () => void }): React.JSX.Element {
  const { t } = useTranslation('work');
  const language = usePreferences((state) => state.language);
  const [isAsking, setAsking] = useState(false);
  const name = nameOfClosed(record);
  const count = record.files.length;
  const time = new Date(record.closedAt).toLocaleString(language, { dateStyle: 'medium', timeStyle: 'short' });
  const details = count > 1 ? `${t('closed.count', { count })} · ${time}` : time;

  return (
    <li className={styles['row']} data-testid="closed-file">
      <Icon name={count > 1 ? 'folder' : 'file'} size={20} />
      <div className={styles['words']}>
        <strong>{name}</strong>
        <span className={styles['details']}>{isAsking ? t('closed.deleteQuestion') : details}</span>
      </div>
      {isAsking ? (
        <DeleteQuestion records={[record]} onDone={() => setAsking(false)} />
      ) : (
        <div className={styles['actions']}>
          <Button look="outlined" aria-label={t('files.reopen', { name })} data-testid="closed-restore" onClick={onRestore}>
            {t('closed.restore')}
          </Button>
          <IconButton icon="trash" label={t('closed.delete', { name })} data-testid="closed-delete" onClick={() => setAsking(true)} />
        </div>
      )}
    </li>
  );
}

/** Lists the closed files, to restore or to delete them. */
export function ClosedFilesDialog({ onClose }: { readonly onClose: () => void }): React.JSX.Element {
  const { t } = useTranslation('work');
  const offered = useOfferedFiles();
  const [isAsking, setAsking] = useState(false);
  const restore = (record: ClosedFiles): void => {
    onClose();
    restoreAndShow(record);
  };

  const deleteAll = isAsking ? (
    <div className={styles['actions']}>
      <span className={styles['details']}>{t('closed.deleteQuestion')}</span>
      <DeleteQuestion records={offered} onDone={() => setAsking(false)} />
    </div>
  ) : (
    <Button icon="trash" data-testid="closed-delete-all" onClick={() => setAsking(true)}>
      {t('closed.deleteAll')}
    </Button>
  );

  return (
    <Dialog
      open
      size="broad"
      onClose={onClose}
      title={t('closed.title')}
      explain={t('closed.explain')}
      testId="closed-files-dialog"
      focusAfter={() => document.querySelector('[data-testid=add-file]')}
      actions={offered.length > 1 ? deleteAll : undefined}
    >
      {offered.length === 0 && <p className={styles['details']}>{t('closed.none')}</p>}
      <ul className={styles['list']}>
        {offered.map((record) => (
          <ClosedRow key={record.id} record={record} onRestore={() => restore(record)} />
        ))}
      </ul>
    </Dialog>
  );
}
