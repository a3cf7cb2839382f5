// The indexes of an Indexed Job. A set of them is stored as ranges, because there may be 100,000.
import type { Job, Pod } from '../../api/generated/types.ts';

export const COMPLETION_INDEX = 'batch.kubernetes.io/job-completion-index';

/** From the first index up to, but not including, the second. */
type IndexRange = readonly [number, number];
/** Ascending ranges with gaps between them. */
export type IndexSet = readonly IndexRange[];

export const isIndexed = ({ spec }: Job): boolean => spec?.completionMode === 'Indexed';

/** Returns −1 if the pod has no index. */
export function indexOf({ metadata }: Pod): number {
  const text = metadata.annotations?.[COMPLETION_INDEX] ?? '';
  return /^\+?\d+$/.test(text) ? Number(text) : -1;
}

/** Merges ranges that overlap or touch: [0, 2), [2, 3) and [5, 6) become [0, 3) and [5, 6), which the status shows as `0-2,5`. */
export function union(...lists: readonly (readonly IndexRange[])[]): IndexSet {
  const set: [number, number][] = [];
  for (const [from, to] of lists.flat().sort((a, b) => a[0] - b[0])) {
    const last = set.at(-1);
    if (last && from <= last[1]) last[1] = Math.max(last[1], to);
    else if (from < to) set.push([from, to]);
  }
  return set;
}

export const indexesOf = (pods: readonly Pod[]): IndexSet => union(pods.map(indexOf).map((index) => [index, index + 1]));
export const sizeOf = (set: IndexSet): number => set.reduce((size, [from, to]) => size + to - from, 0);
export const has = (set: IndexSet, index: number): boolean => set.some(([from, to]) => from <= index && index < to);

/** Reads a text such as `0,2-4`, without its malformed parts and the indexes from `completions` on. */
export function parseIndexes(text: string | undefined, completions: number): IndexSet {
  const parts = (text ?? '').split(',').map((part) => /^\+?(\d+)(?:-\+?(\d+))?$/.exec(part));
  return union(
    parts.filter((part) => part !== null).map(([, first, last = first]) => [Number(first), Math.min(Number(last) + 1, completions)]),
  );
}

export function formatIndexes(set: IndexSet): string {
  const formatRange = ([from, to]: IndexRange): string => {
    const length = to - from;
    if (length === 1) return `${from}`;
    return length === 2 ? `${from},${to - 1}` : `${from}-${to - 1}`;
  };
  return set.map(formatRange).join(',');
}

/** Returns up to `count` of the lowest indexes below `completions` that are not taken. */
export function firstFreeIndexes(taken: IndexSet, count: number, completions: number): readonly number[] {
  const free: number[] = [];
  let next = 0;
  for (const [from, to] of union(taken, [[completions, Infinity]])) {
    while (next < from && free.length < count) free.push(next++);
    next = to;
  }
  return free;
}
