// Reports that a resized PVC is waiting for an external resizer (models volume/expand). The controller manager cannot expand any simulated
// volume itself.
import type { PersistentVolume, PersistentVolumeClaim } from '../api/generated/types.ts';
import { keyOf } from '../api/meta.ts';
import { PERSISTENT_VOLUMES } from '../api/resources.ts';
import { compareQuantities } from '../api/quantity.ts';
import { storageOf } from '../api/volumes.ts';
import { getRequest } from '../client/requests.ts';
import { errorText, isSuccess } from './api-errors.ts';
import type { Controller } from './controller.ts';
import { END, onlyResult, write } from './writes.ts';

function requestedStorage({ spec }: PersistentVolumeClaim) {
  return storageOf(spec?.resources?.requests);
}

function grown(claim: PersistentVolumeClaim, old: PersistentVolumeClaim): boolean {
  return (
    compareQuantities(requestedStorage(claim), requestedStorage(old)) > 0 ||
    compareQuantities(storageOf(claim.status?.capacity), storageOf(old.status?.capacity)) > 0
  );
}

export const volumeExpansionController: Controller<undefined, PersistentVolumeClaim> = {
  name: 'persistentvolume-expander-controller',
  serviceAccount: 'expand-controller',
  eventSource: 'volume_expand',
  watches: ['persistentvolumeclaims'],
  workers: 10,
  onChange({ type, object, old }, _state, _scope, enqueue) {
    const claim = object as PersistentVolumeClaim;
    if (claim.status?.phase !== 'Bound' || type === 'deleted') return;
    if (type === 'added' || (old && grown(claim, old as PersistentVolumeClaim))) enqueue(keyOf(claim));
  },
  reconcile(key, _state, scope) {
    const claim = scope.informer('persistentvolumeclaims').get(key) as PersistentVolumeClaim | undefined;
    return claim
      ? { writes: [write('getVolume', getRequest(PERSISTENT_VOLUMES, '', claim.spec?.volumeName ?? ''))], progress: claim }
      : END;
  },
  proceed(key, claim, results) {
    const result = onlyResult(results);
    if (!isSuccess(result)) return { error: `failed to get PV ${JSON.stringify(claim.spec?.volumeName ?? '')}: ${errorText(result)}` };
    const bound = (result.body as PersistentVolume).spec?.claimRef;
    if (bound?.namespace !== claim.metadata.namespace || bound?.uid !== claim.metadata.uid)
      return { error: `persistent Volume is not bound to PVC being updated : ${key}` };
    if (compareQuantities(requestedStorage(claim), storageOf(claim.status?.capacity)) <= 0) return END;
    return {
      events: [
        { about: claim, type: 'Normal', reason: 'ExternalExpanding', message: 'waiting for an external controller to expand this PVC' },
      ],
    };
  },
};
