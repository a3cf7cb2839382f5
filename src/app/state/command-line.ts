// The commands of a lesson: one program with quoted arguments and an optional `< FILE`. Nothing is expanded.
import type { CommandLine, FileText } from '#protocol/index.ts';
import { cleanPath } from '#lib/shell/paths.ts';
import { quote } from '#lib/shell/quote.ts';
import { dockerNeeds } from '#lib/shell/programs/docker-line.ts';

const OTHER_PROGRAMS = ['curl', 'wget', 'docker', 'helm', 'kind', 'minikube', 'ssh', 'sleep', 'date'] as const;

interface SplitCommand {
  readonly program: CommandLine['program'];
  readonly args: readonly string[];
  /** The file that is given as standard input. */
  readonly stdin: string | undefined;
}

export type CommandProblem = 'commandQuote' | 'commandOperator' | 'commandProgram';

/** Captures blanks, single-quoted text, double-quoted text, an escaped character, plain text, or any other character. */
const PART = /([ \t]+|\\\n)|'([^']*)'|"((?:[^"\\]|\\.)*)"|\\(.)|([^\s'"\\|&;<>`]+)|(.)/gs;
const STDIN = Symbol('<');

function wordsOf(command: string): readonly (string | typeof STDIN)[] | CommandProblem {
  const words: (string | typeof STDIN)[] = [];
  let word: string | undefined;
  for (const [, blank, single, double, escaped, plain, other] of `${command.trim()} `.matchAll(PART)) {
    if (other !== undefined && other !== '<') return other === '"' || other === "'" ? 'commandQuote' : 'commandOperator';
    if (blank === undefined && other === undefined) {
      word = (word ?? '') + (single ?? double?.replaceAll(/\\(["\\$`])/g, '$1') ?? escaped ?? plain ?? '');
      continue;
    }
    if (word !== undefined) words.push(word);
    if (other !== undefined) words.push(STDIN);
    word = undefined;
  }
  return word === undefined ? words : 'commandQuote';
}

export function splitCommand(command: string): SplitCommand | CommandProblem {
  const words = wordsOf(command);
  if (typeof words === 'string') return words;
  const last = words.at(-1);
  const stdin = words.at(-2) === STDIN && typeof last === 'string' ? last : undefined;
  const line = stdin === undefined ? words : words.slice(0, -2);
  const [name, ...args] = line.filter((word) => typeof word === 'string');
  if (line.includes(STDIN)) return 'commandOperator';
  const program = OTHER_PROGRAMS.find((each) => each === name);
  return program || name === 'kubectl' ? { program, args, stdin } : 'commandProgram';
}

/** Converts a valid command to a CommandLine. Attaches all of `ownFiles`, and any of `files` that the command names or builds from. */
export function commandLineOf(command: string, files: readonly FileText[] = [], ownFiles: readonly FileText[] = []): CommandLine {
  const split = splitCommand(command);
  if (typeof split === 'string') throw new Error(`invalid command: ${command}`);
  const { program, args, stdin } = split;
  const others = files.filter(({ name }) => !ownFiles.some((own) => own.name === name));
  const readsAll = program === 'docker' && dockerNeeds(args).readsFiles;
  const isNamed = (name: string): boolean => args.some((arg) => arg === name || arg.endsWith(`=${name}`));
  const isInChart = (name: string): boolean => args.some((arg) => arg === '.' || name.startsWith(`${cleanPath(arg)}/`));
  const named = others.filter(
    ({ name }) => readsAll || (program === 'helm' ? isNamed(name) || isInChart(name) : !program && isNamed(name)),
  );
  const piped = [...ownFiles, ...others].filter(({ name }) => name === stdin).map(({ text }) => ({ name: '-', text }));
  return { args, files: [...piped, ...named, ...ownFiles.filter(({ name }) => name !== stdin)], ...(program && { program }) };
}

/** Writes a command line so that `splitCommand` reads it back. */
export const formatCommand = ({ program, args }: CommandLine): string => [program ?? 'kubectl', ...args].map(quote).join(' ');
