// The values that a command line supplies.
import type { Value, ValueMap } from '#lib/go/template/data.ts';
import { flag } from '#workstation/kubectl/flags.ts';
import type { Flag, Flags } from '#workstation/kubectl/flags.ts';
import type { FileText } from '#workstation/kubectl/messages.ts';
import { cleanPath } from '#lib/shell/paths.ts';
import { readYamlMap } from '../encodings.ts';
import { HelmError, inPath, notSimulated } from '../errors.ts';
import { typedValue, withAssignments } from './assignments.ts';
import { overlay } from './merge.ts';

export const VALUE_FLAGS: readonly Flag[] = [flag('values', 'strings', { short: 'f' }), flag('set', 'array'), flag('set-string', 'array')];

/** One file or flag. It changes the values of the sources before it. */
export interface ValueSource {
  readonly flag: 'values' | 'set' | 'set-string';
  readonly argument: string;
  /** Begins the message of an error in the source. */
  readonly failure: string;
  readonly apply: (values: ValueMap) => ValueMap;
}

/** The documents of a file are merged in order. Throws HelmError. */
export function readValues(text: string, context: string): ValueMap {
  let linesBefore = 0;
  try {
    const maps = text.split(/^---[ \t\r]*$/m).map((document) => {
      const map = readYamlMap(document, `${context}cannot unmarshal yaml document: `);
      linesBefore += document.split('\n').length - 1;
      return map;
    });
    return maps.reduce(overlay);
  } catch (error) {
    if (!(error instanceof HelmError) || !error.problem) throw error;
    throw new HelmError(error.message, { problem: { ...error.problem, line: error.problem.line + linesBefore } });
  }
}

function fileSource(path: string, files: readonly FileText[]): ValueSource {
  if (path.includes('://')) throw notSimulated(`-f ${path}`);
  const file = files.find(({ name }) => name === cleanPath(path));
  if (!file) throw new HelmError(`open ${path}: no such file or directory`);
  return {
    flag: 'values',
    argument: path,
    failure: `failed to parse ${path}`,
    apply: (values) =>
      overlay(
        values,
        inPath(file.name, () => readValues(file.text, '')),
      ),
  };
}

function flagSources(flags: Flags, name: ValueSource['flag'], convert: (text: string) => Value): readonly ValueSource[] {
  return flags
    .all(name)
    .map((argument) => ({
      flag: name,
      argument,
      failure: `failed parsing --${name} data`,
      apply: (values) => withAssignments(values, argument, convert),
    }));
}

/** Files come first, then --set, then --set-string, wherever they are in the line. Throws HelmError. */
export function valueSources(flags: Flags, files: readonly FileText[]): readonly ValueSource[] {
  return [
    ...flags.all('values').map((path) => fileSource(path, files)),
    ...flagSources(flags, 'set', typedValue),
    ...flagSources(flags, 'set-string', (text) => text),
  ];
}

/** Throws HelmError. */
export function userValues(flags: Flags, files: readonly FileText[]): ValueMap {
  return valueSources(flags, files).reduce<ValueMap>((values, { failure, apply }) => {
    try {
      return apply(values);
    } catch (error) {
      throw error instanceof HelmError ? new HelmError(`${failure}: ${error.message}`, { problem: error.problem }) : error;
    }
  }, {});
}
