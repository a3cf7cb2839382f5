// Counts the replicas of a group of ReplicaSets.
import type { ReplicaSet } from '../../api/generated/types.ts';

export const sizeOf = ({ spec }: ReplicaSet): number => spec?.replicas ?? 1;

export const isRunning = (replicaSet: ReplicaSet): boolean => sizeOf(replicaSet) > 0;

export type Totals = Readonly<Record<'size' | 'replicas' | 'ready' | 'available' | 'terminating', number>>;

/** `terminating` is NaN, meaning unknown, if a ReplicaSet has reported a status without that count. */
export function totalsOf(replicaSets: readonly ReplicaSet[]): Totals {
  const totals = { size: 0, replicas: 0, ready: 0, available: 0, terminating: 0 };
  for (const replicaSet of replicaSets) {
    const { status } = replicaSet;
    totals.size += sizeOf(replicaSet);
    totals.replicas += status?.replicas ?? 0;
    totals.ready += status?.readyReplicas ?? 0;
    totals.available += status?.availableReplicas ?? 0;
    totals.terminating += status?.terminatingReplicas ?? (status?.observedGeneration ? NaN : 0);
  }
  return totals;
}
