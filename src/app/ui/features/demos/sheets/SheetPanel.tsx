// A sheet for study: its text beside the picture, above the terminal.
import { useEffect, useRef } from 'react';
import { useTranslation } from 'react-i18next';
import { type Sheet, hasCommands } from '#app/sheets/sheet.ts';
import { sheetProblemText } from '#app/sheets/words.ts';
import { leaveDemo } from '#app/state/clusters/open.ts';
import { isEmbedded } from '#app/state/embed.ts';
import { useSheet } from '#app/state/sheet.ts';
import { reportFailure } from '../../../actions/files/actions.ts';
import { showTerminalBeside } from '../../../actions/layout.ts';
import { showRehearsal, useReadSheet } from '../../../actions/sheets/current.ts';
import { startSheetAgain } from '../../../actions/sheets/start.ts';
import { Button, IconButton } from '../../../kit/Button.tsx';
import { setPreference } from '../../../kit/preferences.ts';
import { useTabbed } from '../../../kit/screen.ts';
import { ChapterView, stepId } from './Parts.tsx';
import styles from './SheetPanel.module.css';

interface HeaderProps {
  readonly title: string;
  readonly hasSteps: boolean;
  readonly onAgain: () => void;
}

function Header({ title, hasSteps, onAgain }: HeaderProps): React.JSX.Element {
  const { t } = useTranslation('sheets');
  const canPresent = !useTabbed() && !isEmbedded;
  return (
    <div className={styles['header']}>
      <h2 title={title} data-testid="sheet-name">
        {title}
      </h2>
      {hasSteps && (
        <Button
          small
          look="outlined"
          icon="check"
          hint={t('rehearseHint')}
          data-testid="sheet-rehearse"
          onClick={() => showRehearsal(true)}
        >
          {t('rehearse')}
        </Button>
      )}
      {canPresent && (
        <Button small look="outlined" icon="presenter" data-testid="sheet-present" onClick={() => setPreference('presenter', true)}>
          {t('present')}
        </Button>
      )}
      <IconButton small icon="reset" label={t('again')} data-testid="sheet-again" onClick={onAgain} />
      {!isEmbedded && <IconButton small icon="close" label={t('leave')} data-testid="sheet-leave" onClick={() => void leaveDemo()} />}
    </div>
  );
}

function Text({ sheet }: { readonly sheet: Sheet }): React.JSX.Element {
  const { t } = useTranslation('sheets');

  // The reader comes back to the last command after a reload or a presentation.
  useEffect(() => {
    const index = (useSheet.getState().saved?.next ?? 0) - 1;
    document.getElementById(stepId({ index }))?.scrollIntoView({ block: 'center' });
  }, []);

  return (
    <article className={styles['text']}>
      {!hasCommands(sheet) && <p className={styles['problem']}>{t('noCommands')}</p>}
      {sheet.chapters.map((chapter, index) => (
        <ChapterView key={index} chapter={chapter} />
      ))}
    </article>
  );
}

export function SheetPanel(): React.ReactNode {
  const name = useSheet(({ saved }) => saved?.name);
  const text = useSheet(({ saved }) => saved?.text);
  const sheet = useReadSheet();
  const panel = useRef<HTMLDivElement>(null);
  useEffect(showTerminalBeside, [text]);
  if (name === undefined || sheet === undefined) return null;

  const isRead = typeof sheet === 'object';
  const startAgain = (): void => {
    panel.current?.scrollIntoView({ block: 'start' });
    void startSheetAgain().catch(reportFailure);
  };

  return (
    <div ref={panel} className={styles['sheet']} data-testid="sheet">
      <Header title={name} hasSteps={isRead && sheet.steps.length > 0} onAgain={startAgain} />
      {isRead ? (
        <Text key={text} sheet={sheet} />
      ) : (
        <p className={styles['problem']} role="alert">
          {sheetProblemText(sheet, name)}
        </p>
      )}
    </div>
  );
}
