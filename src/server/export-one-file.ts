import { mkdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { START_ID } from '#lib/one-file/format.ts';
import { packSite } from '#lib/one-file/pack.ts';
import { UsageError } from './users.ts';

function checkTarget(target: string): void {
  const existing = statSync(target, { throwIfNoEntry: false });
  if (existing?.isDirectory()) throw new UsageError(`${target} is a directory: name a file, such as ${join(target, 'wheelhouse.html')}`);
  if (!/\.html?$/i.test(target)) throw new UsageError(`${target} must end in .html, or a browser will not open it as a page`);

  const isOtherFile = existing && existing.size > 0 && !readFileSync(target, 'utf8').includes(`id="${START_ID}"`);
  if (isOtherFile) throw new UsageError(`${target} exists and would be overwritten, so nothing was written: name a new file`);
}

/** Packs the built site into one file, and returns its size in bytes. `replaced` has the texts to pack in place of built files. */
export async function exportOneFile(site: string, target: string, replaced: ReadonlyMap<string, string> = new Map()): Promise<number> {
  checkTarget(target);

  const read = async (path: string): Promise<Uint8Array> => {
    const text = replaced.get(path);
    return text === undefined ? readFile(join(site, path)) : Buffer.from(text);
  };
  const html = Buffer.from((await packSite({ read })).join(''));

  mkdirSync(dirname(target), { recursive: true });
  writeFileSync(target, html);
  return html.length;
}
