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

interface ScalingInput extends RevisionSets, Bounds {
  readonly deployment: Deployment;
  /** The ReplicaSets whose size is not 0. */
  readonly running: readonly ReplicaSet[];
}

type Target = readonly [replicaSet: ReplicaSet, size: number];

/**
 * Proportional scaling: spreads a change of `replicas` over the ReplicaSets of a rollout. The largest takes what rounding leaves over.
 *
 * Example: with maxSurge 3, scaling from 10 to 15 replicas raises the allowed pods from 13 to 18. ReplicaSets of 8 and 5 pods become 8 × 18
 * / 13 ≈ 11 and 5 × 18 / 13 ≈ 7.
 */
function scaleProportionally({ deployment, desired, maxPods, running }: ScalingInput): readonly Target[] {
  const allowed = desired === 0 ? 0 : maxPods;
  const change = allowed - totalsOf(running).size;
  // The largest goes first. Among equals, the newest is the first to grow and the oldest the first to shrink.
  const ordered = change === 0 ? running : running.toSorted((a, b) => sizeOf(b) - sizeOf(a) || Math.sign(change) * oldestFirst(b, a));
  const proportionalChange = (replicaSet: ReplicaSet): number => {
    const size = sizeOf(replicaSet);
    const allowedBefore = recordedBounds(replicaSet).maxPods || deployment.status?.replicas;
    if (allowed === 0) return 0 - size;
    if (!allowedBefore) return 0;
    const scaledSize = Math.round(Math.imul(size, allowed) / allowedBefore);
    return scaledSize - size;
  };
  const capped = change > 0 ? Math.min : Math.max;
  let remaining = change;
  const targets = ordered.map((replicaSet): Target => {
    const share = remaining === 0 ? 0 : capped(remaining, proportionalChange(replicaSet));
    remaining -= share;
    return [replicaSet, sizeOf(replicaSet) + share];
  });
  return targets.map(([replicaSet, size], index) => [replicaSet, index === 0 ? Math.max(0, size + remaining) : size]);
}

/** Whether the ReplicaSet was scaled for this number of replicas, has them all, and all are available. */
const hasAllReplicas = (replicaSet: ReplicaSet, desired: number): boolean =>
  sizeOf(replicaSet) === desired &&
  recordedBounds(replicaSet).desired === desired &&
  (replicaSet.status?.availableReplicas ?? 0) === desired;

/** The first rule that applies decides the sizes. */
const SCALING_RULES: readonly {
  readonly why: Resize['why'];
  readonly refreshesAnnotations?: boolean;
  applies(input: ScalingInput): boolean;
  targets(input: ScalingInput): readonly Target[];
}[] = [
  {
    why: 'scaled',
    applies: ({ running }) => running.length <= 1,
    targets(input) {
      const replicaSet = input.running[0] ?? allOf(input).at(-1);
      return replicaSet ? [[replicaSet, input.desired]] : [];
    },
  },
  {
    why: 'saturated',
    applies: ({ current, desired }) => current !== undefined && hasAllReplicas(current, desired),
    targets: ({ old }) => old.filter(isRunning).map((replicaSet) => [replicaSet, 0]),
  },
  { why: 'proportion', refreshesAnnotations: true, applies: ({ isRolling }) => isRolling, targets: scaleProportionally },
];

export function planSizes(deployment: Deployment, sets: RevisionSets): readonly Resize[] {
  const input = { ...sets, ...boundsOf(deployment), deployment, running: allOf(sets).filter(isRunning) };
  const rule = SCALING_RULES.find((each) => each.applies(input));
  if (!rule) return [];
  const { why, refreshesAnnotations } = rule;
  return rule.targets(input).map(([replicaSet, size]) => ({ type: 'resize', replicaSet, size, why, refreshesAnnotations }));
}

const isScaledToZero = (replicaSet: ReplicaSet): boolean =>
  sizeOf(replicaSet) === 0 &&
  !replicaSet.status?.replicas &&
  (replicaSet.status?.observedGeneration ?? 0) >= (replicaSet.metadata.generation ?? 0);

/** Deletes the empty ReplicaSets that are older than the newest `revisionHistoryLimit` revisions. */
export function planDeletions({ spec }: Deployment, old: readonly ReplicaSet[]): readonly Edit[] {
  const history = inHistoryOrder(old.filter(({ metadata }) => metadata.deletionTimestamp === undefined));
  const isExpired = (at: number): boolean => history.length - at > (spec?.revisionHistoryLimit ?? Infinity);
  return history.flatMap((replicaSet, at) =>
    isExpired(at) && isScaledToZero(replicaSet) ? [{ type: 'delete', replicaSet } as const] : [],
  );
}
