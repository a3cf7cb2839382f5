// Parses a Dockerfile into instructions, and their arguments into words.
import { DockerError } from './state.ts';

const KEYWORDS = [
  'FROM',
  'RUN',
  'COPY',
  'ADD',
  'ENV',
  'ARG',
  'WORKDIR',
  'USER',
  'EXPOSE',
  'LABEL',
  'CMD',
  'ENTRYPOINT',
  'VOLUME',
  'HEALTHCHECK',
  'STOPSIGNAL',
  'SHELL',
  'ONBUILD',
  'MAINTAINER',
] as const;

export interface Instruction {
  readonly keyword: (typeof KEYWORDS)[number];
  /** Leading flags, such as `--from=builder`. */
  readonly flags: ReadonlyMap<string, string>;
  /** The text after the flags. */
  readonly text: string;
  /** The whole instruction on one line, and the number of the line on which it begins. */
  readonly source: string;
  readonly line: number;
}

/** An error that points at a line of the Dockerfile. */
export function buildError({ source, line }: Pick<Instruction, 'source' | 'line'>, message: string): DockerError {
  const rule = '-'.repeat(20);
  return new DockerError(
    `Dockerfile:${line}\n${rule}\n${String(line).padStart(4)} | >>> ${source}\n${rule}\nERROR: failed to build: ${message}`,
  );
}

export function parseDockerfile(text: string): readonly Instruction[] {
  const instructions: Instruction[] = [];
  let [source, line] = ['', 0];
  for (const [index, each] of [...text.replace(/^\uFEFF/, '').split(/\r?\n/), undefined].entries()) {
    if (each !== undefined && /^\s*(?:#|$)/.test(each)) continue;
    if (source === '') line = index + 1;
    const part = (each ?? '').trimEnd();
    source += part.replace(/\\$/, '');
    if (part.endsWith('\\') || source.trim() === '') continue;
    instructions.push(parseInstruction(source.trim(), line));
    source = '';
  }
  if (instructions.length === 0) throw new DockerError('ERROR: failed to build: the Dockerfile cannot be empty');
  return instructions;
}

function parseInstruction(source: string, line: number): Instruction {
  const [, word = '', options = '', text = ''] = /^(\S+)((?:\s+--[\w-]+(?:=\S*)?(?=\s))*)\s*(.*)$/s.exec(source) ?? [];
  const fail = (message: string): DockerError => buildError({ source, line }, `dockerfile parse error on line ${line}: ${message}`);
  const keyword = KEYWORDS.find((each) => each === word.toUpperCase());
  if (!keyword) throw fail(`unknown instruction: ${word}`);
  if (text === '') throw fail(`${keyword} requires at least one argument`);
  if (/^(?:RUN|COPY|ADD)$/.test(keyword) && /(?:^|\s)<<-?['"]?[A-Za-z]/.test(text))
    throw fail('Wheelhouse does not simulate here-documents in a Dockerfile. Put the text in a file and COPY it');
  const flags = new Map([...options.matchAll(/--([\w-]+)=?(\S*)/g)].map(([, name = '', value = '']) => [name, value]));
  return { keyword, flags, text, source: `${keyword}${source.slice(word.length)}`, line };
}

/** Reads the JSON form of an instruction's arguments. Returns undefined for the shell form. */
export function jsonWords(text: string): readonly string[] | undefined {
  if (!text.startsWith('[')) return undefined;
  try {
    const words: unknown = JSON.parse(text);
    return Array.isArray(words) && words.every((word): word is string => typeof word === 'string') ? words : undefined;
  } catch {
    return undefined;
  }
}

/** The command of RUN, CMD or ENTRYPOINT. */
export const commandOf = (text: string): readonly string[] => jsonWords(text) ?? ['/bin/sh', '-c', text];

const VARIABLE = /\\(.)|\$(\w+)|\$\{(\w+)(?::?([-+])([^}]*))?\}/g;

function expand(text: string, variables: ReadonlyMap<string, string>): string {
  return text.replaceAll(VARIABLE, (_, escaped?: string, plain?: string, braced?: string, operator?: string, other?: string) => {
    if (escaped !== undefined) return escaped;
    const value = variables.get(plain ?? braced ?? '') ?? '';
    if (operator === '+') return value === '' ? '' : (other ?? '');
    return value === '' ? (other ?? '') : value;
  });
}

/** Splits at unquoted blanks, removes quotes, and substitutes `$NAME`, `${NAME}`, `${NAME:-default}` and `${NAME:+other}`. */
export function expandWords(text: string, variables: ReadonlyMap<string, string>): readonly string[] {
  const words = text.match(/(?:'[^']*'|"(?:[^"\\]|\\.)*"|\\.|[^\s\\])+/g) ?? [];
  return words.map((word) =>
    word.replaceAll(/'([^']*)'|"((?:[^"\\]|\\.)*)"|(?:\\.|[^'"\\])+/g, (part, single?: string, double?: string) =>
      single === undefined ? expand(double ?? part, variables) : single,
    ),
  );
}
