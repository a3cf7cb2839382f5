import { diffArrays } from 'diff';
import { isObject } from '#lib/base/is-object.ts';

export interface FieldDifference {
  readonly field: string;
  readonly recorded: unknown;
  readonly new: unknown;
}

type Pair = readonly [recorded: unknown, fresh: unknown];

function identityOf(item: unknown): unknown {
  if (!isObject(item)) return JSON.stringify(item);
  const { metadata, name, type } = item;
  // The volume of a pod's token has a random suffix.
  if (typeof name === 'string' && name.startsWith('kube-api-access-')) return 'kube-api-access';
  return (isObject(metadata) ? metadata['name'] : name) ?? type ?? JSON.stringify(item);
}

/**
 * Pairs the items of two lists, so that one added item does not make all later ones differ. Items are recognized by their name or type,
 * and the others are paired in order. `[a, b, c]` and `[a, c]` give `[a, a]`, `[b, undefined]` and `[c, c]`.
 */
export function pairItems(recorded: readonly unknown[], fresh: readonly unknown[]): readonly Pair[] {
  const [before, after] = [[...recorded], [...fresh]];
  const pairs: Pair[] = [];
  const take = (beforeCount: number, afterCount: number): void => {
    const [left, right] = [before.splice(0, beforeCount), after.splice(0, afterCount)];
    for (let i = 0; i < Math.max(beforeCount, afterCount); i++) pairs.push([left[i], right[i]]);
  };

  let [removed, added] = [0, 0];
  for (const change of diffArrays(recorded.map(identityOf), fresh.map(identityOf))) {
    if (change.removed) removed += change.count;
    else if (change.added) added += change.count;
    else {
      take(removed, added);
      take(change.count, change.count);
      [removed, added] = [0, 0];
    }
  }
  take(removed, added);
  return pairs;
}

/**
 * Lists the fields in which two JSON values differ. Paths have no list indexes, so that the report can group them.
 *
 * `{ ports: [{ port: 80 }] }` and `{ ports: [{ port: 81 }] }` differ in `ports[].port`, with the values 80 and 81.
 */
export function differingFields(recorded: unknown, fresh: unknown, field = ''): readonly FieldDifference[] {
  if (Array.isArray(recorded) && Array.isArray(fresh)) {
    return pairItems(recorded, fresh).flatMap(([before, after]) => differingFields(before, after, `${field}[]`));
  }

  if (isObject(recorded) && isObject(fresh)) {
    const keys = [...new Set([...Object.keys(recorded), ...Object.keys(fresh)])].sort();
    return keys.flatMap((key) => differingFields(recorded[key], fresh[key], field === '' ? key : `${field}.${key}`));
  }

  return recorded === fresh ? [] : [{ field, recorded, new: fresh }];
}
