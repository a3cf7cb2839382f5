// Times the rows that a story step adds to etcd. Each comes out of its owner's row, one after another.
import type { Model } from '../model.ts';
import type { Cue, Span } from '../motion/motion.ts';

export const NEW_ROW_MS = 450;
/** A step that adds more objects than this shows them together. */
const NEW_ROWS_MAX = 6;

/** Lists the keys of the pods and other objects that an owner has made between two moments. */
export function newOwnedKeys(before: Model, after: Model): readonly string[] {
  if (after.pods.size > before.pods.size + NEW_ROWS_MAX) return [];

  const objects = [...after.objects].flatMap(([key, { owner }]) => (owner !== '' && !before.objects.has(key) ? key : []));
  const pods = [...after.changed].filter((key) => after.pods.get(key)?.owner && !before.pods.has(key));
  const keys = [...objects, ...pods.map((key) => `pods/${key}`)];
  return keys.length > NEW_ROWS_MAX ? [] : keys;
}

/**
 * Returns the time of the clock in which each new row moves to its place.
 *
 * Example: a cue arrives at 2000 ms and adds a ReplicaSet and two pods. They move from 2000, 2450 and 2900 ms on.
 */
export function newRowSpans(rowKeys: readonly string[], { before, after, arrivalMs, endMs }: Cue): ReadonlyMap<string, Span> {
  const added = newOwnedKeys(before.model, after.model);
  const keys = rowKeys.filter((key) => added.includes(key));
  const rowMs = Math.min(NEW_ROW_MS, (endMs - arrivalMs) / keys.length);
  return new Map(keys.map((key, index) => [key, { startMs: arrivalMs + index * rowMs, endMs: arrivalMs + (index + 1) * rowMs }]));
}
