// Lists the lines of a sheet that are not used, and those that do not simply work, while a rehearsal finds them.
import { useMemo, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { type LineReport, isWorthListing } from '#app/sheets/rehearsal.ts';
import { type Origin, originFinder } from '#app/sheets/scenario/origins.ts';
import { type Sheet, type Unused, firstLineOf, mightBeStep, unusedParts } from '#app/sheets/sheet.ts';
import { type VerdictCount, stepLabel, unusedReasonText, verdictCounts } from '#app/sheets/words.ts';
import { useSheet } from '#app/state/sheet.ts';
import { adoptCourseSettings, describeCourseOffer, mismatchOf } from '../../../actions/course-cluster.ts';
import { reportFailure } from '../../../actions/files/actions.ts';
import { downloadForSheet, mayDownload } from '../../../actions/sheets/downloads.ts';
import { Button } from '../../../kit/Button.tsx';
import { Dialog } from '../../../kit/Dialog.tsx';
import { unusedId } from './Corrections.tsx';
import { stepId } from './Parts.tsx';
import styles from './RehearsalDialog.module.css';
import { type Rehearsal, useRehearsal } from './useRehearsal.ts';

const TONES: Readonly<Record<VerdictCount['verdict'], string>> = {
  works: 'good',
  expected: 'good',
  edit: 'now',
  fails: 'bad',
  needsValue: 'warn',
  needsDownload: 'warn',
  notSimulated: 'soft',
  stuck: 'warn',
  written: 'good',
  same: 'good',
  kept: 'warn',
  unused: 'soft',
};

interface RowProps {
  readonly line: number;
  /** The id of its element in the sheet. */
  readonly target: string;
  readonly text: string;
  readonly verdict: VerdictCount['verdict'];
  readonly cause: string;
  readonly notes: readonly string[];
}

interface RowContext {
  /** The file that has the line, if the sheet is a scenario. */
  readonly origin: Origin | undefined;
  readonly onClose: () => void;
}

function Row({ line, origin, target, text, verdict, cause, notes, onClose }: RowProps & RowContext): React.JSX.Element {
  const { t } = useTranslation('sheets');
  const showInSheet = (): void => {
    onClose();
    document.getElementById(target)?.scrollIntoView({ block: 'center' });
  };

  return (
    <li className={styles['row']} data-tone={TONES[verdict]} data-verdict={verdict} data-testid="rehearsal-line">
      <Button small onClick={showInSheet}>
        {t('rehearsal.line', { line: origin?.line ?? line })}
      </Button>
      <div>
        <code>{text}</code>
        {origin && <p>{t('rehearsal.inFile', { file: origin.file })}</p>}
        {cause !== '' && <p>{cause}</p>}
        {notes.map((note, index) => (
          <p key={index} className={styles['finding']}>
            {note}
          </p>
        ))}
      </div>
      <span className={styles['verdict']}>{t(`verdict.${verdict}`)}</span>
    </li>
  );
}

/** Lists the steps that are worth a look among the parts that were not used, in the sheet's order. */
function rowsOf(reports: readonly LineReport[], unused: readonly Unused[]): readonly RowProps[] {
  const ofSteps = reports
    .filter(isWorthListing)
    .map(({ step, text, verdict, cause, notes }) => ({
      line: step.line,
      target: stepId(step),
      text: stepLabel(step, text),
      verdict,
      cause,
      notes,
    }));
  const ofUnused = unused.map((part): RowProps => ({
    line: part.line,
    target: unusedId(part),
    text: firstLineOf(part.text),
    verdict: 'unused',
    cause: unusedReasonText(part),
    notes: [],
  }));
  return [...ofSteps, ...ofUnused].toSorted((a, b) => a.line - b.line);
}

interface StatusProps {
  readonly rehearsal: Rehearsal;
  readonly unused: readonly Unused[];
  /** The number of commands. */
  readonly total: number;
}

function Status({ rehearsal, unused, total }: StatusProps): React.JSX.Element {
  const { t } = useTranslation('sheets');
  const { reports, state } = rehearsal;
  const done = reports.filter(({ step }) => step.kind === 'command').length;
  const isClean = unused.length === 0 && !reports.some(isWorthListing);
  const sentences = {
    running: t('rehearsal.progress', { done: Math.min(done + 1, total), total }),
    stopped: t('rehearsal.stopped', { done, total }),
    crashed: t('rehearsal.crashed', { done: done + 1, reason: state.name === 'crashed' ? state.reason : '' }),
    finished: total === 0 ? t('noCommands') : isClean ? t('rehearsal.passed') : '',
  };

  return (
    <div className={styles['status']} data-testid="rehearsal-status" data-state={state.name}>
      {state.name === 'running' && <progress value={done} max={total} aria-label={t('rehearsal.title')} />}
      <p role="status" aria-busy={state.name === 'running'}>
        {verdictCounts(reports, unused).map(({ verdict, text }) => (
          <span key={verdict} className={styles['verdict']} data-tone={TONES[verdict]}>
            {text}
          </span>
        ))}
        {sentences[state.name]}
      </p>
    </div>
  );
}

/** Offers what would let more lines work: the course's node names, and the files on the web. */
function Remedies({ reports, onAgain }: { readonly reports: readonly LineReport[]; readonly onAgain: () => void }): React.JSX.Element {
  const { t } = useTranslation('sheets');
  const [isBusy, setBusy] = useState(false);
  const settings = mismatchOf(reports.flatMap(({ commands }) => commands));
  const downloads = reports.flatMap(({ download }) => (download && mayDownload(download.address) ? download : []));

  const fix = (work: Promise<unknown>): void => {
    setBusy(true);
    void work.catch(reportFailure).then(onAgain);
  };
  return (
    <>
      {settings && (
        <div className={styles['remedy']}>
          <p>{describeCourseOffer(settings)}</p>
          <Button look="primary" unavailable={isBusy} data-testid="rehearsal-adopt" onClick={() => fix(adoptCourseSettings(settings))}>
            {t('rehearsal.adopt')}
          </Button>
        </div>
      )}
      {downloads.length > 0 && (
        <div className={styles['remedy']}>
          <p>{[t('rehearsal.downloads'), ...new Set(downloads.map(({ address }) => address))].join('\n')}</p>
          <Button look="outlined" unavailable={isBusy} data-testid="rehearsal-download" onClick={() => fix(downloadForSheet(downloads))}>
            {t('rehearsal.download')}
          </Button>
        </div>
      )}
    </>
  );
}

interface DialogProps {
  readonly sheet: Sheet;
  readonly onClose: () => void;
}

function Attempt({ sheet, onClose, onAgain }: DialogProps & { readonly onAgain: () => void }): React.JSX.Element {
  const { t } = useTranslation('sheets');
  const rehearsal = useRehearsal(sheet);
  const { reports, state, stop } = rehearsal;
  const isRunning = state.name === 'running';
  const unused = unusedParts(sheet).filter(mightBeStep);
  const text = useSheet(({ saved }) => saved?.text ?? '');
  const originOf = useMemo(() => originFinder(text), [text]);

  return (
    <>
      <div className={styles['head']}>
        <Status rehearsal={rehearsal} unused={unused} total={sheet.steps.filter(({ kind }) => kind === 'command').length} />
        <Button look="outlined" data-testid={isRunning ? 'rehearsal-stop' : 'rehearsal-again'} onClick={isRunning ? stop : onAgain}>
          {t(isRunning ? 'rehearsal.stop' : 'rehearsal.again')}
        </Button>
      </div>
      {!isRunning && <Remedies reports={reports} onAgain={onAgain} />}
      <ul>
        {rowsOf(reports, unused).map((row) => (
          <Row key={`${row.target} ${row.text}`} {...row} origin={originOf(row.line)} onClose={onClose} />
        ))}
      </ul>
    </>
  );
}

export function RehearsalDialog({ sheet, onClose }: DialogProps): React.JSX.Element {
  const { t } = useTranslation('sheets');
  const [attempt, setAttempt] = useState(0);
  return (
    <Dialog open size="broad" onClose={onClose} title={t('rehearsal.title')} explain={t('rehearsal.explain')} testId="rehearsal-dialog">
      <Attempt key={attempt} sheet={sheet} onClose={onClose} onAgain={() => setAttempt(attempt + 1)} />
    </Dialog>
  );
}
