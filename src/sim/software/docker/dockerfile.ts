// Parses a Dockerfile into instructions, and their arguments into words.
import { DockerError } from '../../node/runtime/docker-state.ts';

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

interface HereDocument {
  /** As the instruction writes it, such as `<<-"EOF"`. */
  readonly marker: string;
  readonly name: string;
  readonly text: string;
  /** Variables in it are not substituted. */
  readonly isQuoted: boolean;
}

export interface Instruction {
  readonly keyword: (typeof KEYWORDS)[number];
  /** Leading flags, such as `--from=builder`. */
  readonly flags: ReadonlyMap<string, string>;
  /** The values of every `--mount`, and of every `--exclude`. */
  readonly mounts: readonly string[];
  readonly excludes: readonly string[];
  readonly documents: readonly HereDocument[];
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
  const lines = text.replace(/^\uFEFF/, '').split(/\r?\n/);
  let [source, line] = ['', 0];
  for (let index = 0; index <= lines.length; index++) {
    const each = lines[index];
    if (each !== undefined && /^\s*(?:#|$)/.test(each)) continue;
    if (source === '') line = index + 1;
    const part = (each ?? '').trimEnd();
    source += part.replace(/\\$/, '');
    if (part.endsWith('\\') || source.trim() === '') continue;
    const instruction = parseInstruction(source.trim(), line);
    const documents = readDocuments(instruction, lines.slice(index + 1));
    instructions.push({ ...instruction, documents });
    for (const document of documents) index += document.text.split('\n').length;
    source = '';
  }
  if (instructions.length === 0) throw new DockerError('ERROR: failed to build: the Dockerfile cannot be empty');
  return instructions;
}

export const parseError = (place: Pick<Instruction, 'source' | 'line'>, message: string): DockerError =>
  buildError(place, `dockerfile parse error on line ${place.line}: ${message}`);

/** Reads an instruction's here-documents from the lines after it. */
function readDocuments(instruction: Instruction, lines: readonly string[]): readonly HereDocument[] {
  const { keyword, text } = instruction;
  if (!/^(?:RUN|COPY|ADD)$/.test(keyword) || !/(?:^|\s)<<-?['"]?[A-Za-z]/.test(text)) return [];
  let start = 0;
  return [...text.matchAll(/(?<=^|\s)<<(-?)(['"]?)([A-Za-z][\w.-]*)\2/g)].map(([marker, dash, quote, name = '']) => {
    const rest = lines.slice(start).map((each) => (dash ? each.replace(/^\t+/, '') : each));
    const end = rest.indexOf(name);
    if (end < 0) throw parseError(instruction, 'unterminated heredoc');
    start += end + 1;
    const body = rest.slice(0, end).map((each) => `${each}\n`);
    return { marker, name, text: body.join(''), isQuoted: quote !== '' };
  });
}

export function parseInstruction(source: string, line: number): Instruction {
  const [, word = '', options = '', text = ''] = /^(\S+)((?:\s+--[\w-]+(?:=\S*)?(?=\s))*)\s*(.*)$/s.exec(source) ?? [];
  const keyword = KEYWORDS.find((each) => each === word.toUpperCase());
  if (!keyword) throw parseError({ source, line }, `unknown instruction: ${word}`);
  if (text === '') throw parseError({ source, line }, `${keyword} requires at least one argument`);
  const flags = [...options.matchAll(/--([\w-]+)=?(\S*)/g)].map(([, name = '', value = '']) => [name, value] as const);
  const [mounts = [], excludes = []] = ['mount', 'exclude'].map((wanted) =>
    flags.flatMap(([name, value]) => (name === wanted ? [value] : [])),
  );
  return { keyword, flags: new Map(flags), mounts, excludes, documents: [], text, source: `${keyword}${source.slice(word.length)}`, line };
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
export const commandOf = (text: string, shell: readonly string[] = ['/bin/sh', '-c']): readonly string[] =>
  jsonWords(text) ?? [...shell, text];

const VARIABLE = /\\(.)|\$(\w+)|\$\{(\w+)(?::?([-+])([^}]*))?\}/g;

export function expand(text: string, variables: ReadonlyMap<string, string>): string {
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
