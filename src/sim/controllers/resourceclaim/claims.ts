// Removes finished and deleted pods from a ResourceClaim's `reservedFor`, and deallocates the claim when none is left.
import type { Pod, ResourceResourceClaim } from '../../api/generated/types.ts';
import { controllerOf, keyFor } from '../../api/meta.ts';
import { CLAIM_FINALIZER } from '../../api/resource-claims.ts';
import { PODS, RESOURCE_CLAIMS } from '../../api/resources.ts';
import { deleteRequest, getRequest, updateRequest } from '../../client/requests.ts';
import { isNotFound, isSuccess } from '../api-errors.ts';
import type { Scope, Write, WriteResult } from '../controller.ts';
import { removedFinalizer } from '../finalizers.ts';
import { isTerminal } from '../pods.ts';
import { toSyncError } from '../steps.ts';
import type { Steps } from '../steps.ts';
import { write } from '../writes.ts';

/** Whether the pod will never run again. */
export function isDone(pod: Pod): boolean {
  return isTerminal(pod) || (pod.metadata.deletionTimestamp !== undefined && !pod.spec?.nodeName);
}

/** Sends a request and returns the object in the answer, or undefined for NotFound. Throws SyncError for any other failure. */
function sendIgnoringNotFound(steps: Steps, request: Write): Partial<WriteResult['body']> | undefined {
  const result = steps.attempt(request);
  if (!isSuccess(result) && !isNotFound(result)) throw toSyncError(result);
  return isSuccess(result) ? result.body : undefined;
}

export function syncClaim(claim: ResourceResourceClaim, steps: Steps, scope: Scope): void {
  const { namespace = '', name = '', deletionTimestamp } = claim.metadata;
  const { allocation, reservedFor = [], ...rest } = claim.status ?? {};
  /** Undefined if the cache has no pod of that name. */
  const isLive = (pod: { readonly name: string; readonly uid: string }): boolean | undefined =>
    steps.remember(() => {
      const cached = scope.informer('pods').get(keyFor(namespace, pod.name)) as Pod | undefined;
      return cached && cached.metadata.uid === pod.uid && !isDone(cached);
    });
  const consumers = reservedFor.filter(
    (pod) => isLive(pod) ?? sendIgnoringNotFound(steps, write('getPod', getRequest(PODS, namespace, pod.name)))?.metadata?.uid === pod.uid,
  );
  const isFree = consumers.length === 0;
  const isFreeAndDeleted = isFree && deletionTimestamp !== undefined;
  const mustRelease = consumers.length < reservedFor.length || (isFreeAndDeleted && allocation !== undefined);
  const released: ResourceResourceClaim = { ...claim, status: isFree ? rest : { ...rest, allocation, reservedFor: consumers } };
  const current = mustRelease
    ? (steps.write(write('releaseClaim', updateRequest(RESOURCE_CLAIMS, released, 'status'))).body as ResourceResourceClaim)
    : claim;
  const withoutFinalizer = (mustRelease || isFreeAndDeleted) && !current.status?.allocation && removedFinalizer(current, CLAIM_FINALIZER);
  if (withoutFinalizer) steps.write(write('removeFinalizer', updateRequest(RESOURCE_CLAIMS, withoutFinalizer)));
  // A claim that was generated for a pod ends with that pod.
  const owner = controllerOf(claim);
  if (isFree && !isFreeAndDeleted && owner?.kind === 'Pod' && isLive(owner) === false)
    sendIgnoringNotFound(steps, write('deleteClaim', deleteRequest(RESOURCE_CLAIMS, namespace, name)));
}
