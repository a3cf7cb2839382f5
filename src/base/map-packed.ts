/**
 * Replaces `list.map(change)` for long-lived arrays on hot paths. Optimised `map` returns holey arrays and interpreted `map` packed ones;
 * code that sees both kinds is deoptimised.
 */
export function mapPacked<T, U>(list: readonly T[], change: (item: T, index: number) => U): U[] {
  const made: U[] = [];
  for (let i = 0; i < list.length; i++) made.push(change(list[i] as T, i));
  // Drop the spare capacity that push() allocated.
  return made.slice();
}
