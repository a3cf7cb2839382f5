// The disk as helm reads it.
import { existsSync, readFileSync, readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { textOfBytes } from '#lib/base/byte-text.ts';
import { isPackedSubchart, textOfArchive } from '#lib/base/packed-chart.ts';
import type { FileText } from '#workstation/kubectl/messages.ts';
import type { HelmFileSystem } from '#lib/shell/programs/helm-line.ts';
import { readTextFile } from './read-text-file.ts';

/** The files of a chart or a subchart that helm parses. A template gets the others from `.Files`, as bytes. */
const CHART_SOURCE =
  /^(?:charts\/[^/]+\/)*(?:(?:Chart|values|requirements)\.yaml|\.helmignore|(?:templates|crds)\/(?:.*\/)?[^./][^/]*\.(?:ya?ml|json|tpl|txt))$/;

const isFolder = (path: string): boolean => existsSync(path) && statSync(path).isDirectory();
const isFile = (path: string): boolean => existsSync(path) && !isFolder(path);

/** Reads a file that a word of the command line names. Such a word need not be meant as a path. */
function read(path: string): string | undefined {
  if (!isFile(path)) return undefined;
  return /\.(?:ya?ml|json)$/i.test(path) ? readTextFile(path) : textOfBytes(readFileSync(path));
}

/** Leaves out `.git`, and does not follow links to folders. */
function namesBelow(folder: string): readonly string[] {
  return readdirSync(folder, { withFileTypes: true }).flatMap((entry) => {
    const path = join(folder, entry.name);
    if (entry.name === '.git') return [];
    if (entry.isDirectory()) return namesBelow(path).map((name) => `${entry.name}/${name}`);
    return isFile(path) ? [entry.name] : [];
  });
}

function filesBelow(folder: string): readonly FileText[] {
  return namesBelow(folder).map((name) => {
    const path = join(folder, name);
    if (CHART_SOURCE.test(name)) return { name, text: readTextFile(path) };
    return { name, text: (isPackedSubchart(name) ? textOfArchive : textOfBytes)(readFileSync(path)) };
  });
}

export const DISK: HelmFileSystem = { read, isFolder, filesBelow };
