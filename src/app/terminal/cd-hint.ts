// Says which `cd` a command needs, if it misses a file that an opened folder has. A README assumes that its reader is in the project.
import { type Directory, HOME, pathBelow } from './directory.ts';
import { quote } from '#lib/shell/quote.ts';
import type { ProgramResult } from './output.ts';
import type { Process } from './process.ts';

/** Matches a line about a missing file, and none about a missing object, release or image. */
const MISSING =
  /no such file|path \S+ (?:does not exist|not found)|not a valid directory|unable to find one of|is missing|repo \S+ not found/i;

/** The files that a tool looks for in a directory that it is given, by the error that reports their absence. */
const IMPLIED_FILES: readonly (readonly [RegExp, string])[] = [
  [/failed to read dockerfile/, 'Dockerfile'],
  [/kustomization\.yaml/, 'kustomization.yaml'],
  [/Chart\.yaml/, 'Chart.yaml'],
];

/** Drops the dots and slashes around a path: `./k8s/` gives `k8s`. */
const bare = (path: string): string => path.replaceAll(/^(?:\.\.?\/)+|\/+$/g, '');

/** Lists the relative paths in a command that it failed to find. `--from-file=key=conf/a.txt` has `conf/a.txt`. */
function pathsInError(words: readonly string[], stderr: string): readonly string[] {
  // The words after `--` are a container's command.
  const own = words.includes('--') ? words.slice(0, words.indexOf('--')) : words;
  const values = own.map((word) => word.slice(word.lastIndexOf('=') + 1));
  const paths = values.filter((value, index) => /^[^-/~]/.test(value) && (index > 0 || value.includes('/')));

  // A release or a tag may be named like the end of the path, so the longest match counts.
  const longestFirst = paths.toSorted((a, b) => bare(b).length - bare(a).length);
  const lines = stderr.split('\n').filter((line) => MISSING.test(line));
  const errorWords = lines.flatMap((line) => line.split(/[\s"':,]+/));
  const named = errorWords.flatMap((word) => longestFirst.find((path) => `/${bare(word)}`.endsWith(`/${bare(path)}`)) ?? []);

  // Helm takes `charts/api` for a chart of the repository `charts`, unless that folder exists.
  const repository = /repo (\S+) not found/.exec(stderr)?.[1];
  const charts = paths.filter((path) => path.startsWith(`${repository}/`));

  const implied = IMPLIED_FILES.filter(([error]) => error.test(stderr)).map(([, file]) => file);
  const namesFile = own.some((word) => /^(?:-f|--file)\b/.test(word));
  return [...named, ...charts, ...(own.includes('.') && !namesFile ? implied : [])];
}

/** Returns the topmost folder from which a path leads to a file. */
function folderWith(path: string, files: Directory): string | undefined {
  const folders = files.home.all().flatMap(({ name }) => [...name.matchAll(/(?<=.)\//g)].map(({ index }) => name.slice(0, index)));
  return [...new Set(folders)]
    .toSorted((a, b) => a.split('/').length - b.split('/').length)
    .map((folder) => files.home.absolute(folder))
    .find((folder) => files.exists(`${folder}/${path}`));
}

export function withCdHint(words: readonly string[], result: ProgramResult, { around, files }: Process): ProgramResult {
  const { exitCode, stderr } = result;
  if (exitCode === 0 || !MISSING.test(stderr)) return result;

  for (const path of pathsInError(words, stderr).filter((each) => !files.exists(each))) {
    const folder = folderWith(path, files);
    if (folder === undefined) continue;

    const below = pathBelow(files.path, folder);
    const inHome = pathBelow(HOME, folder);
    const hint = around.say('needsCd', { path, folder: below === undefined && inHome ? `~/${quote(inHome)}` : quote(below ?? folder) });
    // A script or sudo passes on the output of a command that already has the hint.
    return stderr.includes(hint) ? result : { ...result, stderr: `${stderr}${hint}\n` };
  }
  return result;
}
