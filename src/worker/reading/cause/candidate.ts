// An event of the current action that could be drawn as the cause.
import { workloadOf } from '#lib/kubernetes/workload.ts';
import type { CauseTarget, ClusterCause } from '#protocol/cluster-cause.ts';
import { keyOf } from '#sim/api/meta.ts';
import type { ScopedPod } from '../lanes/scope.ts';

/**
 * How much of the picture an event explains once playback rests, from the least to the most.
 *
 * - `request`: the user's own doing, which the terminal already shows.
 * - `routine`: a step on the way to a running pod, or trouble that is over.
 * - `change`: a controller has changed which pods there are.
 * - `intervention`: the reason for such a change, or for a restart.
 * - `trouble`: it keeps a pod from running now.
 * - `kill`: the reason why a container had to be started again.
 */
export const WEIGHTS = ['request', 'routine', 'change', 'intervention', 'trouble', 'kill'] as const;
export type Weight = (typeof WEIGHTS)[number];

export interface Candidate extends Omit<ClusterCause, 'route'> {
  readonly position: number;
  readonly weight: Weight;
}

export function podTarget({ uid, write: { object } }: ScopedPod): CauseTarget {
  return { type: 'pod', uid, key: keyOf(object), workload: workloadOf(object) };
}
