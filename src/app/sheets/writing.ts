// Writes the files that a sheet shows. A file that came with the sheet's folder is kept.
import { type Directory, FileError } from '#app/terminal/directory.ts';
import type { FileText } from '#protocol/index.ts';
import { sharedEnd } from './fit/paths.ts';
import type { Sheet, SheetFile, Step } from './sheet.ts';

/** `same` and `kept` mean that the folder has the file, with the same content or with another. */
export type FileResult = 'written' | 'same' | 'kept';

/** Comments, empty lines and the ends of lines make no difference. */
const contentOf = (text: string): string =>
  text
    .split('\n')
    .map((line) => line.replace(/(?:^|\s)#.*/, '').trimEnd())
    .filter((line) => line !== '' && line !== '---')
    .join('\n');

/** Returns the folder's version of a file. The sheet may name it from the top of its repository, as in `course/lab/pod.yaml`. */
export function folderVersionOf({ name: path }: SheetFile, directory: Directory, keptFiles: readonly string[]): FileText | undefined {
  const tab = directory.tabName(path);
  const name = keptFiles.includes(tab) ? tab : keptFiles.find((each) => sharedEnd(each, path) >= 2);
  const text = name === undefined ? undefined : directory.home.read(name);
  return name === undefined || text === undefined ? undefined : { name, text };
}

export const differs = (first: Pick<FileText, 'text'>, second: Pick<FileText, 'text'>): boolean =>
  contentOf(first.text) !== contentOf(second.text);

/** `keptFiles` names the files of the folder. A name that cannot be written, such as a folder's, is left to the command that reads it. */
export function writeSheetFile(file: SheetFile, directory: Directory, keptFiles: readonly string[] = []): FileResult {
  const kept = folderVersionOf(file, directory, keptFiles);
  if (kept) return differs(kept, file) ? 'kept' : 'same';

  try {
    directory.write(file.name, file.text);
  } catch (error) {
    if (!(error instanceof FileError)) throw error;
  }
  return 'written';
}

/**
 * Lists the files to write before a step runs: the last version of each that the sheet shows up to there. A block is written only once,
 * so that the reader's changes stay. `written` has the indexes of those that were.
 */
export function filesDue({ steps }: Sheet, index: number, written: readonly number[]): readonly Step<SheetFile>[] {
  const latest = new Map<string, Step<SheetFile>>();
  for (const step of steps.slice(0, index + 1)) if (step.kind === 'file') latest.set(step.name, step);
  return [...latest.values()].filter((file) => !written.includes(file.index));
}
