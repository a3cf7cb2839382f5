// Flags that are declared in a text, and the command lines of programs that declare only some of their flags or none.
import { needsValue, parseGoFlags, type FlagSpec, type FlagSyntax } from './flags.ts';

/**
 * Reads a list such as `a|all n|last= format= v=`. A flag is `short|long` or `long`, and a trailing `=` marks one that takes a value. A name
 * of one letter is also its own shorthand.
 */
export function flagList(list = ''): readonly FlagSpec[] {
  return [...list.matchAll(/(?:(\w)\|)?([\w-]+)(=?)/g)].map(([, short, name = '', equals]) => ({
    name,
    short: name.length === 1 ? name : short,
    bare: equals ? undefined : 'true',
  }));
}

/** A command line whose flags are looked up by the names and letters that were typed. */
export interface LenientLine {
  /** Positional arguments. */
  readonly words: readonly string[];
  has(...names: readonly string[]): boolean;
  /** Returns the last value of the first of these flags that was given. A flag without a value has ''. */
  value(...names: readonly string[]): string | undefined;
  all(name: string): readonly string[];
}

const LENIENT_SYNTAX: FlagSyntax = { long: /^--([\w-]+)(?:=(.*))?$/s, group: /^-\w/ };

/** Accepts any flag. `list` must have those that take a value. */
export function parseLeniently(args: readonly string[], list: string): LenientLine {
  const { flags, words } = parseGoFlags(args, flagList(list).filter(needsValue), LENIENT_SYNTAX);
  const all = (wanted: string): readonly string[] => flags.filter(({ name }) => name === wanted).map(({ value = '' }) => value);
  return {
    words,
    all,
    has: (...names) => flags.some(({ name }) => names.includes(name)),
    value: (...names) => names.map((name) => all(name).at(-1)).find((value) => value !== undefined),
  };
}

export interface ComponentLine {
  /** By name, without dashes. A flag without a value is `true`. */
  readonly flags: ReadonlyMap<string, string>;
  readonly words: readonly string[];
}

const COMPONENT_SYNTAX: FlagSyntax = { long: /^--?([\w-]+)(?:=(.*))?$/s, guessesValues: true };

/** Parses the command line of the kubelet or of a component of the control plane. */
export function parseComponentLine(args: readonly string[]): ComponentLine {
  const { flags, words } = parseGoFlags(args, [], COMPONENT_SYNTAX);
  return { flags: new Map(flags.map(({ name, value = 'true' }) => [name, value])), words };
}
