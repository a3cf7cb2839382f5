import { copyFileSync, existsSync, mkdirSync, readFileSync, readdirSync, statSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { UsageError } from './users.ts';

/** These files are copied last, so that a folder that is being served never refers to a missing file. */
const ENTRY_FILES = ['index.html', 'sw.js'];
/** Most static hosts compress files themselves, and would never serve these. */
const COMPRESSED_COPY = /\.(br|gz)$/;

function isEarlierExport(folder: string): boolean {
  const index = join(folder, 'index.html');
  return existsSync(index) && readFileSync(index, 'utf8').includes('<meta name="application-name" content="Wheelhouse"');
}

/**
 * Copies the built site into a folder and returns the number of files. The hashed files of an earlier export are kept, because
 * open tabs may still load them. `replaced` has the texts to write in place of built files.
 */
export function exportSite(site: string, target: string, replaced: ReadonlyMap<string, string> = new Map()): number {
  if (statSync(target, { throwIfNoEntry: false })?.isDirectory() === false) throw new UsageError(`${target} is a file: name a directory`);
  const files = readdirSync(site, { recursive: true, encoding: 'utf8' })
    .filter((file) => !COMPRESSED_COPY.test(file) && statSync(join(site, file)).isFile())
    .sort((a, b) => ENTRY_FILES.indexOf(a) - ENTRY_FILES.indexOf(b));
  const wouldBeLost = (file: string): boolean =>
    existsSync(join(target, file)) && !readFileSync(join(target, file)).equals(readFileSync(join(site, file)));
  const conflict = isEarlierExport(target) ? undefined : files.find(wouldBeLost);
  if (conflict !== undefined)
    throw new UsageError(
      `${join(target, conflict)} exists and would be overwritten, so nothing was written: name a new or empty directory`,
    );
  for (const file of files) {
    mkdirSync(dirname(join(target, file)), { recursive: true });
    const text = replaced.get(file);
    if (text === undefined) copyFileSync(join(site, file), join(target, file));
    else writeFileSync(join(target, file), text);
  }
  return files.length;
}
