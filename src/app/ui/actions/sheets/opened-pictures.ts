// The picture files that the user has opened last. The editor holds only texts, and a sheet may be opened from it later.
import { hasPictureName } from '#app/project/markdown.ts';
import type { PackedFile } from '#app/state/zip.ts';

let files: readonly PackedFile[] = [];

export const openedPictures = (): readonly PackedFile[] => files;

export function noteOpenedPictures(opened: readonly PackedFile[]): void {
  files = opened.filter(({ path }) => hasPictureName(path));
}
