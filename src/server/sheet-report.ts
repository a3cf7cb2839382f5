// The two forms in which `wheelhouse check` reports on a sheet. docs/en/teacher/sheets.md shows an example of the JSON.
//
// In the JSON, `steps` lists what was run, and `skipped` lists the lines that were left out, each with a `reason`.
// A step's `kind` is `command`, `edit` (the sheet asks the reader to change a file) or `file` (a block that is saved as a file).
// For an edit or a file, `name` is the file's name.
//
// The `result` of a command or an edit is one of:
// - `works`, `fails` or `notSimulated`.
// - `expected`: the command fails with the error that the sheet shows.
// - `stuck`: a rollout does not finish.
// - `needsValue`: a placeholder could not be filled in.
// - `needsDownload`: the command reads a file from the web.
// - `edit`: the reader must change a file by hand.
//
// The `result` of a file is one of:
// - `written`: the block was saved.
// - `same`: the sheet's folder already has an equal file.
// - `kept`: the sheet's folder has a different file with that name, which is used instead.
import i18next from 'i18next';
import { type LineReport, isWorthListing } from '#app/sheets/rehearsal.ts';
import { type Sheet, type Unused, mightBeStep, unusedParts } from '#app/sheets/sheet.ts';
import { firstLineOf, stepLabel, unusedReasonText, verdictCounts } from '#app/sheets/words.ts';

export interface CheckedSheet {
  readonly sheet: Sheet;
  readonly reports: readonly LineReport[];
  /** Sentences about the whole sheet. */
  readonly notes: readonly string[];
}

const detailsOf = ({ cause, notes }: LineReport): readonly string[] => [...cause.split('\n'), ...notes].filter((line) => line !== '');

export function textLines({ sheet, reports, notes }: CheckedSheet, file: string): readonly string[] {
  const t = i18next.getFixedT(null, 'sheets');
  const unused = unusedParts(sheet).filter(mightBeStep);

  const rows = [
    ...reports
      .filter(isWorthListing)
      .map((report) => ({
        line: report.step.line,
        heading: `${t(`verdict.${report.verdict}`)}: ${stepLabel(report.step, report.text)}`,
        details: detailsOf(report),
      })),
    ...unused.map((part) => ({
      line: part.line,
      heading: `${t('verdict.unused')}: ${firstLineOf(part.text)}`,
      details: [unusedReasonText(part)],
    })),
  ].toSorted((a, b) => a.line - b.line);
  const counts = verdictCounts(reports, unused).map(({ text }) => text);

  return [
    ...notes.map((note) => `${file}: ${note}`),
    ...rows.flatMap(({ line, heading, details }) => [`${file}:${line}: ${heading}`, ...details.map((detail) => `    ${detail}`)]),
    ...(counts.length > 0 ? [`${file}: ${counts.join(', ')}`] : []),
  ];
}

function jsonStep(report: LineReport): object {
  const { step, text, verdict } = report;
  const ranAs = text === step.text ? [] : [i18next.t('rehearsal.ranAs', { ns: 'sheets', text })];
  const outcome = { result: verdict, details: [...ranAs, ...detailsOf(report)] };

  if (step.kind === 'file') return { line: step.line, kind: 'file', name: step.name, text: step.text, ...outcome };
  if (step.edit?.name === undefined) return { line: step.line, kind: step.edit ? 'edit' : 'command', text: step.text, ...outcome };
  return { line: step.line, kind: 'edit', name: step.edit.name, text: step.edit.instruction, ...outcome };
}

function skippedLines({ line, text, reason }: Unused): readonly object[] {
  return text.split('\n').flatMap((each, index) => (each.trim() === '' ? [] : { line: line + index, text: each, reason }));
}

export function jsonLines({ sheet, reports }: CheckedSheet): readonly string[] {
  return JSON.stringify({ steps: reports.map(jsonStep), skipped: unusedParts(sheet).flatMap(skippedLines) }, undefined, 2).split('\n');
}
