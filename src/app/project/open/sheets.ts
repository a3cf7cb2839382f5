// Finds the sheets among the files that the user has picked or dropped.
import { baseName } from '#lib/shell/paths.ts';
import { readText } from '#app/state/read-text.ts';
import type { PackedFile } from '#app/state/zip.ts';
import type { FileText } from '#protocol/index.ts';
import { hasMarkdownName, hasPictureName, isScenarioIndex, isSheetFile, readsAsSheet } from '../markdown.ts';
import { folderOf, isBelow, projectOf } from '../paths.ts';
import { isGuide } from '../plan/guides.ts';
import { roleOf } from '../roles.ts';
import { type Listing, isClutter } from './list-files.ts';
import { MAX_FILES, type ReadFiles } from './read-files.ts';

/** The most Markdown files of a folder that are read, and the largest. */
const SHEETS_MAX = 60;
const SHEET_BYTES_MAX = 1024 * 1024;

const depthOf = (path: string): number => path.split('/').length;

/** Reads the topmost of some files, and leaves out those that are not text. */
async function readTexts(files: readonly PackedFile[], countMax: number): Promise<ReadFiles['files']> {
  const small = files.filter(({ size }) => size <= SHEET_BYTES_MAX).toSorted((a, b) => depthOf(a.path) - depthOf(b.path));

  const texts: ReadFiles['files'][number][] = [];
  for (const file of small.slice(0, countMax)) {
    const blob = await file.read().catch(() => undefined);
    const decoded = blob && (await readText(blob, SHEET_BYTES_MAX));
    if (typeof decoded === 'object') texts.push({ name: file.path, ...decoded });
  }
  return texts;
}

/** Adds a folder's Markdown files that have commands, and the rest of each Killercoda scenario. Marking has no use for them. */
export async function withSheetFiles(read: ReadFiles, { files }: Listing): Promise<ReadFiles> {
  const known = new Set([...read.files, ...read.refused].map(({ name }) => name));
  const unread = files.filter(({ path }) => !isClutter(path) && !known.has(path));

  const scenarioFolders = read.files.filter(isScenarioIndex).map(({ name }) => folderOf(name));
  const isOfScenario = ({ path }: PackedFile): boolean => scenarioFolders.some((folder) => isBelow(folder, path));
  const otherMarkdown = unread.filter((file) => hasMarkdownName(file.path) && !isOfScenario(file));

  const sheets = (await readTexts(otherMarkdown, SHEETS_MAX)).filter(isSheetFile);
  const added = [...(await readTexts(unread.filter(isOfScenario), MAX_FILES)), ...sheets];
  return { ...read, files: [...read.files, ...added], skipped: read.skipped - added.length };
}

/** The files that lie beside a deck's Markdown: its theme, its exports and the sources of its pictures. */
const BESIDE_DECK = /\.(?:css|html?|pdf|pptx|key|drawio|excalidraw|mp4|woff2?)$/i;

/** Returns the Markdown file of a folder that has only slides, with or without commands, and their pictures. */
export async function readDeck({ files }: Listing): Promise<ReadFiles | undefined> {
  const own = files.filter(({ path }) => !isClutter(path));
  const texts = own.filter(({ path }) => !hasPictureName(path) && !BESIDE_DECK.test(path));
  const decks = texts.length > 1 ? texts.filter(({ path }) => !isGuide(path)) : texts;
  if (decks.length !== 1 || !texts.every(({ path }) => hasMarkdownName(path)) || !own.some(({ path }) => hasPictureName(path)))
    return undefined;

  const read = await readTexts(decks, 1);
  // A command may need a page or a style sheet that the text names.
  const isForCommands = (file: FileText): boolean =>
    own.some(({ path }) => BESIDE_DECK.test(path) && isSheetFile(file) && file.text.includes(baseName(path)));
  return read.length === 1 && !read.some(isForCommands) ? { files: read, sessions: [], refused: [], skipped: 0 } : undefined;
}

/**
 * Returns the file to open as a sheet at once: a scenario's index, a Markdown file that comes alone, or the only sheet at the top of a
 * lab's folder. A project with a README or a Dockerfile stays a project, and the editor offers its Markdown files as sheets.
 */
export function mainSheetOf<File extends FileText>(files: readonly File[]): File | undefined {
  const index = files.find((file) => isScenarioIndex(file) && depthOf(file.name) <= 2);
  if (index) return index;

  const [only] = files;
  if (only && files.length === 1) {
    const isText = /\.txt$/i.test(only.name) && readsAsSheet(only.text);
    return hasMarkdownName(only.name) || isText ? only : undefined;
  }

  const [sheet, ...others] = files.filter((file) => isSheetFile(file) && depthOf(file.name) <= 2);
  if (!sheet || others.length > 0) return undefined;

  const isProject = isGuide(sheet.name) || files.some((file) => roleOf(file, files) === 'dockerfile');
  return isProject && projectOf(sheet.name) !== undefined ? undefined : sheet;
}
