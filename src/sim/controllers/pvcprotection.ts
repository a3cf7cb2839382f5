// Blocks the deletion of a PersistentVolumeClaim while a pod uses it.
import type { PersistentVolumeClaim, Pod } from '../api/generated/types.ts';
import { keyFor, keyOf } from '../api/meta.ts';
import { PERSISTENT_VOLUME_CLAIMS, PODS } from '../api/resources.ts';
import { claimOwnerError, claimsOfPod } from '../api/volumes.ts';
import { NO_OPTIONS, listRequest, updateRequest } from '../client/requests.ts';
import type { Scope, WriteResult } from './controller.ts';
import { addedFinalizer, isHeld, removedFinalizer } from './finalizers.ts';
import { isTerminal } from './pods.ts';
import { statelessSync } from './stateless.ts';
import type { StatelessController, Decision } from './stateless.ts';
import { END, write } from './writes.ts';

const FINALIZER = 'kubernetes.io/pvc-protection';
const CLAIMS = 'persistentvolumeclaims';

/**
 * Whether a scheduled pod uses the claim. A pod that was shut down does not use its ephemeral claim, or each would block the other's
 * deletion.
 */
function uses(pod: Pod, claim: PersistentVolumeClaim): boolean {
  const isShutDown = pod.metadata.deletionTimestamp !== undefined && pod.metadata.deletionGracePeriodSeconds === 0;
  const holdsEphemeral = !isShutDown && !claimOwnerError(pod, claim);
  return (
    Boolean(pod.spec?.nodeName) &&
    claimsOfPod(pod).some(({ name, ephemeral }) => name === claim.metadata.name && (!ephemeral || holdsEphemeral))
  );
}

const updateIfChanged = (claim: PersistentVolumeClaim | undefined): Decision =>
  claim ? { lastRequest: write('setFinalizer', updateRequest(PERSISTENT_VOLUME_CLAIMS, claim)) } : END;

/** The cache may not show a pod that has just been scheduled, so the pods are listed from the API server before the finalizer goes. */
function decide(claim: PersistentVolumeClaim, scope: Scope, answer?: WriteResult): Decision {
  const { deletionTimestamp, namespace = '' } = claim.metadata;
  if (deletionTimestamp === undefined) return updateIfChanged(addedFinalizer(claim, FINALIZER));
  const pods = answer ? (answer.body as { readonly items?: readonly Pod[] }).items : scope.informer('pods').byIndex('claim', keyOf(claim));
  if (!isHeld(claim, FINALIZER) || [...(pods ?? [])].some((pod) => uses(pod as Pod, claim))) return END;
  return answer
    ? updateIfChanged(removedFinalizer(claim, FINALIZER))
    : { request: write('listPods', listRequest(PODS, namespace, NO_OPTIONS)) };
}

export const pvcProtectionController: StatelessController = {
  name: 'persistentvolumeclaim-protection-controller',
  serviceAccount: 'pvc-protection-controller',
  watches: [CLAIMS, 'pods'],
  workers: 1,
  onChange({ informer, type, object }, _state, scope, enqueue) {
    const pod = object as Pod;
    if (informer === CLAIMS) {
      if (type !== 'deleted' && (isHeld(object, FINALIZER) || addedFinalizer(object, FINALIZER))) enqueue(keyOf(object));
    } else if (type === 'deleted' || isTerminal(pod) || !pod.spec?.nodeName) {
      for (const { name } of claimsOfPod(pod)) {
        const claim = scope.informer(CLAIMS).get(keyFor(pod.metadata.namespace, name));
        if (claim && isHeld(claim, FINALIZER)) enqueue(keyOf(claim));
      }
    }
  },
  ...statelessSync({ informer: CLAIMS, decide, ignoreNotFoundFor: 'setFinalizer' }),
};
