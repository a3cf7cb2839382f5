// Plans the edits of ReplicaSets that are no part of a rollout: following a new replica count, and trimming the history.
import type { Deployment, ReplicaSet } from '../../api/generated/types.ts';
import { recordedBounds } from './annotations.ts';
import { boundsOf } from './bounds.ts';
import type { Bounds } from './bounds.ts';
import type { Edit, Resize } from './edits.ts';
import { inHistoryOrder, oldestFirst } from './history.ts';
import type { RevisionSets } from './history.ts';
import { allOf } from './sync-state.ts';
import { isRunning, sizeOf, totalsOf } from './totals.ts';

interface Census extends RevisionSets, Bounds {
  readonly deployment: Deployment;
  /** The ReplicaSets whose size is not 0. */
  readonly running: readonly ReplicaSet[];
}

type Target = readonly [replicaSet: ReplicaSet, size: number];

/** Sizes of 8 and 5, given out when 13 replicas were allowed, become 11 and 7 when 18 are. */
function shares({ deployment, desired, maxPods, running }: Census): readonly Target[] {
  const allowed = desired === 0 ? 0 : maxPods;
  const change = allowed - totalsOf(running).size;
  // The largest goes first. Among equals, the newest is the first to grow and the oldest the first to shrink.
  const inTurn = change === 0 ? running : running.toSorted((a, b) => sizeOf(b) - sizeOf(a) || Math.sign(change) * oldestFirst(b, a));
  const fairChange = (replicaSet: ReplicaSet): number => {
    const size = sizeOf(replicaSet);
    const allowedBefore = recordedBounds(replicaSet).maxPods || deployment.status?.replicas;
    return (allowed === 0 ? 0 : allowedBefore ? Math.round(Math.imul(size, allowed) / allowedBefore) : size) - size;
  };
  const capped = change > 0 ? Math.min : Math.max;
  let left = change;
  const targets = inTurn.map((replicaSet): Target => {
    const share = left === 0 ? 0 : capped(left, fairChange(replicaSet));
    left -= share;
    return [replicaSet, sizeOf(replicaSet) + share];
  });
  return targets.map(([replicaSet, size], turn) => [replicaSet, turn === 0 ? Math.max(0, size + left) : size]);
}

const countsOf = (replicaSet: ReplicaSet): readonly (number | undefined)[] => [
  sizeOf(replicaSet),
  recordedBounds(replicaSet).desired,
  replicaSet.status?.availableReplicas ?? 0,
];

/** The first layout that fits decides the sizes. */
const LAYOUTS: readonly { readonly why: string; fits(census: Census): boolean; targets(census: Census): readonly Target[] }[] = [
  {
    why: 'scaled',
    fits: ({ running }) => running.length <= 1,
    targets: (census) => [...allOf(census), ...census.running].slice(-1).map((replicaSet) => [replicaSet, census.desired]),
  },
  {
    why: 'saturated',
    fits: ({ current, desired }) => current !== undefined && countsOf(current).every((count) => count === desired),
    targets: ({ old }) => old.filter(isRunning).map((replicaSet) => [replicaSet, 0]),
  },
  { why: 'proportion', fits: ({ isRolling }) => isRolling, targets: shares },
];

export function planSizes(deployment: Deployment, sets: RevisionSets): readonly Resize[] {
  const census = { ...sets, ...boundsOf(deployment), deployment, running: allOf(sets).filter(isRunning) };
  const layout = LAYOUTS.find((each) => each.fits(census));
  return layout?.targets(census).map(([replicaSet, size]) => ({ type: 'resize', replicaSet, size, why: layout.why })) ?? [];
}

const isIdle = (replicaSet: ReplicaSet): boolean =>
  sizeOf(replicaSet) === 0 &&
  !replicaSet.status?.replicas &&
  (replicaSet.status?.observedGeneration ?? 0) >= (replicaSet.metadata.generation ?? 0);

/** Deletes the idle ReplicaSets that are older than the newest `revisionHistoryLimit` revisions. */
export function planDeletions({ spec }: Deployment, old: readonly ReplicaSet[]): readonly Edit[] {
  const history = inHistoryOrder(old.filter(({ metadata }) => metadata.deletionTimestamp === undefined));
  const isExpired = (at: number): boolean => history.length - at > (spec?.revisionHistoryLimit ?? Infinity);
  return history.flatMap((replicaSet, at) => (isExpired(at) && isIdle(replicaSet) ? [{ type: 'delete', replicaSet } as const] : []));
}
