// The flags of a command, and how a command line gives them values.
import { parseGoDuration } from '../go/duration.ts';
import { KubectlError, usageError } from './errors.ts';

export type FlagType =
  | 'bool'
  | 'string'
  | 'int'
  | 'int32'
  | 'duration'
  /** Multiple values, comma-separated or from repeating the flag. */
  | 'strings'
  /** Multiple values from repeating the flag; commas are part of a value. */
  | 'array';

export interface Flag {
  readonly name: string;
  readonly short?: string;
  readonly type: FlagType;
  readonly initial?: string;
  /** The value used when the flag is given as a bare `--name`. If unset, the flag requires a value. */
  readonly bare?: string;
  /** The command fails without this flag. */
  readonly required?: boolean;
  /** The deprecation hint, printed when the flag is used. */
  readonly deprecated?: string;
  /** Available on all commands. */
  readonly isGlobal?: boolean;
}

export const flag = (name: string, type: FlagType = 'string', rest: Omit<Flag, 'name' | 'type'> = {}): Flag => ({ name, type, ...rest });
export const bool = (name: string, short?: string): Flag => ({ name, type: 'bool', ...(short !== undefined && { short }) });

/** The parsed flags of a command line. */
export class Flags {
  private readonly known: ReadonlyMap<string, Flag>;
  private readonly given: ReadonlyMap<string, readonly string[]>;

  constructor(known: readonly Flag[], given: ReadonlyMap<string, readonly string[]>) {
    this.known = new Map(known.map((each) => [each.name, each]));
    this.given = given;
  }

  /** Whether the flag was given explicitly. */
  has(name: string): boolean {
    return this.given.has(name);
  }

  /** The flag's last value or its default; '' if the command has no such flag. */
  text(name: string): string {
    return this.given.get(name)?.at(-1) ?? this.known.get(name)?.initial ?? '';
  }

  /** The value of a global flag; '' if one of the command's own flags shadows it. */
  global(name: string): string {
    return this.known.get(name)?.isGlobal ? this.text(name) : '';
  }

  /** cobra's error for missing required flags. */
  requiredFlagsError(): KubectlError | undefined {
    const names = [...this.known.values()]
      .filter((each) => each.required && !this.has(each.name))
      .map(({ name }) => JSON.stringify(name))
      .sort();
    return names.length === 0 ? undefined : new KubectlError(`required flag(s) ${names.join(', ')} not set`);
  }

  /** Warnings for the deprecated flags that were given. */
  get deprecations(): readonly string[] {
    return [...this.given.keys()].flatMap((name) => {
      const deprecated = this.known.get(name)?.deprecated;
      return deprecated === undefined ? [] : [`Flag --${name} has been deprecated, ${deprecated}`];
    });
  }

  /** Whether the flag has this shorthand. */
  hasShorthand(name: string, short: string): boolean {
    return this.known.get(name)?.short === short;
  }

  on(name: string): boolean {
    return TRUE.has(this.text(name));
  }

  number(name: string): number {
    return Number(this.text(name));
  }

  /** Returns a duration flag in microseconds, or 0 if it is unset. */
  durationUs(name: string): number {
    const duration = parseGoDuration(this.text(name));
    return duration.ok ? duration.us : 0;
  }

  all(name: string): readonly string[] {
    return this.given.get(name) ?? [];
  }
}

export interface ParsedLine {
  readonly words: readonly string[];
  readonly flags: Flags;
  /** The number of positional arguments before `--`, or -1 if there is no `--`. */ readonly dash: number;
  /** The whole command line as text, with the flags and their values last. */ readonly written: string;
}

const TRUE = new Set(['1', 't', 'T', 'true', 'TRUE', 'True']);
const BOOLEANS = new Set([...TRUE, '0', 'f', 'F', 'false', 'FALSE', 'False']);
const INT32_MAX = 2 ** 31 - 1;

