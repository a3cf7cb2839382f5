// Shortens the names of nodes, which often differ in only a few letters.
import { memoize } from '#lib/base/memoize.ts';

/** Splits a name after each separator: `ip-10.ec2` gives `ip-`, `10.` and `ec2`. */
const wordsOf = (name: string): readonly string[] => name.split(/(?<=[-.])/);

/** Replaces each run of the letters that are not kept with an ellipsis. */
function elided(name: string, kept: ReadonlySet<number>): string {
  const letters = name.split('').map((letter, i) => (kept.has(i) ? letter : '…'));
  return letters.join('').replaceAll(/…+/g, '…');
}

function firstDifference(a: string, b: string): number {
  let i = 0;
  while (i < a.length && a[i] === b[i]) i++;
  return i;
}

/** Returns the positions of the word around a position, without its separator. */
function wordAround(name: string, position: number): readonly number[] {
  let start = 0;
  for (const word of wordsOf(name)) {
    if (position < start + word.length) return Array.from(word.replace(/[-.]$/, ''), (_, i) => start + i);
    start += word.length;
  }
  return [];
}

/** Keeps the letters at `forks`, where other names branch off. Their words follow, then the rest of the host name from its end. */
function shortened(name: string, forks: readonly number[], maxLetters: number): string {
  const hostEnd = name.includes('.') ? name.indexOf('.') : name.length;
  const host = Array.from({ length: hostEnd }, (_, i) => hostEnd - 1 - i);
  // The ellipsis of a name that ends at a separator already sets it apart.
  const letters = forks.map((fork) => (fork >= name.length || name[fork] === '.' ? fork - 1 : fork));

  let kept = new Set<number>();
  const keep = (positions: readonly number[]): boolean => {
    const more = new Set([...kept, ...positions]);
    const fits = elided(name, more).length <= maxLetters;
    if (fits) kept = more;
    return fits;
  };
  for (const letter of letters) keep([letter]);
  for (const letter of letters) keep(wordAround(name, letter));
  if (!keep(host)) host.every((position) => keep([position]));
  return elided(name, kept);
}

/**
 * Maps each name to a form of at most `maxLetters` letters that keeps the part in which it differs from the others. Names that cannot be
 * told apart in so few letters stay whole.
 *
 * Example: in 10 letters, `ip-10-0-1-23.ec2.internal` and `ip-10-0-2-57.ec2.internal` become `…0-0-1-23…` and `…0-0-2-57…`.
 */
export function distinctNames(names: readonly string[], maxLetters: number): ReadonlyMap<string, string> {
  const sorted = [...new Set(names)].sort();
  // In sorted order, two names first differ at the least of the first differences of the neighbours between them.
  const gaps = sorted.slice(1).map((name, i) => firstDifference(name, sorted[i] ?? ''));
  const minima = (values: readonly number[]): readonly number[] => {
    const found: number[] = [];
    for (const value of values) if (value < (found.at(-1) ?? Infinity)) found.push(value);
    return found;
  };

  const forms = sorted.map((name, i) => {
    if (name.length <= maxLetters) return name;
    const forks = [...minima(gaps.slice(0, i).reverse()), ...minima(gaps.slice(i))].sort((a, b) => b - a);
    return shortened(name, forks, maxLetters);
  });

  const uses = new Map<string, number>();
  for (const form of forms) uses.set(form, (uses.get(form) ?? 0) + 1);
  return new Map(sorted.map((name, i) => [name, uses.get(forms[i] ?? '') === 1 ? (forms[i] ?? name) : name]));
}

const FORM_LETTERS = [32, 28, 24, 20, 18, 16, 14, 12, 10, 9, 8, 7, 6, 5, 4, 3];

/** The key has each name on a line. */
const formsByNames = memoize((key: string) => FORM_LETTERS.map((letters) => distinctNames(key.split('\n'), letters)), 4);

/** Lists the ways to write a node's name that tell it from the others, from the whole name to the shortest. */
export function distinctForms(name: string, all: readonly string[]): readonly string[] {
  return [...new Set([name, ...formsByNames(all.join('\n')).map((forms) => forms.get(name) ?? name)])];
}
