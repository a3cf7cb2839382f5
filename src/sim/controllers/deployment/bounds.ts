// Turns a Deployment's replicas, maxSurge and maxUnavailable into limits on its numbers of pods.
import type { Deployment } from '../../api/generated/types.ts';

export interface Bounds {
  readonly desired: number;
  /** The most pods that all ReplicaSets together may have. */
  readonly maxPods: number;
  /** The fewest available pods with which the Deployment counts as available. */
  readonly minAvailable: number;
  readonly isRolling: boolean;
}

/** Example: with maxSurge and maxUnavailable at 25%, 10 replicas may move by 2.5 pods either way. Both bounds round up, to 13 and 8. */
export function boundsOf({ spec }: Deployment): Bounds {
  const desired = spec?.replicas ?? 1;
  const isRolling = spec?.strategy?.type === 'RollingUpdate';
  const amounts = isRolling ? spec.strategy?.rollingUpdate : undefined;
  const pods = (amount: number | string = 0): number => {
    if (typeof amount === 'number') return amount;
    return /^\d+%$/.test(amount) ? (Number.parseInt(amount, 10) * desired) / 100 : 0;
  };
  const maxPods = Math.ceil(desired + pods(amounts?.maxSurge));
  // A rolling update needs room for at least one pod between its bounds.
  const highestMinimum = isRolling ? maxPods - 1 : desired;
  const minAvailable = Math.max(0, Math.min(highestMinimum, Math.ceil(desired - pods(amounts?.maxUnavailable))));
  return { desired, maxPods, minAvailable, isRolling };
}

/** The replicas that the current ReplicaSet may have while the old ones have `oldSize`. Exceeding maxSurge never scales it down. */
export function allowedSizeOf({ desired, maxPods, isRolling }: Bounds, oldSize: number, size: number): number {
  return isRolling ? Math.min(desired, Math.max(size, maxPods - oldSize)) : desired;
}
