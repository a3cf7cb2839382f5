// Finds the files of a sheet's pictures among those that the user has opened.
import { folderOf, pathFrom } from '#app/project/paths.ts';
import type { FileText } from '#protocol/index.ts';
import { readDeck } from '../read/deck/deck.ts';
import { CURRENT_DIALECTS } from '../read/dialects/tabs.ts';
import { sourceOf } from '../read/source.ts';
import { isRemote, pictureSource, picturesIn, withPictureMarks } from './picture-marks.ts';

/** Lists the paths by which a text names its pictures, each once. */
function localSources(text: string): readonly string[] {
  const { source: lines, deck } = readDeck(sourceOf(text), CURRENT_DIALECTS);
  const written = lines.flatMap((line) => picturesIn(withPictureMarks(line.text)).map(({ source }) => source));
  const sources = [...written, ...deck.backgrounds.flatMap(({ target }) => (target === undefined ? [] : pictureSource(target)))];
  return [...new Set(sources)].filter((source) => !isRemote(source) && !source.startsWith('data:'));
}

/** Counts the names at the end of two paths that are the same. Windows and macOS ignore their case. */
function sharedNames(a: string, b: string): number {
  const [ofA = [], ofB = []] = [a, b].map((path) => path.toLowerCase().split('/').toReversed());
  const firstOther = ofA.findIndex((name, index) => name !== ofB[index]);
  return firstOther < 0 ? ofA.length : firstOther;
}

/**
 * Returns the file at a path, or else the only one whose path ends most like it. That finds `C:/Users/Ada/talk/img/a.png` in the opened
 * folder `talk`, and `img/a.png` among single files.
 */
function fileAt<File extends { readonly path: string }>(path: string, files: readonly File[]): File | undefined {
  const exact = files.find((file) => file.path === path);
  if (exact) return exact;

  const [best, second] = files.map((file) => ({ file, names: sharedNames(file.path, path) })).toSorted((a, b) => b.names - a.names);
  return best && best.names > (second?.names ?? 0) ? best.file : undefined;
}

/** A picture without a file is left out. */
export function pictureFilesOf<File extends { readonly path: string }>(sheet: FileText, files: readonly File[]): ReadonlyMap<string, File> {
  const found = new Map<string, File>();
  for (const source of localSources(sheet.text)) {
    const file = fileAt(pathFrom(folderOf(sheet.name), source), files);
    if (file) found.set(source, file);
  }
  return found;
}