/** Go's error message for a value that is invalid for the flag's type. */
function problemOf({ type }: Flag, value: string): string | undefined {
  if (type === 'bool' && !BOOLEANS.has(value)) return `strconv.ParseBool: parsing ${JSON.stringify(value)}: invalid syntax`;
  if ((type === 'int' || type === 'int32') && !/^[+-]?\d+$/.test(value))
    return `strconv.ParseInt: parsing ${JSON.stringify(value)}: invalid syntax`;
  if (type === 'int32' && Math.abs(Number(value)) > INT32_MAX)
    return `strconv.ParseInt: parsing ${JSON.stringify(value)}: value out of range`;
  if (type !== 'duration') return undefined;
  const duration = parseGoDuration(value);
  return duration.ok ? undefined : duration.message;
}

/** A flag as an argument names it. */
interface Mention {
  /** Undefined if the command has no such flag. */
  readonly flag: Flag | undefined;
  readonly spelling: string;
  /** The value that the same argument gives. */
  readonly attached: string | undefined;
}

const bareValue = (named: Flag | undefined): string | undefined => (named?.type === 'bool' ? 'true' : named?.bare);

/**
 * A long argument mentions one flag. A short one mentions a flag per letter, up to the letter whose value is the rest.
 *
 * Example: `-Aowide` mentions `-A`, which needs no value, and `-o` with the value `wide`.
 */
function mentionsIn(arg: string, known: readonly Flag[]): readonly Mention[] {
  const [, long, value] = /^--([^=]*)(?:=(.*))?$/s.exec(arg) ?? [];
  if (long !== undefined) return [{ flag: known.find(({ name }) => name === long), spelling: `--${long}`, attached: value }];
  const letters = Array.from(arg.slice(1).matchAll(/./gs), ({ 0: letter, index }): Mention => {
    const named = known.find(({ short }) => short === letter);
    const rest = arg.slice(index + 2);
    const directValue = rest !== '' && bareValue(named) === undefined ? rest : undefined;
    const attached = /^=./s.test(rest) ? rest.slice(1) : directValue;
    return { flag: named, spelling: `'${letter}' in ${arg}`, attached };
  });
  return letters.slice(0, letters.findIndex(({ attached }) => attached !== undefined) + 1 || undefined);
}

/** Gives a mention its value, if need be by taking it from `remaining`. A string is the fault. */
function bind({ flag: named, spelling, attached }: Mention, remaining: string[]): readonly [Flag, string] | string {
  if (!named) return `unknown ${spelling.startsWith('--') ? '' : 'shorthand '}flag: ${spelling}`;
  const value = attached ?? bareValue(named) ?? remaining.shift();
  if (value === undefined) return `flag needs an argument: ${spelling}`;
  const problem = problemOf(named, value);
  const names = `${named.short ? `-${named.short}, ` : ''}--${named.name}`;
  return problem === undefined ? [named, value] : `invalid argument ${JSON.stringify(value)} for "${names}" flag: ${problem}`;
}

function flagError(command: string, fault: string): KubectlError {
  // The exit code 1 of diff means that there are differences.
  if (command === 'diff') return usageError(command, fault).copyWith({ exitCode: 2 });
  return new KubectlError(`${fault}\nSee '${`kubectl ${command}`.trim()} --help' for usage.`);
}

/** Splits the arguments after a command's name into words and flags. Throws KubectlError for the leftmost fault. */
export function parseFlags(args: readonly string[], known: readonly Flag[], command: string): ParsedLine {
  const remaining = [...args];
  const words: string[] = [];
  const given = new Map<string, readonly string[]>();
  let settings = '';
  while (remaining.length > 0 && remaining[0] !== '--') {
    const arg = remaining.shift() ?? '';
    const mentions = arg.startsWith('-') ? mentionsIn(arg, known) : [];
    if (mentions.length === 0) words.push(arg);
    for (const mention of mentions) {
      const bound = bind(mention, remaining);
      if (typeof bound === 'string') throw flagError(command, bound);
      const [{ name, type }, value] = bound;
      given.set(name, [...(given.get(name) ?? []), ...(type !== 'strings' ? [value] : value === '' ? [] : value.split(','))]);
      settings += ` --${name}=${value}`;
    }
  }
  const dash = remaining.length > 0 ? words.length : -1;
  words.push(...remaining.slice(1));
  return { words, flags: new Flags(known, given), dash, written: ['kubectl', command, ...words].join(' ') + settings };
}
