// Parses long and short command-line flags as the real kubectl does (models spf13/pflag).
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

/** Parses a command line. `command` is the name used in errors: `rollout status`. */
export function parseFlags(args: readonly string[], known: readonly Flag[], command: string): ParsedLine {
  const words: string[] = [];
  let written = '';
  const given = new Map<string, readonly string[]>();
  // For diff, exit code 1 means that there is a difference, so usage errors use 2.
  const flagError = (message: string): KubectlError =>
    command === 'diff'
      ? usageError(command, message).copyWith({ exitCode: 2 })
      : new KubectlError(`${message}\nSee 'kubectl ${command}${command === '' ? '' : ' '}--help' for usage.`);
  const add = (found: Flag, value: string, shown: string): void => {
    const problem = problemOf(found, value);
    if (problem !== undefined) throw flagError(`invalid argument ${JSON.stringify(value)} for ${JSON.stringify(shown)} flag: ${problem}`);
    written += ` --${found.name}=${value}`;
    given.set(found.name, [
      ...(given.get(found.name) ?? []),
      ...(found.type !== 'strings' ? [value] : value === '' ? [] : value.split(',')),
    ]);
  };
  for (let i = 0; i < args.length; i++) {
    const arg = args[i] ?? '';
    if (arg === '--') return lineOf([...words, ...args.slice(i + 1)], words.length);
    if (!arg.startsWith('-') || arg === '-') words.push(arg);
    else if (arg.startsWith('--')) i += readLong(arg, args[i + 1]);
    else i += readShort(arg, args[i + 1]);
  }
  return lineOf(words, -1);

  function lineOf(all: readonly string[], dash: number): ParsedLine {
    return { words: all, flags: new Flags(known, given), dash, written: ['kubectl', command, ...all].join(' ') + written };
  }

  /** Parses a long flag. Returns the number of extra arguments consumed. */
  function readLong(arg: string, next: string | undefined): number {
    const equals = arg.indexOf('=');
    const name = equals < 0 ? arg.slice(2) : arg.slice(2, equals);
    const found = known.find((each) => each.name === name);
    if (!found) throw flagError(`unknown flag: --${name}`);
    const value = equals < 0 ? bareValue(found) : arg.slice(equals + 1);
    if (value === undefined && next === undefined) throw flagError(`flag needs an argument: --${name}`);
    add(found, value ?? next ?? '', displayName(found));
    return Number(value === undefined);
  }

  /** Parses short flags: `-A`, `-n web`, `-nweb`, `-n=web` or `-Aw`. */
  function readShort(arg: string, next: string | undefined): number {
    for (let rest = arg.slice(1); rest !== '';) {
      const letter = rest.charAt(0);
      const found = known.find((each) => each.short === letter);
      if (!found) throw flagError(`unknown shorthand flag: '${letter}' in ${arg}`);
      rest = rest.slice(1);
      const joined =
        rest.length > 1 && rest.startsWith('=') ? rest.slice(1) : bareValue(found) === undefined && rest !== '' ? rest : undefined;
      const value = joined ?? bareValue(found);
      if (value === undefined && next === undefined) throw flagError(`flag needs an argument: '${letter}' in ${arg}`);
      add(found, value ?? next ?? '', displayName(found));
      if (value === undefined) return 1;
      if (joined !== undefined) return 0;
    }
    return 0;
  }
}

const bareValue = ({ type, bare }: Flag): string | undefined => (type === 'bool' ? 'true' : bare);
const displayName = ({ name, short }: Flag): string => (short === undefined ? `--${name}` : `-${short}, --${name}`);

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
