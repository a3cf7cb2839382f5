// Reads a sheet's pictures from the opened files. They are saved with the sheet, so a photograph is reduced to what a projector can show.
import { pictureFilesOf } from '#app/sheets/slides/picture-files.ts';
import { isPictureData } from '#app/state/saved-sheet.ts';
import type { PackedFile } from '#app/state/zip.ts';
import type { FileText, SheetPicture } from '#protocol/index.ts';

/** All the pictures of a sheet, as data URLs. Firefox keeps no more than 16 MB in a history entry, which carries them when a file opens. */
const TOTAL_CHARACTERS_MAX = 12_000_000;
/** A smaller picture is kept as it is. */
const SMALL_CHARACTERS = 300_000;
const FILE_BYTES_MAX = 64 * 1024 * 1024;
/** The lengths of a picture's longer side that are tried in turn. */
const SIDES_PX = [1920, 1280, 960, 640];
const QUALITY = 0.8;

/** A file from a ZIP archive has no type. */
function typeOf(path: string): string {
  const extension = path.slice(path.lastIndexOf('.') + 1).toLowerCase();
  return `image/${{ svg: 'svg+xml', jpg: 'jpeg', jfif: 'jpeg' }[extension] ?? extension}`;
}

function dataUrlOf(blob: Blob): Promise<string> {
  return new Promise((resolve, reject) => {
    const reader = new FileReader();
    reader.addEventListener('load', () => resolve(reader.result as string));
    reader.addEventListener('error', () => reject(new Error('The picture could not be read')));
    reader.readAsDataURL(blob);
  });
}

async function decode(data: string): Promise<HTMLImageElement> {
  const image = Object.assign(new Image(), { src: data });
  await image.decode();
  return image;
}

/** A slide shows each picture on white, so JPEG loses nothing that was transparent. */
function reduce(image: HTMLImageElement, sidePx: number): string {
  const scale = Math.min(1, sidePx / Math.max(image.naturalWidth, image.naturalHeight));
  const [width = 1, height = 1] = [image.naturalWidth, image.naturalHeight].map((side) => Math.max(1, Math.round(side * scale)));
  const canvas = Object.assign(document.createElement('canvas'), { width, height });
  const context = canvas.getContext('2d');
  if (!context) throw new Error('The browser has no canvas');

  Object.assign(context, { fillStyle: 'white', imageSmoothingQuality: 'high' });
  context.fillRect(0, 0, width, height);
  context.drawImage(image, 0, 0, width, height);
  return canvas.toDataURL('image/jpeg', QUALITY);
}

/** Returns the picture within `charactersMax`, or else at its smallest. Throws if it is no picture. */
async function readPicture(file: PackedFile, charactersMax: number): Promise<string> {
  const type = typeOf(file.path);
  const original = await dataUrlOf(new Blob([await file.read()], { type }));
  const image = await decode(original);

  // A drawing would lose its sharpness, and an animation its frames.
  const keptMax = type === 'image/svg+xml' || type === 'image/gif' ? charactersMax : Math.min(charactersMax, SMALL_CHARACTERS);
  if (original.length <= keptMax && isPictureData(original)) return original;

  let reduced = '';
  for (const sidePx of SIDES_PX) {
    reduced = reduce(image, sidePx);
    if (reduced.length <= charactersMax) break;
  }
  return original.length < reduced.length && isPictureData(original) ? original : reduced;
}

export async function readPictures(sheet: FileText, files: readonly PackedFile[]): Promise<readonly SheetPicture[]> {
  // The small ones come first, and leave the rest of their share to the others.
  const found = [...pictureFilesOf(sheet, files)].toSorted(([, a], [, b]) => a.size - b.size);
  const pictures: SheetPicture[] = [];
  let left = TOTAL_CHARACTERS_MAX;

  for (const [index, [source, file]] of found.entries()) {
    const share = left / (found.length - index);
    const data = file.size > FILE_BYTES_MAX ? undefined : await readPicture(file, share).catch(() => undefined);

    if (data === undefined) pictures.push({ source, problem: 'unreadable' });
    else if (data.length > left) pictures.push({ source, problem: 'tooLarge' });
    else pictures.push({ source, data });
    left -= pictures.at(-1)?.data?.length ?? 0;
  }
  return pictures;
}
