// The order of a sheet's steps, which the page and the rehearsal share.
import type { SavedSheet } from '#protocol/index.ts';
import type { Sheet, Step } from './sheet.ts';
import { slideAt } from './slides/slide.ts';

/** The place of the clicker: the chapter on screen, the page of its slide, and the index of the step that it runs next. */
export type Position = Pick<SavedSheet, 'chapter' | 'page' | 'next'>;

/** Lists the chapters at which the clicker stops. A heading with nothing but further headings below it is passed over. */
export const shownChapters = ({ chapters }: Sheet): readonly number[] =>
  chapters.flatMap(({ parts }, index) => (parts.length > 0 ? index : []));

/** Returns the chapter on screen: the first one with content from the saved one on. */
export function chapterAt(sheet: Sheet, { chapter }: Position): number {
  const shown = shownChapters(sheet);
  return shown.find((index) => index >= chapter) ?? shown.at(-1) ?? 0;
}

export function startOfChapter({ steps }: Sheet, chapter: number): Position {
  return { chapter, page: undefined, next: steps.find((step) => step.chapter >= chapter)?.index ?? steps.length };
}

export type Move = { readonly step: Step } | Position;

const hasCommand = ({ chapters }: Sheet, chapter: number): boolean =>
  chapters[chapter]?.parts.some(({ kind }) => kind === 'command') === true;

/** Returns the last `page` of a chapter. After the pages of a slide with commands comes one more, on which they run. */
export function lastPageOf(sheet: Sheet, chapter: number): number {
  const count = slideAt(sheet, chapter)?.pages.length ?? 0;
  return hasCommand(sheet, chapter) ? count : Math.max(0, count - 1);
}

/** Returns the `page` that a position stands for, also where it shows no slide. */
function placeIn(sheet: Sheet, chapter: number, { page = 0, next }: Position): number {
  const hasBegun = hasCommand(sheet, chapter) && next > startOfChapter(sheet, chapter).next;
  return Math.min(hasBegun ? Infinity : page, lastPageOf(sheet, chapter));
}

/** Returns the page on screen, counted from 0, or undefined if the room sees no slide. */
export function pageAt(sheet: Sheet, position: Position): number | undefined {
  const chapter = chapterAt(sheet, position);
  const page = placeIn(sheet, chapter, position);
  return slideAt(sheet, chapter)?.pages[page] && page;
}

/** Returns the move of PageDown, or undefined at the sheet's end. A slide shows its files as code, so they take no press of their own. */
export function moveAfter(sheet: Sheet, position: Position): Move | undefined {
  const [step, current, page] = [sheet.steps[position.next], chapterAt(sheet, position), pageAt(sheet, position)];
  if (page === undefined && step && step.chapter <= current) return { step };
  if (page !== undefined && page < lastPageOf(sheet, current)) return { chapter: current, page: page + 1, next: position.next };

  const chapter = shownChapters(sheet).find((index) => index > current);
  if (chapter === undefined) return undefined;
  return { chapter, page: undefined, next: Math.max(position.next, startOfChapter(sheet, chapter).next) };
}

/** Returns the step that PageUp takes back, or the place that it returns to. Undefined at the sheet's start. */
export function moveBefore(sheet: Sheet, position: Position): Move | undefined {
  const [step, current, page] = [sheet.steps[position.next - 1], chapterAt(sheet, position), pageAt(sheet, position)];
  if (page === undefined && step && step.chapter >= current) return { step };

  const place = placeIn(sheet, current, position);
  if (place > 0) return { chapter: current, page: place - 1, next: position.next };

  const chapter = shownChapters(sheet).findLast((index) => index < current);
  if (chapter === undefined) return undefined;

  const next = step?.chapter === current ? startOfChapter(sheet, current).next : position.next;
  return { chapter, page: lastPageOf(sheet, chapter) || undefined, next };
}

type Progress = Pick<SavedSheet, 'chapter' | 'next' | 'runs' | 'written'>;

/** Counts the reader's progress again, after a correction has added or removed steps. */
export function renumbered({ chapter, next, runs, written }: Progress, before: Sheet, after: Sheet): Progress {
  const indexes = new Map(after.steps.map(({ id, index }) => [id, index]));
  const indexOf = (step: number): number | undefined => indexes.get(before.steps[step]?.id ?? '');
  const lastPassed = before.steps.slice(0, next).findLast(({ index }) => indexOf(index) !== undefined);

  // A slide that gains or loses its only command may be divided into other chapters.
  const line = before.chapters[chapter]?.source?.[0]?.line ?? 0;
  const sameChapter = after.chapters.findLastIndex(({ source }) => (source?.[0]?.line ?? Infinity) <= line);

  return {
    chapter: Math.max(0, sameChapter),
    next: lastPassed ? (indexOf(lastPassed.index) ?? 0) + 1 : 0,
    // The first run also tells where the sheet's own commands begin, so it stays without its step.
    runs: runs.flatMap(({ step, atUs }, place) => {
      const index = indexOf(step) ?? (place === 0 ? Number.MAX_SAFE_INTEGER : undefined);
      return index === undefined ? [] : { step: index, atUs };
    }),
    written: written.flatMap((step) => indexOf(step) ?? []),
  };
}
