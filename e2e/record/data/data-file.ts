import type { Difference } from '../recorder.ts';

/** Returns the body of a GET request to the real API server. */
export type ReadPath = (path: string) => Promise<string>;

export type DataDifference = Omit<Difference, 'case'>;

/** A file of the simulator that is made from a real API server. */
export interface DataFile<Data> {
  /** The committed file, from the repository's root. */
  readonly path: string;
  read(get: ReadPath): Promise<Data>;
  format(data: Data): string;
  compare(committed: Data, fresh: Data): readonly DataDifference[];
}

export async function readJson<T>(get: ReadPath, path: string): Promise<T> {
  return JSON.parse(await get(path)) as T;
}

/** Formats a list or an object with one member on each line. `depth` is that of its brackets. */
export function block([open, close]: readonly ['[', ']'] | readonly ['{', '}'], members: readonly string[], depth: number): string {
  const indent = '  '.repeat(depth);
  return `${open}\n${members.map((member) => `${indent}  ${member}`).join(',\n')}\n${indent}${close}`;
}

export const jsonLines = (items: readonly unknown[], depth: number): string =>
  block(
    ['[', ']'],
    items.map((item) => JSON.stringify(item)),
    depth,
  );

export interface Pair<T> {
  readonly key: string;
  readonly committed: T | undefined;
  readonly fresh: T | undefined;
}

/** Pairs the items of two lists by key, so that one added item is one difference. Sorted by key. */
export function pairBy<T>(committed: readonly T[], fresh: readonly T[], keyOf: (item: T) => string): readonly Pair<T>[] {
  const byKey = (items: readonly T[]): ReadonlyMap<string, T> => new Map(items.map((item) => [keyOf(item), item]));
  const [before, after] = [byKey(committed), byKey(fresh)];
  return [...new Set([...before.keys(), ...after.keys()])]
    .sort()
    .map((key) => ({ key, committed: before.get(key), fresh: after.get(key) }));
}

/** Compares two lists as sets, and reports the members that only one has. Lists with the same members differ only if their order does. */
export function listDifferences(
  place: Pick<Difference, 'kind' | 'field' | 'step'>,
  committed: readonly string[] = [],
  fresh: readonly string[] = [],
): readonly DataDifference[] {
  const onlyIn = (list: readonly string[], other: readonly string[]): readonly string[] => list.filter((item) => !other.includes(item));
  const [removed, added] = [onlyIn(committed, fresh), onlyIn(fresh, committed)];
  if (removed.length + added.length > 0)
    return [{ ...place, recorded: removed.length > 0 ? removed : undefined, new: added.length > 0 ? added : undefined }];

  const isSame = JSON.stringify(committed) === JSON.stringify(fresh);
  return isSame ? [] : [{ ...place, field: `${place.field} (order)`, recorded: committed, new: fresh }];
}
