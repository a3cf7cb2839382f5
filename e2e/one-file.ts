/** Packs the build in dist/ as one file on the disk. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { exportOneFile } from '#server/export-one-file.ts';

export interface OneFile {
  /** Holds the file, and is deleted when the process ends. */
  readonly folder: string;
  readonly path: string;
  readonly url: string;
  readonly bytes: number;
}

export async function writeOneFile(): Promise<OneFile> {
  // The space and the Chinese letters are encoded in the address, as those of many users' folders are.
  const folder = mkdtempSync(join(tmpdir(), 'wheelhouse 课程 '));
  process.on('exit', () => rmSync(folder, { recursive: true, force: true }));

  const path = join(folder, 'wheelhouse.html');
  const bytes = await exportOneFile('dist', path);
  return { folder, path, url: pathToFileURL(path).href, bytes };
}
