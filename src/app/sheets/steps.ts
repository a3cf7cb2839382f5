// The order of a sheet's steps, which the page and the rehearsal share.
import type { SavedSheet } from '#protocol/index.ts';
import type { Sheet, Step } from './sheet.ts';

/** The place of the clicker: the chapter on screen, and the index of the step that it runs next. */
export type Position = Pick<SavedSheet, 'chapter' | 'next'>;

/** Lists the chapters at which the clicker stops. A heading with nothing but further headings below it is passed over. */
export const shownChapters = ({ chapters }: Sheet): readonly number[] =>
  chapters.flatMap(({ parts }, index) => (parts.length > 0 ? index : []));

/** Returns the chapter on screen: the first one with content from the saved one on. */
export function chapterAt(sheet: Sheet, { chapter }: Position): number {
  const shown = shownChapters(sheet);
  return shown.find((index) => index >= chapter) ?? shown.at(-1) ?? 0;
}

export function startOfChapter({ steps }: Sheet, chapter: number): Position {
  return { chapter, next: steps.find((step) => step.chapter >= chapter)?.index ?? steps.length };
}

export type Move = { readonly step: Step } | { readonly chapter: number };

/** Returns the move of PageDown, or undefined at the sheet's end. */
export function moveAfter(sheet: Sheet, position: Position): Move | undefined {
  const [step, current] = [sheet.steps[position.next], chapterAt(sheet, position)];
  if (step && step.chapter <= current) return { step };

  const chapter = shownChapters(sheet).find((index) => index > current);
  return chapter === undefined ? undefined : { chapter };
}

/** Returns the step that PageUp takes back, or the chapter that it returns to. Undefined at the sheet's start. */
export function moveBefore(sheet: Sheet, position: Position): Move | undefined {
  const [step, current] = [sheet.steps[position.next - 1], chapterAt(sheet, position)];
  if (step && step.chapter >= current) return { step };

  const chapter = shownChapters(sheet).findLast((index) => index < current);
  return chapter === undefined ? undefined : { chapter };
}

type Progress = Pick<SavedSheet, 'next' | 'runs' | 'written'>;

/** Counts the reader's progress again, after a correction has added or removed steps. */
export function renumbered({ next, runs, written }: Progress, before: Sheet, after: Sheet): Progress {
  const indexes = new Map(after.steps.map(({ id, index }) => [id, index]));
  const indexOf = (step: number): number | undefined => indexes.get(before.steps[step]?.id ?? '');
  const lastPassed = before.steps.slice(0, next).findLast(({ index }) => indexOf(index) !== undefined);

  return {
    next: lastPassed ? (indexOf(lastPassed.index) ?? 0) + 1 : 0,
    // The first run also tells where the sheet's own commands begin, so it stays without its step.
    runs: runs.flatMap(({ step, atUs }, place) => {
      const index = indexOf(step) ?? (place === 0 ? Number.MAX_SAFE_INTEGER : undefined);
      return index === undefined ? [] : { step: index, atUs };
    }),
    written: written.flatMap((step) => indexOf(step) ?? []),
  };
}
