// Opens a course's folder that has more manifests than can be opened at once. Those that its sheets name come first.
import i18next from 'i18next';
import { baseName } from '#lib/shell/paths.ts';
import { hasMarkdownName } from '#app/project/markdown.ts';
import { type Listing, isClutter } from '#app/project/open/list-files.ts';
import { MAX_FILES, type ReadFiles, readFiles } from '#app/project/open/read-files.ts';
import { folderOf, isBelow } from '#app/project/paths.ts';
import { isYaml } from '#app/project/roles.ts';
import type { FileText } from '#protocol/index.ts';
import './texts.ts';

export interface CourseFiles extends ReadFiles {
  /** Says that some files were left out. */
  readonly note: string;
}

/** The most files of this size stay within the limit of what is read at once. */
const FILE_BYTES_MAX = 256 * 1024;
const USEFUL_NAME = /\.(?:ya?ml|json|env|properties|conf|txt|html|sql|sh|py|js|tpl)$|\/Dockerfile$/i;
const NOT_MENTIONED = 3;

/** A sheet's folder, and the words of its text. */
interface Mentions {
  readonly folder: string;
  readonly words: ReadonlySet<string>;
}

/** Ranks a file by its tie to a sheet: named from its own folder, named from elsewhere, or beside it or in a folder that it names. */
function rankOf(path: string, { folder, words }: Mentions): number {
  const isInside = isBelow(folder, path);
  if (words.has(baseName(path))) return isInside ? 0 : 1;
  return folderOf(path) === folder || (isInside && words.has(baseName(folderOf(path)))) ? 2 : NOT_MENTIONED;
}

export async function openCourseFolder(listing: Listing, sheets: readonly FileText[]): Promise<CourseFiles> {
  const mentions = sheets.map(({ name, text }) => ({ folder: folderOf(name), words: new Set(text.match(/[\w.-]*\w/g)) }));
  const listed = listing.files.filter(({ path }) => !isClutter(path) && !hasMarkdownName(path));

  const ranked = listed
    .filter(({ path, size }) => USEFUL_NAME.test(path) && size <= FILE_BYTES_MAX)
    .map((file) => ({ file, rank: Math.min(...mentions.map((each) => rankOf(file.path, each))) }))
    .filter(({ file, rank }) => rank < NOT_MENTIONED || isYaml(file.path))
    .toSorted((a, b) => a.rank - b.rank);

  const read = await readFiles({ ...listing, files: ranked.slice(0, MAX_FILES).map(({ file }) => file) });
  const files = read === 'tooMany' ? [] : read.files;
  const note = i18next.t('folderTooLarge', { ns: 'sheets', opened: files.length, total: listed.length });
  return { files, sessions: [], refused: [], skipped: 0, note };
}
