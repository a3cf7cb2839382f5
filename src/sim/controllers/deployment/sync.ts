// One sync of a Deployment, which is in one of four modes: deleted, paused, rolling back or running. Only the last advances a rollout.
import { findCondition } from '../../api/conditions.ts';
import type { ReplicaSet } from '../../api/generated/types.ts';
import { DEPLOYMENTS, REPLICA_SETS } from '../../api/resources.ts';
import { matchesSelector, selectorOf } from '../../api/selectors.ts';
import { claim } from '../adoption.ts';
import type { PlanExplanation } from '../controller.ts';
import { SyncError } from '../steps.ts';
import type { Action, Outcome, Steps } from '../steps.ts';
import { recordedBounds } from './annotations.ts';
import { boundsOf } from './bounds.ts';
import { PROGRESSING, REASON } from './conditions.ts';
import { syncRevision } from './current-set.ts';
import { planDeletions, planSizes } from './edit-plans.ts';
import { applyEdits } from './edits.ts';
import { revisionSetsOf } from './history.ts';
import type { RevisionSets } from './history.ts';
import { isRunning } from './totals.ts';
import { requestedRevision, rollBack } from './rollback.ts';
import { recreate, rollOut } from './rollout.ts';
import { syncAvailabilityStatus } from './status-rules.ts';
import { allOf, setProgressing, statusWrite, writeStatus } from './sync-state.ts';
import type { Sync, SyncInput } from './sync-state.ts';

const STRATEGIES = new Map([
  ['RollingUpdate', rollOut],
  ['Recreate', recreate],
]);

export function explainDeployment({ key, deployment }: SyncInput, actions: readonly Action[]): PlanExplanation {
  const {
    replicas = 0,
    updatedReplicas: updated = 0,
    readyReplicas: ready = 0,
    availableReplicas: available = 0,
  } = deployment.status ?? {};
  const { desired: wanted, maxPods, minAvailable } = boundsOf(deployment);
  const desired = { replicas: wanted, maxSurge: maxPods - wanted, maxUnavailable: wanted - minAvailable };
  return { about: 'plan', controller: 'deployment-controller', key, observed: { replicas, updated, ready, available }, desired, actions };
}

export function syncDeployment(input: SyncInput, steps: Steps, cached: (key: string) => ReplicaSet | undefined): Outcome {
  const { deployment } = input;
  const selector = selectorOf(deployment.spec?.selector);
  if (selector.requirements.length === 0) return reportEmptySelector(input, steps);
  const owned = claim(steps, input.candidates, {
    owner: deployment,
    ownerResource: DEPLOYMENTS,
    resource: REPLICA_SETS,
    matches: ({ metadata }) => matchesSelector(selector, metadata.labels),
  });
  const sync: Sync = { input, steps, deployment, cached, sets: revisionSetsOf(deployment, owned) };
  const mode = modeOf(input);
  if (mode !== MODES.deleted) syncPausedCondition(sync);
  const mayCreateReplicaSet = mode === MODES.rollingBack;
  return mode(sync, syncRevision(sync, mayCreateReplicaSet));
}

/** Each mode runs after `syncRevision`, and gets the ReplicaSets that it returned. */
const MODES: Readonly<Record<'deleted' | 'paused' | 'rollingBack' | 'running', (sync: Sync, sets: RevisionSets) => Outcome>> = {
  deleted: syncAvailabilityStatus,
  paused(sync, sets) {
    const deletions = requestedRevision(sync.deployment) === undefined ? planDeletions(sync.deployment, sets.old) : [];
    applyEdits(sync, [...planSizes(sync.deployment, sets), ...deletions]);
    return syncAvailabilityStatus(sync, sets);
  },
  rollingBack(sync, sets) {
    rollBack(sync, allOf(sets));
    return {};
  },
  // Scaling and both strategies call `syncRevision` again, as the real controller does. The second call starts from the same cached
  // objects, so a write that it repeats fails with a conflict, as in a real cluster.
  running(sync, sets) {
    const { desired } = boundsOf(sync.deployment);
    // `spec.replicas` has changed if a ReplicaSet with replicas has another value in its desired-replicas annotation.
    const isScalingEvent = allOf(sets).some(
      (replicaSet) => isRunning(replicaSet) && (recordedBounds(replicaSet).desired ?? desired) !== desired,
    );
    if (isScalingEvent) {
      const syncedSets = syncRevision(sync, false);
      applyEdits(sync, planSizes(sync.deployment, syncedSets));
      return syncAvailabilityStatus(sync, syncedSets);
    }
    const type = sync.deployment.spec?.strategy?.type ?? '';
    const strategy = STRATEGIES.get(type);
    if (!strategy) throw new SyncError(`unexpected deployment strategy type: ${type}`);
    return strategy(sync);
  },
};

function modeOf({ deployment }: SyncInput): (typeof MODES)['running'] {
  if (deployment.metadata.deletionTimestamp !== undefined) return MODES.deleted;
  if (deployment.spec?.paused) return MODES.paused;
  return requestedRevision(deployment) === undefined ? MODES.running : MODES.rollingBack;
}

function reportEmptySelector({ deployment }: SyncInput, steps: Steps): Outcome {
  const {
    metadata: { generation = 0 },
    status,
  } = deployment;
  const message = 'This deployment is selecting all pods. A non-empty selector is required.';
  steps.event({ about: deployment, type: 'Warning', reason: 'SelectingAll', message });
  if ((status?.observedGeneration ?? 0) < generation)
    steps.attempt(statusWrite({ ...deployment, status: { ...status, observedGeneration: generation } }));
  return {};
}

/** Writes a pause or its end to the Progressing condition, so that the paused time does not count against the deadline. */
function syncPausedCondition(sync: Sync): void {
  const { spec, status } = sync.deployment;
  const reason = findCondition(status?.conditions, PROGRESSING)?.reason;
  const isPaused = spec?.paused === true;
  const wasPaused = reason === REASON.paused;
  if (reason === REASON.timedOut || isPaused === wasPaused) return;
  const [action, state] = isPaused ? (['pause', 'paused'] as const) : (['resume', 'resumed'] as const);
  if (!setProgressing(sync, 'Unknown', REASON[state], `Deployment is ${state}`)) return;
  sync.steps.action(action, {});
  writeStatus(sync);
}
