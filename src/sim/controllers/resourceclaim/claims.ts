// Releases a ResourceClaim and its devices once the pods that used it have finished.
import type { Pod, ResourceClaimConsumerReference, ResourceResourceClaim } from '../../api/generated/types.ts';
import { controllerOf, keyFor } from '../../api/meta.ts';
import { CLAIM_FINALIZER } from '../../api/resource-claims.ts';
import { PODS, RESOURCE_CLAIMS } from '../../api/resources.ts';
import { deleteRequest, getRequest, updateRequest } from '../../client/requests.ts';
import { isNotFound } from '../api-errors.ts';
import type { Scope } from '../controller.ts';
import { removedFinalizer } from '../finalizers.ts';
import { isTerminal } from '../pods.ts';
import { toSyncError } from '../steps.ts';
import type { Steps } from '../steps.ts';
import { write } from '../writes.ts';

/** Whether none of the pod's containers is running or will ever run. */
export function isDone(pod: Pod): boolean {
  return isTerminal(pod) || (pod.metadata.deletionTimestamp !== undefined && !pod.spec?.nodeName);
}

export function syncClaim(claim: ResourceResourceClaim, steps: Steps, scope: Scope): void {
  const consumers = claim.status?.reservedFor ?? [];
  const valid = consumers.filter((consumer) => isValid(claim, consumer, steps, scope));
  if (valid.length < consumers.length) free(releaseStaleConsumers(claim, valid, steps), steps);
  else if (valid.length === 0 && claim.metadata.deletionTimestamp !== undefined)
    free(claim.status?.allocation === undefined ? claim : releaseStaleConsumers(claim, valid, steps), steps);
  if (valid.length === 0) deleteUnneeded(claim, steps, scope);
}

/** Whether a consumer pod still needs the claim. A pod missing from the cache may be new, so it is checked with the API server. */
function isValid(claim: ResourceResourceClaim, { name, uid }: ResourceClaimConsumerReference, steps: Steps, scope: Scope): boolean {
  const { namespace = '' } = claim.metadata;
  const known = steps.remember((): boolean | 'unknown' => {
    const pod = scope.informer('pods').get(keyFor(namespace, name)) as Pod | undefined;
    return pod === undefined ? 'unknown' : pod.metadata.uid === uid && !isDone(pod);
  });
  if (known !== 'unknown') return known;
  const result = steps.attempt(write('getPod', getRequest(PODS, namespace, name)));
  if (isNotFound(result)) return false;
  if (result.code !== 200) throw toSyncError(result);
  return result.body.metadata.uid === uid;
}

/** Removes stale consumers from reservedFor, and clears the allocation when none remain. */
function releaseStaleConsumers(
  claim: ResourceResourceClaim,
  valid: readonly ResourceClaimConsumerReference[],
  steps: Steps,
): ResourceResourceClaim {
  const { allocation, reservedFor: _consumers, ...rest } = claim.status ?? {};
  const status = valid.length === 0 ? rest : { ...rest, allocation, reservedFor: valid };
  const next: ResourceResourceClaim = { ...claim, status };
  return steps.write(write('releaseClaim', updateRequest(RESOURCE_CLAIMS, next, 'status'))).body as ResourceResourceClaim;
}

function free(claim: ResourceResourceClaim, steps: Steps): void {
  const without = claim.status?.allocation === undefined ? removedFinalizer(claim, CLAIM_FINALIZER) : undefined;
  if (without) steps.write(write('removeFinalizer', updateRequest(RESOURCE_CLAIMS, without)));
}

/** Deletes a claim generated for a pod once that pod has finished, even if the pod object still exists. */
function deleteUnneeded({ metadata }: ResourceResourceClaim, steps: Steps, scope: Scope): void {
  const { namespace = '', name = '', deletionTimestamp } = metadata;
  const owner = controllerOf({ metadata } as ResourceResourceClaim);
  if (owner?.kind !== 'Pod' || deletionTimestamp !== undefined) return;
  const isNeeded = steps.remember(() => {
    const pod = scope.informer('pods').get(keyFor(namespace, owner.name)) as Pod | undefined;
    return pod === undefined || (pod.metadata.uid === owner.uid && !isDone(pod));
  });
  if (isNeeded) return;
  const result = steps.attempt(write('deleteClaim', deleteRequest(RESOURCE_CLAIMS, namespace, name)));
  if (result.code !== 200 && !isNotFound(result)) throw toSyncError(result);
}
