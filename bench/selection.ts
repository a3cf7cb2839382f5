// Chooses the benchmarks that `--only` asks for.
import { FORMER_NAMES } from './former-names.ts';
import type { FormerName } from './former-names.ts';
import type { Benchmark } from './lib.ts';

export interface Selection {
  readonly wanted: readonly Benchmark[];
  /** Lines for the user. If nothing is wanted, they say why. */
  readonly notes: readonly string[];
}

function noteOn({ name, now, isRenamed, nearest }: FormerName): string {
  if (isRenamed) return `"${name}" is now called "${now}".`;
  if (now) return `"${name}" is now part of "${now}".`;
  return `"${name}" has been removed. ${nearest ? `The nearest benchmark is "${nearest}".` : 'Nothing replaces it.'}`;
}

function compile(pattern: string): RegExp | undefined {
  try {
    return new RegExp(pattern, 'i');
  } catch {
    return undefined;
  }
}

/** Names of earlier releases select their successors, unless the pattern also matches a present name. */
export function select(benchmarks: readonly Benchmark[], only: string): Selection {
  if (only === '') return { wanted: benchmarks.filter(({ isOptional }) => !isOptional), notes: [] };
  const pattern = compile(only);
  if (!pattern) return { wanted: [], notes: [`--only takes a regular expression, and "${only}" is not one.`] };

  const matching = FORMER_NAMES.filter(({ name }) => pattern.test(name));
  const newNames = matching.filter(({ isRenamed }) => isRenamed).map(({ now }) => now);
  const present = benchmarks.filter(({ name }) => pattern.test(name) || newNames.includes(name));
  // A pattern that matches both names of a benchmark needs no note.
  const former = matching.filter(({ now = '', isRenamed }) => !(isRenamed && pattern.test(now)));
  if (present.length === 0 && former.length === 0)
    return { wanted: [], notes: [`No benchmark matches "${only}". There are:`, ...benchmarks.map(({ name }) => `  ${name}`)] };
  const successors = benchmarks.filter(({ name }) => former.some(({ now }) => now === name));
  return { wanted: present.length > 0 ? present : successors, notes: former.map(noteOn) };
}
