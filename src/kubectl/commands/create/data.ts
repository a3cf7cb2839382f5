// Collects ConfigMap and Secret data from literals, files and env files (models kubectl's pkg/cmd/create/create_configmap.go).
import { goJson } from '../../../go/format.ts';
import { configMapKey, regexMessage } from '../../../sim/api/validation/names.ts';
import { sha256Hex } from '../../../base/sha256.ts';
import { KubectlError } from '../../errors.ts';
import { bool, flag } from '../../flags.ts';
import type { Flag } from '../../flags.ts';
import { fileNamed, filesIn, readFileText } from '../../paths.ts';
import type { Shell } from '../../shell.ts';
import { sortedKeys } from '../../templates.ts';

export const APPEND_HASH: Flag = bool('append-hash');
export const DATA_FLAGS: readonly Flag[] = [
  flag('from-file', 'strings'),
  flag('from-literal', 'array'),
  flag('from-env-file', 'strings'),
  APPEND_HASH,
];

export type Data = Record<string, string>;

/** A kind's error messages for invalid and duplicate keys. */
interface Keys {
  invalid(key: string, problems: readonly string[]): string;
  taken(key: string): string;
}

const keysOf = (kind: 'ConfigMap' | 'Secret', name: string): Keys =>
  kind === 'ConfigMap'
    ? {
        invalid: (key, problems) => `${JSON.stringify(key)} is not a valid key name for a ConfigMap: ${problems.join(',')}`,
        taken: (key) =>
          `cannot add key ${JSON.stringify(key)}, another key by that name already exists in Data for ConfigMap ${JSON.stringify(name)}`,
      }
    : {
        invalid: (key, problems) => `${JSON.stringify(key)} is not valid key name for a Secret ${problems.join(';')}`,
        taken: (key) => `cannot add key ${key}, another key by that name already exists`,
      };

/** Collects the data from all --from-* flags. */
export function dataOf(kind: 'ConfigMap' | 'Secret', name: string, shell: Shell): Data {
  const { flags } = shell;
  const [files, literals, variables] = [flags.all('from-file'), flags.all('from-literal'), flags.all('from-env-file')];
  if (variables.length > 0 && (files.length > 0 || literals.length > 0))
    throw new KubectlError('from-env-file cannot be combined with from-file or from-literal');
  const data: Data = {};
  const keys = keysOf(kind, name);
  const add = (key: string, text: string): void => {
    const problems = configMapKey(key);
    if (problems.length > 0) throw new KubectlError(keys.invalid(key, problems));
    if (Object.hasOwn(data, key)) throw new KubectlError(keys.taken(key));
    data[key] = text;
  };
  const sources = [
    () => files.forEach((source) => addFile(shell, source, add)),
    () => literals.forEach((literal) => addLiteral(literal, add)),
  ];
  // A ConfigMap reads its files first, and a Secret its literals.
  for (const read of kind === 'ConfigMap' ? sources : sources.reverse()) read();
  for (const source of variables) addVariables(shell, source, kind, add);
  return data;
}

function addLiteral(literal: string, add: (key: string, text: string) => void): void {
  const at = literal.indexOf('=');
  if (at < 1) throw new KubectlError(`invalid literal source ${literal}, expected key=value`);
  add(literal.slice(0, at), literal.slice(at + 1));
}

const readError =
  (path: string) =>
  (problem: string): string =>
    `error reading ${path}: ${problem}`;

/** Adds `path` or `key=path`. A directory adds each of its files. */
export function addFile(shell: Shell, source: string, add: (key: string, text: string) => void): void {
  const parts = source.split('=');
  if (parts.length > 2) throw new KubectlError("key names or file paths cannot contain '='");
  const [first = '', second] = parts;
  if (second !== undefined && first === '') throw new KubectlError(`key name for file path ${second} missing`);
  if (second === '') throw new KubectlError(`file path for key name ${first} missing`);
  const path = second ?? first;
  const directory = fileNamed(shell, path) ? undefined : filesIn(shell, path);
  if (directory && second !== undefined) throw new KubectlError('cannot give a key name for a directory path');
  const keyOf = (name: string): string => name.split('/').at(-1) ?? '';
  if (directory) directory.forEach(({ name, text }) => add(keyOf(name), text));
  else add(second === undefined ? keyOf(path) : first, readFileText(shell, path, readError(path)));
}

const VARIABLE = /^[-._a-zA-Z][-._a-zA-Z0-9]*$/;

/** Validates an environment variable name (validation.IsEnvVarName). */
export function variableProblems(name: string): readonly string[] {
  const rule =
    "a valid environment variable name must consist of alphabetic characters, digits, '_', '-', or '.', and must not start with a digit";
  const problems = VARIABLE.test(name)
    ? []
    : [regexMessage(rule, '[-._a-zA-Z][-._a-zA-Z0-9]*', 'my.env-name', 'MY_ENV.NAME', 'MyEnvName1')];
  return name === '.' || name === '..'
    ? [...problems, `must not be '${name}'`]
    : name.startsWith('..')
      ? [...problems, "must not start with '..'"]
      : problems;
}

/** Reads KEY=value lines. A key without a value would be read from kubectl's environment, which is empty here. */
function addVariables(shell: Shell, path: string, kind: 'ConfigMap' | 'Secret', add: (key: string, text: string) => void): void {
  if (!fileNamed(shell, path) && filesIn(shell, path))
    throw new KubectlError(`env ${kind === 'Secret' ? 'secret' : 'config'} file cannot be a directory`);
  for (const line of readFileText(shell, path, readError(path))
    .replace(/^\uFEFF/, '')
    .split(/\r?\n/)) {
    const text = line.trimStart();
    if (text === '' || text.startsWith('#')) continue;
    const at = text.indexOf('=');
    const key = at < 0 ? text : text.slice(0, at);
    const problems = variableProblems(key);
    if (problems.length > 0) throw new KubectlError(`${JSON.stringify(key)} is not a valid key name: ${problems.join(';')}`);
    add(key, at < 0 ? '' : text.slice(at + 1));
  }
}

/** Substitutions that keep a hash from spelling words (models kubectl's pkg/util/hash). */
const HASH_LETTERS: Readonly<Record<string, string>> = { 0: 'g', 1: 'h', 3: 'k', a: 'm', e: 't' };

/** Appends a content hash to the name if --append-hash is set. */
export function hashedName({ flags }: Shell, name: string, content: object): string {
  return flags.on('append-hash') ? `${name}-${contentHash({ ...content, name })}` : name;
}

export function contentHash(content: object): string {
  return sha256Hex(goJson(sortedKeys(content)))
    .slice(0, 10)
    .replaceAll(/[013ae]/g, (letter) => HASH_LETTERS[letter] ?? letter);
}
