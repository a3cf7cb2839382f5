// Blocks the deletion of a PersistentVolume while it is bound (models volume/pvprotection).
import type { PersistentVolume } from '../api/generated/types.ts';
import { keyOf } from '../api/meta.ts';
import { PERSISTENT_VOLUMES } from '../api/resources.ts';
import { updateRequest } from '../client/requests.ts';
import { isNotFound } from './api-errors.ts';
import type { Controller } from './controller.ts';
import { addedFinalizer, removedFinalizer } from './finalizers.ts';
import { END, endAfter, write } from './writes.ts';

const FINALIZER = 'kubernetes.io/pv-protection';

/** Adds the finalizer to a live volume, or removes it from a deleted, unbound one. Returns undefined if no update is needed. */
function updateFinalizer(volume: PersistentVolume): PersistentVolume | undefined {
  if (volume.metadata.deletionTimestamp === undefined) return addedFinalizer(volume, FINALIZER);
  return volume.status?.phase === 'Bound' ? undefined : removedFinalizer(volume, FINALIZER);
}

export const pvProtectionController: Controller<undefined, 'update'> = {
  name: 'persistentvolume-protection-controller',
  serviceAccount: 'pv-protection-controller',
  watches: ['persistentvolumes'],
  workers: 1,
  onChange({ type, object }, _state, _scope, enqueue) {
    if (type !== 'deleted' && updateFinalizer(object as PersistentVolume)) enqueue(keyOf(object));
  },
  reconcile(key, _state, scope) {
    const volume = scope.informer('persistentvolumes').get(key) as PersistentVolume | undefined;
    const wanted = volume && updateFinalizer(volume);
    return wanted ? { writes: [write('setFinalizer', updateRequest(PERSISTENT_VOLUMES, wanted))], progress: 'update' } : END;
  },
  proceed: (_key, _progress, results) => endAfter(results, isNotFound),
};
