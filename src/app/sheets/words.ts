// The sentences about a sheet that the page and `wheelhouse check` share.
import i18next from 'i18next';
import { SHEET_LIMITS } from '#app/state/saved-sheet.ts';
import type { LineReport, LineVerdict } from './rehearsal.ts';
import { type SheetProblem, type Step, type Unused, firstLineOf } from './sheet.ts';
import './texts.ts';

export function sheetProblemText(problem: SheetProblem | 'notLoaded', name: string): string {
  const limit = SHEET_LIMITS[problem === 'tooLong' ? 'characters' : 'parts'].toLocaleString('en');
  return i18next.t(problem, { ns: 'sheets', name, limit });
}

export const unusedReasonText = ({ reason }: Unused): string => i18next.t(`unused.${reason}`, { ns: 'sheets' });

/** Names a step in a list: a file by its name, and a command as it was run. */
export const stepLabel = (step: Step, text: string): string => (step.kind === 'file' ? step.name : firstLineOf(text));

const COUNTED = ['works', 'expected', 'edit', 'fails', 'stuck', 'needsValue', 'needsDownload', 'notSimulated', 'kept'] as const;

export interface VerdictCount {
  readonly verdict: LineVerdict | 'unused';
  readonly text: string;
}

/** Counts the steps by their verdict, and then the parts that might be steps. It leaves out the verdicts that nothing has. */
export function verdictCounts(reports: readonly LineReport[], unused: readonly Unused[]): readonly VerdictCount[] {
  return [...COUNTED, 'unused' as const].flatMap((verdict) => {
    const number = verdict === 'unused' ? unused.length : reports.filter((report) => report.verdict === verdict).length;
    const label = i18next.t(`verdict.${verdict}`, { ns: 'sheets' });
    return number === 0 ? [] : { verdict, text: i18next.t('counted', { ns: 'sheets', number, label }) };
  });
}
