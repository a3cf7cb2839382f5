import { useTranslation } from 'react-i18next';
import { lazyComponent } from '#app/ui/kit/lazy.tsx';
import { MenuItem } from '#app/ui/kit/Menu.tsx';
import { nameOfClosed, restoreAndShow } from './close.ts';
import { useOfferedFiles } from './useOfferedFiles.ts';

const IN_MENU_MAX = 3;

export const ClosedFilesDialog = lazyComponent(async () => (await import('./ClosedFilesDialog.tsx')).ClosedFilesDialog);

/** The items of the file menu that restore the files closed last, and that list them all. */
export function ClosedFileItems({ onShowAll }: { readonly onShowAll: () => void }): React.ReactNode {
  const { t } = useTranslation('work');
  const offered = useOfferedFiles();
  if (offered.length === 0) return null;

  return (
    <>
      {offered.slice(0, IN_MENU_MAX).map((record, index) => (
        <MenuItem
          key={record.id}
          icon="undo"
          testId={index === 0 ? 'restore-file' : 'restore-earlier-file'}
          onSelect={() => restoreAndShow(record)}
        >
          {t('files.reopen', { name: nameOfClosed(record) })}
        </MenuItem>
      ))}
      <MenuItem icon="file" testId="closed-files" onSelect={onShowAll}>
        {t('closed.menu')}
      </MenuItem>
    </>
  );
}
