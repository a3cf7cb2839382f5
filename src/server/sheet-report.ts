// The two forms in which `wheelhouse check` reports on a sheet. docs/en/teacher/sheets.md shows an example of the JSON.
//
// In the JSON, `steps` lists what was run, and `skipped` lists the lines that were left out, each with a `reason`.
// A step's `kind` is `command`, `edit` (the sheet asks the reader to change a file) or `file` (a block that is saved as a file).
// For an edit or a file, `name` is the file's name. In a scenario, `file` is the page or the script that has the `line`.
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
import type { Origin } from '#app/sheets/scenario/origins.ts';
import { type Sheet, type Unused, firstLineOf, mightBeStep, unusedParts } from '#app/sheets/sheet.ts';
import { stepLabel, unusedReasonText, verdictCounts } from '#app/sheets/words.ts';

export interface CheckedSheet {
  readonly sheet: Sheet;
  readonly reports: readonly LineReport[];
  /** Sentences about the whole sheet. */
  readonly notes: readonly string[];
  /** Finds the file of a line, if the sheet was joined from several. */
  readonly originOf?: (line: number) => Origin | undefined;
}

const detailsOf = ({ cause, notes }: LineReport): readonly string[] => [...cause.split('\n'), ...notes].filter((line) => line !== '');

export function textLines({ sheet, reports, notes, originOf }: CheckedSheet, file: string): readonly string[] {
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
  const placeOf = (line: number): string => {
    const origin = originOf?.(line) ?? { file, line };
    return `${origin.file}:${origin.line}`;
  };

  return [
    ...notes.map((note) => `${file}: ${note}`),
    ...rows.flatMap(({ line, heading, details }) => [`${placeOf(line)}: ${heading}`, ...details.map((detail) => `    ${detail}`)]),
    ...(counts.length > 0 ? [`${file}: ${counts.join(', ')}`] : []),
  ];
}

type JsonEntry = { readonly line: number } & Readonly<Record<string, unknown>>;

function jsonStep(report: LineReport): JsonEntry {
  const { step, text, verdict } = report;
  const ranAs = text === step.text ? [] : [i18next.t('rehearsal.ranAs', { ns: 'sheets', text })];
  const outcome = { result: verdict, details: [...ranAs, ...detailsOf(report)] };

  if (step.kind === 'file') return { line: step.line, kind: 'file', name: step.name, text: step.text, ...outcome };
  if (step.edit?.name === undefined) return { line: step.line, kind: step.edit ? 'edit' : 'command', text: step.text, ...outcome };
  return { line: step.line, kind: 'edit', name: step.edit.name, text: step.edit.instruction, ...outcome };
}

function skippedLines({ line, text, reason }: Unused): readonly JsonEntry[] {
  return text.split('\n').flatMap((each, index) => (each.trim() === '' ? [] : { line: line + index, text: each, reason }));
}

export function jsonLines({ sheet, reports, originOf }: CheckedSheet): readonly string[] {
  const withOrigin = (entry: JsonEntry): JsonEntry => ({ ...entry, ...originOf?.(entry.line) });
  const steps = reports.map(jsonStep).map(withOrigin);
  const skipped = unusedParts(sheet).flatMap(skippedLines).map(withOrigin);
  return JSON.stringify({ steps, skipped }, undefined, 2).split('\n');
}
