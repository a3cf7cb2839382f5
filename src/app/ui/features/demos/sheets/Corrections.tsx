// Shows how a part of a sheet was read where that is not a step, and the buttons that correct it.
import { useTranslation } from 'react-i18next';
import type { Listing, SheetFile, Step, Unused } from '#app/sheets/sheet.ts';
import { unusedReasonText } from '#app/sheets/words.ts';
import { differs, folderVersionOf } from '#app/sheets/writing.ts';
import { useSheet } from '#app/state/sheet.ts';
import { useFiles } from '../../../actions/files/files.ts';
import { correctPart, releaseFolderFile } from '../../../actions/sheets/correct.ts';
import { currentDirectory } from '../../../actions/terminal/session.ts';
import { Button, IconButton } from '../../../kit/Button.tsx';
import styles from './SheetPanel.module.css';

const LABEL_LENGTH_MAX = 80;

export const descriptionOf = (text: string): string => text.slice(0, LABEL_LENGTH_MAX);

export const unusedId = ({ line, reason }: Unused): string => `sheet-unused-${line}-${reason}`;

/** The button is replaced with its part, so the focus moves to the one that undoes the correction. */
async function correct(id: string): Promise<void> {
  await correctPart(id);
  requestAnimationFrame(() => document.querySelector<HTMLElement>(`[data-corrects="${id}"]`)?.focus({ preventScroll: true }));
}

function correctionProps(id: string, text: string): React.ComponentProps<'button'> & Record<`data-${string}`, string> {
  return { 'aria-description': descriptionOf(text), 'data-corrects': id, 'data-testid': 'sheet-correct', onClick: () => void correct(id) };
}

export function DropButton({ step: { id, text } }: { readonly step: Step }): React.ReactNode {
  const { t } = useTranslation('sheets');
  return id !== undefined && <IconButton small icon="close" label={t('dropHint')} {...correctionProps(id, text)} />;
}

export function ListingBlock({ listing: { role, text, id } }: { readonly listing: Listing }): React.JSX.Element {
  const { t } = useTranslation('sheets');
  return (
    <div className={styles['listing']} data-role={role} data-testid="sheet-listing">
      <p className={styles['class']}>
        <span>{t(role === 'output' ? 'printed' : 'excerpt')}</span>
        {id !== undefined && (
          <Button small hint={t('asCommandsHint')} {...correctionProps(id, text)}>
            {t('asCommands')}
          </Button>
        )}
      </p>
      {/* Tables scroll sideways, which the keyboard must be able to do. */}
      <pre tabIndex={0}>{text}</pre>
    </div>
  );
}

export function UnusedBlock({ part }: { readonly part: Unused }): React.JSX.Element {
  const { t } = useTranslation('sheets');
  const { reason, text, id } = part;
  if (reason === 'comment') return <pre className={styles['comment']}>{text}</pre>;

  return (
    <div id={unusedId(part)} className={styles['unused']} data-reason={reason} data-testid="sheet-unused">
      <p className={styles['class']}>
        <span>{t('notUsed', { reason: unusedReasonText(part) })}</span>
        {id !== undefined && (
          <Button small look="outlined" hint={t('useHint')} {...correctionProps(id, text)}>
            {t('use')}
          </Button>
        )}
      </p>
      {/* The author may have hidden a solution. */}
      {reason !== 'hidden' && <pre tabIndex={0}>{text}</pre>}
    </div>
  );
}

/** Says that the folder's version of a file is used, if that differs from the block. */
export function KeptNote({ file }: { readonly file: Step<SheetFile> }): React.ReactNode {
  const { t } = useTranslation('sheets');
  const keptFiles = useSheet(({ saved }) => saved?.reading?.keptFiles);
  const hasFiles = useFiles(({ files }) => files.some(({ name }) => keptFiles?.includes(name)));
  const kept = keptFiles && hasFiles ? folderVersionOf(file, currentDirectory(), keptFiles) : undefined;
  if (!kept || !differs(kept, file)) return undefined;

  return (
    <div className={styles['kept']} data-testid="sheet-kept">
      <span>{t('kept')}</span>
      <Button small look="outlined" onClick={() => void releaseFolderFile(kept.name, file)}>
        {t('useBlock')}
      </Button>
    </div>
  );
}
