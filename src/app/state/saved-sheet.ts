// Reads the sheet in a session from a link, a file or storage.
import { isObject } from '#lib/base/is-object.ts';
import type { SavedSheet, SheetPicture } from '#protocol/index.ts';

/** `parts` are chapters, paragraphs, blocks and commands. */
export const SHEET_LIMITS = { characters: 300_000, parts: 5_000, name: 500 } as const;

const isCount = (value: unknown): value is number => typeof value === 'number' && Number.isSafeInteger(value) && value >= 0;
const listOf = (value: unknown): readonly unknown[] => (Array.isArray(value) ? value.slice(0, SHEET_LIMITS.parts) : []);
const textsOf = (value: unknown): readonly string[] => listOf(value).filter((each) => typeof each === 'string');

function runOf(value: unknown): SavedSheet['runs'] {
  const { step, atUs } = isObject(value) ? value : {};
  return isCount(step) && isCount(atUs) ? [{ step, atUs }] : [];
}

function readingOf({ revision, corrections, keptFiles }: Readonly<Record<string, unknown>>): SavedSheet['reading'] {
  return { ...(isCount(revision) && { revision }), corrections: textsOf(corrections), keptFiles: textsOf(keptFiles) };
}

/** Any other address could be fetched. */
export const isPictureData = (text: string): boolean => /^data:image\/(?:png|jpeg|gif|webp|avif|bmp|svg\+xml);base64,/.test(text);

function pictureOf(value: unknown): readonly SheetPicture[] {
  const { source, data, problem } = isObject(value) ? value : {};
  if (typeof source !== 'string') return [];
  if (typeof data === 'string' && isPictureData(data)) return [{ source, data }];
  return [{ source, problem: problem === 'tooLarge' || problem === 'leftOut' ? problem : 'unreadable' }];
}

export const checkPictures = (value: unknown): readonly SheetPicture[] => listOf(value).flatMap(pictureOf);

/** Returns undefined if there is no text. Invalid progress is dropped, and a text above the limit is refused when it is read. */
export function checkSheet(value: unknown): SavedSheet | undefined {
  if (!isObject(value)) return undefined;
  const { name, text, chapter, page, next, runs, written, reading, pictures } = value;
  if (typeof name !== 'string' || typeof text !== 'string') return undefined;

  return {
    name: name.slice(0, SHEET_LIMITS.name),
    text,
    chapter: isCount(chapter) ? chapter : 0,
    ...(isCount(page) && { page }),
    next: isCount(next) ? next : 0,
    runs: listOf(runs).flatMap(runOf),
    written: listOf(written).filter(isCount),
    ...(isObject(reading) && { reading: readingOf(reading) }),
    ...(Array.isArray(pictures) && { pictures: checkPictures(pictures) }),
  };
}
