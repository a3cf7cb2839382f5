// Carries out one step of a Deployment's strategy.
import type { ReplicaSet } from '../../api/generated/types.ts';
import { SyncError } from '../steps.ts';
import type { Outcome } from '../steps.ts';
import { allowedSizeOf, boundsOf } from './bounds.ts';
import { syncRevision } from './current-set.ts';
import { applyEdit, applyEdits } from './edits.ts';
import { planDeletions } from './edit-plans.ts';
import type { RevisionSets } from './history.ts';
import { isRunning, sizeOf, totalsOf } from './totals.ts';
import { planScaling } from './scaling-plan.ts';
import type { Replicas, Shrink } from './scaling-plan.ts';
import { isComplete, syncRolloutStatus } from './status-rules.ts';
import type { Sync } from './sync-state.ts';

const replicasOf = (replicaSet: ReplicaSet): Replicas => ({
  size: sizeOf(replicaSet),
  available: replicaSet.status?.availableReplicas ?? 0,
});

/** The RollingUpdate strategy. */
export function rollOut(sync: Sync): Outcome {
  const generations = syncRevision(sync, true);
  const current = generations.current as ReplicaSet;
  const old = generations.old.filter(isRunning);
  const bounds = boundsOf(sync.deployment);
  const { minAvailable } = bounds;
  const allowedSize = allowedSizeOf(bounds, totalsOf(old).size, sizeOf(current));
  const plan = planScaling({ current: replicasOf(current), old: old.map(replicasOf), allowedSize, minAvailable });
  switch (plan.type) {
    case 'resizeCurrent':
      applyEdit(sync, { type: 'resize', replicaSet: current, size: plan.size, why: 'new' });
      return syncRolloutStatus(sync, generations);
    case 'hold':
      sync.steps.action('holdOld', { oldSize: plan.oldSize, minAvailable, newUnavailable: plan.newUnavailable });
      return settle(sync, generations);
    case 'shrinkOld': {
      const hasProgressed = shrink(sync, old, plan.shrinks) && plan.shrinks.length > 0 && !plan.isStale;
      return hasProgressed ? syncRolloutStatus(sync, generations) : settle(sync, generations);
    }
  }
}

/** Scales down old ReplicaSets. Returns false if a write is rejected; the sync then still goes on to write the status. */
function shrink(sync: Sync, old: readonly ReplicaSet[], shrinks: readonly Shrink[]): boolean {
  const latest = [...old];
  try {
    for (const { index, size, why } of shrinks)
      latest[index] = applyEdit(sync, { type: 'resize', replicaSet: latest[index] as ReplicaSet, size, why });
    return true;
  } catch (thrown) {
    if (thrown instanceof SyncError) return false;
    throw thrown;
  }
}

/** Ends a sync that has nothing more to scale. A complete rollout also trims its history. */
function settle(sync: Sync, generations: RevisionSets): Outcome {
  if (isComplete(sync.deployment, sync.deployment.status)) applyEdits(sync, planDeletions(sync.deployment, generations.old));
  return syncRolloutStatus(sync, generations);
}

/** The Recreate strategy: all old pods must be gone before the first new one is created. */
export function recreate(sync: Sync): Outcome {
  const found = syncRevision(sync, false);
  const running = found.old.filter(isRunning);
  const { replicas } = totalsOf(found.old);
  const hasOldPods = replicas > 0 || sync.input.withPods.some((uid) => uid !== found.current?.metadata.uid);
  if (running.length === 0 && !hasOldPods) {
    const generations = found.current ? found : syncRevision(sync, true);
    const replicaSet = generations.current as ReplicaSet;
    applyEdit(sync, { type: 'resize', replicaSet, size: boundsOf(sync.deployment).desired, why: 'recreate' });
    return settle(sync, generations);
  }
  for (const replicaSet of running) applyEdit(sync, { type: 'resize', replicaSet, size: 0, why: 'recreate' });
  if (running.length === 0) sync.steps.action('waitForOldPods', { replicas });
  return syncRolloutStatus(sync, found);
}
