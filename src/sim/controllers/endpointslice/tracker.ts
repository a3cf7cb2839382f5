// Tracks the slice generations that the controller has written, to detect a stale cache (models EndpointSliceTracker).
import type { EndpointSlice } from '../../api/generated/types.ts';

/** Slice uid → generation written, or DELETED. Immutable per service. */
export type SliceGenerations = ReadonlyMap<string, number>;

export const DELETED = -1;

/** Whether the cache is stale: a slice is older than the one written, should be deleted, or has not appeared yet. */
export function isStale(tracked: SliceGenerations | undefined, slices: readonly EndpointSlice[]): boolean {
  if (!tracked) return false;
  const seen = new Set<string>();
  for (const {
    metadata: { uid = '', generation = 0 },
  } of slices) {
    seen.add(uid);
    const written = tracked.get(uid);
    if (written !== undefined && (written === DELETED || written > generation)) return true;
  }
  for (const [uid, written] of tracked) if (written !== DELETED && !seen.has(uid)) return true;
  return false;
}

/** Whether a slice was created or changed by another client. */
export function isChangedExternally(
  tracked: SliceGenerations | undefined,
  { metadata: { uid = '', generation = 0 } }: EndpointSlice,
): boolean {
  const written = tracked?.get(uid);
  return written === undefined || generation > written;
}

/** Stops tracking a deleted slice. Returns true if another client deleted it. */
export function forgetSlice(tracked: Map<string, SliceGenerations>, service: string, { metadata: { uid = '' } }: EndpointSlice): boolean {
  const ofService = tracked.get(service);
  const written = ofService?.get(uid);
  if (!ofService || written === undefined) return false;
  const rest = new Map(ofService);
  rest.delete(uid);
  tracked.set(service, rest);
  return written !== DELETED;
}
