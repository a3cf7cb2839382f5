import type { Pod, StatefulSet, StatefulSetStatus } from '../../api/generated/types.ts';
import { keyOf } from '../../api/meta.ts';
import { STATEFUL_SETS } from '../../api/resources.ts';
import { updateRequest } from '../../client/requests.ts';
import { write } from '../writes.ts';
import { factsOf, rangeOf } from './slots.ts';
import { isHealthy } from './plan.ts';
import type { PodsByOrdinal } from './plan.ts';
import { MAX_ATTEMPTS, failureOf, saveOne } from './context.ts';
import type { Failure, SyncContext } from './context.ts';

/** The names of the revisions for `status.currentRevision` (`base`) and `status.updateRevision` (`target`). */
export interface RevisionNames {
  readonly base: string;
  readonly target: string;
  readonly collisionCount: number;
}

const COMPARED = [
  'replicas',
  'readyReplicas',
  'availableReplicas',
  'currentReplicas',
  'updatedReplicas',
  'currentRevision',
  'updateRevision',
] as const;

/** @param replaced the number of pods that this sync deleted in order to update them */
export function statusOf(
  members: PodsByOrdinal,
  pods: readonly Pod[],
  { base, target, collisionCount }: RevisionNames,
  replaced: number,
): StatefulSetStatus {
  const { set } = members;
  const created = pods.filter(({ status }) => status?.phase);
  const countAt = (revision: string): number =>
    created.filter((pod) => !factsOf(pod).isTerminating && factsOf(pod).revision === revision).length;
  const ready = pods.filter((pod) => factsOf(pod).isReady);
  const updated = countAt(target);
  const isRolledOut =
    set.spec?.updateStrategy?.type === 'RollingUpdate' &&
    [created.length, ready.length, updated].every((count) => count === rangeOf(set).count);
  const current = isRolledOut ? updated : countAt(base) - replaced;
  return {
    observedGeneration: set.metadata.generation,
    replicas: created.length,
    ...(ready.length > 0 && { readyReplicas: ready.length }),
    availableReplicas: ready.filter((pod) => isHealthy(members, pod)).length,
    ...(current !== 0 && { currentReplicas: current }),
    ...(updated > 0 && { updatedReplicas: updated }),
    currentRevision: isRolledOut ? target : base,
    updateRevision: target,
    collisionCount,
  };
}

export function publishStatus(context: SyncContext, status: StatefulSetStatus): Failure {
  const stored = context.set.status;
  const hasChanged =
    (status.observedGeneration ?? 0) > (stored?.observedGeneration ?? 0) ||
    COMPARED.some((field) => (status[field] ?? 0) !== (stored?.[field] ?? 0));
  const send = (set: StatefulSet, attemptsLeft: number): Failure => {
    const next: StatefulSet = { ...set, status };
    const answer = saveOne(context, 'statefulsets', write('updateStatus', updateRequest(STATEFUL_SETS, next, 'status')));
    if (answer.code !== 409 || attemptsLeft === 1) return failureOf(answer);
    return send(context.steps.remember(() => context.caches.set(keyOf(set))) ?? set, attemptsLeft - 1);
  };
  return hasChanged ? send(context.set, MAX_ATTEMPTS) : undefined;
}
