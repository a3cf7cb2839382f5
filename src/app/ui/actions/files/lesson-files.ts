// Decides which stored files belong to a lesson: when it is left, when files are imported, and in the storage of earlier releases.
import { type Lesson, filesBefore } from '#app/lessons/lesson.ts';
import { type SavedFile, lessonFileId } from '#app/state/files/saved-files.ts';
import { noteTextsInFile } from '#app/state/on-disk.ts';
import { randomId, readStored, writeStored } from '#app/state/storage.ts';
import { type EditorFile, allFiles, filesBeside, flushEdits, freeName, isNumberedCopy, setAllFiles } from './files.ts';

/** Whether `text` is the lesson's own version of this file at any task. */
export function isLessonText(lesson: Lesson, name: string, text: string): boolean {
  return [...lesson.tasks, undefined].some((_task, at) => filesBefore(lesson, at).some((file) => file.name === name && file.text === text));
}

/** Returns the name under which a lesson gives the file with this id, if it does. */
const givenName = (lesson: Lesson, id: string | undefined): string | undefined =>
  lesson.files.find(({ name }) => lessonFileId(lesson.id, name) === id)?.name;

const isUnedited = (lesson: Lesson, { id, name, text }: EditorFile): boolean =>
  givenName(lesson, id) === name && isLessonText(lesson, name, text);

/** Removes the files that the lesson can give again. */
export function dropUneditedFiles(lesson: Lesson): void {
  flushEdits();
  setAllFiles(allFiles().filter((file) => !isUnedited(lesson, file)));
}

/** Adds a file, or replaces the one with its id. It gets a number if its name is taken. */
function withStored(files: readonly EditorFile[], file: EditorFile): readonly EditorFile[] {
  const others = files.filter(({ id }) => id !== file.id);
  const named = { ...file, name: freeName(filesBeside(others, file), file.name) };
  return others.length < files.length ? files.map((each) => (each.id === file.id ? named : each)) : [...files, named];
}

/** Adds a file unless its text is already there. It replaces nothing. */
function withImported(files: readonly EditorFile[], file: SavedFile): readonly EditorFile[] {
  if (file.id !== undefined && files.every(({ id }) => id !== file.id)) return withStored(files, { ...file, id: file.id });

  const sameTexts = files.filter(({ text }) => text === file.text);
  const hasCopy = filesBeside(sameTexts, file).some(({ name }) => name === file.name || isNumberedCopy(name, file.name));
  return hasCopy || sameTexts.some(({ id }) => id === file.id) ? files : withStored(files, { ...file, id: randomId() });
}

/** Stores each file with its lesson, or as the user's own. The `continued` lessons go on with the saved texts, and keep edited ones too. */
export function storeSavedFiles(saved: readonly SavedFile[], continued: readonly Lesson[]): void {
  flushEdits();
  noteTextsInFile(saved);
  let files = allFiles();
  for (const file of saved) {
    const lesson = continued.find((each) => givenName(each, file.id) !== undefined);
    if (!lesson || file.id === undefined) {
      files = withImported(files, file);
      continue;
    }

    const replaced = files.find(({ id }) => id === file.id);
    files = withStored(files, { ...file, id: file.id, lesson: lesson.id });
    if (replaced && !isUnedited(lesson, replaced)) files = withImported(files, replaced);
  }
  setAllFiles(files);
}

/** Earlier releases stored the open lesson's id under this key, followed by the ids of the files that it hid. */
const EARLIER_FILES = 'lessons.earlierFiles';
/** Earlier releases renamed the user's files to make room for a lesson's, and stored their names under this key, by file id. */
const DISPLACED = 'lessons.displaced';

/**
 * Gives a lesson its files from the one list that earlier releases kept. Those with the lesson's ids move. If the lesson was open, its
 * other tabs are copied, because they may also be the user's own.
 *
 *     stored   web-2.yaml (the user's web.yaml), web.yaml (the lesson's), notes.txt (added in the lesson)
 *     lesson   web.yaml, notes.txt
 *     user     web.yaml, notes.txt
 */
export function claimEarlierFiles(lesson: Lesson): void {
  flushEdits();
  const [openId, ...hiddenIds] = readStored(EARLIER_FILES)?.split('\n') ?? [];
  const displaced = new URLSearchParams(readStored(DISPLACED));
  const stored = allFiles();
  const unclaimed = stored.filter((file) => file.lesson === undefined);

  let files = stored;
  for (const file of unclaimed) {
    if (givenName(lesson, file.id) !== undefined) files = withStored(files, { ...file, lesson: lesson.id });
    else if (openId === lesson.id && !hiddenIds.includes(file.id)) {
      const id = lessonFileId(lesson.id, file.name);
      const standsForGiven = givenName(lesson, id) !== undefined && stored.every((each) => each.id !== id);
      files = withImported(files, { ...file, id: standsForGiven ? id : undefined, lesson: lesson.id });
    }
  }

  for (const file of files) {
    const name = displaced.get(file.id);
    if (name === null || filesBeside(files, file).some((each) => each.name === name)) continue;
    files = withStored(files, { ...file, name });
    displaced.delete(file.id);
  }

  if (files !== stored) setAllFiles(files);
  writeStored(DISPLACED, displaced.toString() || undefined);
  if (openId === lesson.id) writeStored(EARLIER_FILES, undefined);
}
