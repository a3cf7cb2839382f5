// Merges one browser tab's edits into files that other tabs may also have changed. A merge never loses text.
import { fnv1a } from '#lib/base/prng.ts';
import { isObject } from '#lib/base/is-object.ts';
import { randomId } from '#app/state/storage.ts';
import { type EditorFile, filesBeside, freeName, isSameFile } from './files.ts';

export interface FileChange {
  readonly id: string;
  /** The file after the change; absent if it was deleted. */
  readonly file?: EditorFile;
  /** Its name before the change; absent if it is new. */
  readonly baseName?: string;
  /** Digests of the texts that the change replaces, the oldest first. Any other stored text was written by another tab. */
  readonly baseDigests: readonly string[];
}

/** A file that two tabs edited at once, and the name under which the second version was kept. */
export interface FileConflict {
  readonly name: string;
  readonly copy: string;
}

export interface MergedFiles {
  readonly files: readonly EditorFile[];
  readonly conflicts: readonly FileConflict[];
}

export const digestOf = (text: string): string => `${text.length}:${fnv1a(text)}`;

export function changesBetween(base: readonly EditorFile[], next: readonly EditorFile[]): readonly FileChange[] {
  const before = new Map(base.map((file) => [file.id, file]));
  const kept = new Set(next.map(({ id }) => id));
  const baseOf = (file: EditorFile | undefined): Pick<FileChange, 'baseName' | 'baseDigests'> =>
    file ? { baseName: file.name, baseDigests: [digestOf(file.text)] } : { baseDigests: [] };
  return [
    ...base.filter(({ id }) => !kept.has(id)).map((file) => ({ id: file.id, ...baseOf(file) })),
    ...next.filter((file) => !isSameFile(before.get(file.id), file)).map((file) => ({ id: file.id, file, ...baseOf(before.get(file.id)) })),
  ];
}

/** Renames files that have duplicate names. Unchanged files keep their names. */
function withUniqueNames(files: readonly EditorFile[], unchanged: ReadonlySet<EditorFile>): readonly EditorFile[] {
  const named = files.filter((file) => unchanged.has(file));
  return files.map((file) => {
    if (unchanged.has(file)) return file;
    const isTaken = filesBeside(named, file).some(({ name }) => name === file.name);
    const unique = isTaken ? { ...file, name: freeName(filesBeside([...named, ...files], file), file.name) } : file;
    named.push(unique);
    return unique;
  });
}

/**
 * Applies changes to `files`. An edit wins over a deletion. If both sides edited a file, it keeps the text of the `prefer` side, and the
 * other text goes to a new file.
 */
export function applyChanges(
  files: readonly EditorFile[],
  changes: readonly FileChange[],
  prefer: 'changes' | 'files' = 'changes',
): MergedFiles {
  const merged = new Map(files.map((file) => [file.id, file]));
  const copies = new Map<string, string>();
  for (const { id, file, baseName, baseDigests } of changes) {
    const other = merged.get(id);
    const isEditedThere = other !== undefined && !baseDigests.includes(digestOf(other.text));
    if (!file) {
      if (!isEditedThere) merged.delete(id);
    } else if (!other) merged.set(id, file);
    else {
      const name = file.name === baseName ? other.name : file.name;
      const isEditedHere = digestOf(file.text) !== baseDigests.at(-1);
      const isConflict = isEditedHere && isEditedThere && file.text !== other.text;
      const keepsOther = isConflict ? prefer === 'files' : isEditedThere;
      const [text, second] = keepsOther ? [other.text, file.text] : [file.text, other.text];
      merged.set(id, { ...other, ...file, name, text });
      if (isConflict) {
        const copy = { ...other, ...file, id: randomId(), name, text: second };
        merged.set(copy.id, copy);
        copies.set(copy.id, name);
      }
    }
  }
  const named = withUniqueNames([...merged.values()], new Set(files));
  return {
    files: named,
    conflicts: named.flatMap(({ id, name }) => (copies.has(id) ? [{ name: copies.get(id) ?? name, copy: name }] : [])),
  };
}

/** Sorts files by a list of ids. Files that it does not list come last. */
export function inOrder(files: readonly EditorFile[], ids: readonly string[]): readonly EditorFile[] {
  const ranks = new Map(ids.map((id, index) => [id, index]));
  return files.toSorted((a, b) => (ranks.get(a.id) ?? ids.length) - (ranks.get(b.id) ?? ids.length));
}

export const isFile = (value: unknown): value is EditorFile =>
  isObject(value) && ['id', 'name', 'text'].every((key) => typeof value[key] === 'string');

const isChange = (value: unknown): value is FileChange =>
  isObject(value) &&
  typeof value['id'] === 'string' &&
  Array.isArray(value['baseDigests']) &&
  (value['file'] === undefined || isFile(value['file']));

/** Parses the unsaved changes of a closed page. Version 1 journals hold whole files, which replace the `stored` ones. */
export function parseJournal(text: string, stored: readonly EditorFile[]): readonly FileChange[] {
  try {
    const value: unknown = JSON.parse(text);
    const changes = isObject(value) && 'changes' in value ? value['changes'] : value;
    if (Array.isArray(changes)) return changes.filter(isChange);
    const files = isObject(value) && Array.isArray(value['files']) ? value['files'].filter(isFile) : [];
    return changesBetween(stored, files).filter(({ file }) => file !== undefined);
  } catch {
    return [];
  }
}
