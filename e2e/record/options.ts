// The command line of `npm run parity:record`.
import { existsSync, realpathSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import { RECORDERS } from './recorders.ts';

const REPOSITORY = fileURLToPath(new URL('../..', import.meta.url));
const SUITES = Object.keys(RECORDERS);

export const USAGE = `Usage: KUBERNETES_BIN=FOLDER npm run parity:record -- [--suite NAMES] [--only PREFIXES] [--out FOLDER]

  --suite  The suites to record, separated by commas: ${SUITES.join(', ')}. The default is all.
  --only   Plays only the cases whose ids begin with one of these prefixes, separated by commas.
  --out    The folder for the new recordings and the report. The default is "recorded".`;

export interface Options {
  readonly help: boolean;
  readonly suites: readonly string[];
  readonly only: readonly string[] | undefined;
  readonly outFolder: string;
}

/** Throws an error with a message for the user if an argument is wrong. */
export function parseOptions(args: readonly string[]): Options {
  const { values } = parseArgs({
    args: [...args],
    options: { suite: { type: 'string' }, only: { type: 'string' }, out: { type: 'string' }, help: { type: 'boolean' } },
  });

  const suites = values.suite?.split(',') ?? SUITES;
  const unknown = suites.find((suite) => !SUITES.includes(suite));
  if (unknown !== undefined) throw new Error(`There is no suite "${unknown}". The suites are ${SUITES.join(', ')}.`);

  const only = values.only?.split(',');
  if (only?.includes('')) throw new Error('--only needs the beginning of a case id, such as "001" or "describe-".');

  // The output folder mirrors the repository.
  const outFolder = resolve(values.out ?? join(REPOSITORY, 'recorded'));
  if (existsSync(outFolder) && realpathSync(outFolder) === realpathSync(REPOSITORY))
    throw new Error('--out must not be the repository itself, because that would overwrite the committed recordings.');

  return { help: values.help ?? false, suites: SUITES.filter((suite) => suites.includes(suite)), only, outFolder };
}
