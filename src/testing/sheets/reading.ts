// Writes and reads the sheets of tests.
import { parseSheet } from '#app/sheets/read/parse.ts';
import type { Sheet } from '#app/sheets/sheet.ts';
import type { SlidePage } from '#app/sheets/slides/pages.ts';
import { slideAt } from '#app/sheets/slides/slide.ts';
import { shownChapters } from '#app/sheets/steps.ts';

export const fenced = (info: string, ...lines: readonly string[]): string => ['```' + info, ...lines, '```'].join('\n');

export function readSheetLines(lines: readonly string[], corrections: readonly string[] = []): Sheet {
  const sheet = parseSheet(lines.join('\n'), 'lab.md', corrections);
  if (typeof sheet === 'string') throw new Error(sheet);
  return sheet;
}

/** Lists the pages that the room sees while the sheet is presented. */
export const shownPages = (sheet: Sheet): readonly SlidePage[] =>
  shownChapters(sheet).flatMap((index) => slideAt(sheet, index)?.pages ?? []);
