// Blocks the deletion of a PVC while a scheduled pod uses it (models volume/pvcprotection).
import type { PersistentVolumeClaim, Pod } from '../api/generated/types.ts';
import { keyOf } from '../api/meta.ts';
import type { ApiObject } from '../api/meta.ts';
import { PERSISTENT_VOLUME_CLAIMS, PODS } from '../api/resources.ts';
import { claimsOfPod, claimOwnerError } from '../api/volumes.ts';
import { listRequest, NO_OPTIONS, updateRequest } from '../client/requests.ts';
import { errorText, isNotFound, isSuccess } from './api-errors.ts';
import type { Controller, Round } from './controller.ts';
import { addedFinalizer, isHeld, removedFinalizer } from './finalizers.ts';
import { isTerminal } from './pods.ts';
import { END, endAfter, onlyResult, write } from './writes.ts';

const FINALIZER = 'kubernetes.io/pvc-protection';
export type Progress = { readonly step: 'pods'; readonly claim: PersistentVolumeClaim } | { readonly step: 'update' };

export const pvcProtectionController: Controller<undefined, Progress> = {
  name: 'persistentvolumeclaim-protection-controller',
  serviceAccount: 'pvc-protection-controller',
  watches: ['persistentvolumeclaims', 'pods'],
  workers: 1,
  onChange({ type, informer, object }, _state, scope, enqueue) {
    if (informer === 'persistentvolumeclaims') {
      if (type !== 'deleted' && (isHeld(object, FINALIZER) || addedFinalizer(object, FINALIZER) !== undefined)) enqueue(keyOf(object));
      return;
    }
    // A running pod cannot unblock a claim's deletion.
    const pod = object as Pod;
    if (type !== 'deleted' && !isTerminal(pod) && (pod.spec?.nodeName ?? '') !== '') return;
    if ((pod.spec?.volumes ?? []).length === 0) return;
    for (const { name } of claimsOfPod(pod)) {
      const claim = scope.informer('persistentvolumeclaims').get(`${pod.metadata.namespace ?? ''}/${name}`);
      if (claim && isHeld(claim, FINALIZER)) enqueue(keyOf(claim));
    }
  },
  reconcile(key, _state, scope) {
    const claim = scope.informer('persistentvolumeclaims').get(key) as PersistentVolumeClaim | undefined;
    if (!claim) return END;
    if (!isHeld(claim, FINALIZER))
      return update(claim.metadata.deletionTimestamp === undefined ? addedFinalizer(claim, FINALIZER) : undefined);
    for (const pod of scope.informer('pods').byIndex('claim', key)) if (podUsesClaim(pod as Pod, claim)) return END;
    // The cache may be missing a new pod, so list pods from the API server before removing the finalizer.
    return {
      writes: [write('listPods', listRequest(PODS, claim.metadata.namespace ?? '', NO_OPTIONS))],
      progress: { step: 'pods', claim },
    };
  },
  proceed(_key, progress, results) {
    if (progress.step === 'update') return endAfter(results, isNotFound);
    const result = onlyResult(results);
    if (!isSuccess(result)) return { error: errorText(result) };
    const { items = [] } = result.body as ApiObject & { readonly items?: readonly Pod[] };
    const { claim } = progress;
    return items.some((pod) => podUsesClaim(pod, claim)) ? END : update(removedFinalizer(claim, FINALIZER));
  },
};

/** Whether a scheduled pod uses the claim. A pod that its kubelet has shut down no longer uses its ephemeral volume claims. */
function podUsesClaim(pod: Pod, claim: PersistentVolumeClaim): boolean {
  if ((pod.spec?.nodeName ?? '') === '') return false;
  const { deletionTimestamp, deletionGracePeriodSeconds } = pod.metadata;
  const shutDown = deletionTimestamp !== undefined && deletionGracePeriodSeconds === 0;
  return claimsOfPod(pod).some(
    ({ name, ephemeral }) => name === claim.metadata.name && !(ephemeral && (shutDown || claimOwnerError(pod, claim) !== undefined)),
  );
}

function update(claim: PersistentVolumeClaim | undefined): Round<Progress> {
  return claim ? { writes: [write('setFinalizer', updateRequest(PERSISTENT_VOLUME_CLAIMS, claim))], progress: { step: 'update' } } : END;
}
