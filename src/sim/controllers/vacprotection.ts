// Blocks the deletion of a VolumeAttributesClass while a claim or volume uses or requests it (models volume/vacprotection).
import type { PersistentVolume, PersistentVolumeClaim, VolumeAttributesClass } from '../api/generated/types.ts';
import { VOLUME_ATTRIBUTES_CLASSES } from '../api/resources.ts';
import { updateRequest } from '../client/requests.ts';
import type { Controller } from './controller.ts';
import { addedFinalizer, isHeld, removedFinalizer } from './finalizers.ts';
import { attributesClassesOf } from './informers.ts';
import { END, endAfter, write } from './writes.ts';

const FINALIZER = 'kubernetes.io/vac-protection';
const USERS = ['persistentvolumes', 'persistentvolumeclaims'] as const;

export const vacProtectionController: Controller<undefined, 'update'> = {
  name: 'volumeattributesclass-protection-controller',
  watches: ['volumeattributesclasses', ...USERS],
  workers: 1,
  onChange({ type, informer, object, old }, _state, _scope, enqueue) {
    if (informer === 'volumeattributesclasses') {
      const missing = object.metadata.deletionTimestamp === undefined && addedFinalizer(object, FINALIZER) !== undefined;
      if (type !== 'deleted' && (missing || isHeld(object, FINALIZER))) enqueue(object.metadata.name ?? '');
      return;
    }
    // Enqueue the classes that the object no longer references.
    const before = type === 'added' || !old ? [] : attributesClassesOf(old as PersistentVolume | PersistentVolumeClaim);
    if (before.length === 0) return;
    const now = type === 'deleted' ? [] : attributesClassesOf(object as PersistentVolume | PersistentVolumeClaim);
    for (const name of before) if (!now.includes(name)) enqueue(name);
  },
  reconcile(name, _state, scope) {
    const wanted = updateFinalizer(scope.informer('volumeattributesclasses').get(name) as VolumeAttributesClass | undefined, () =>
      USERS.some((users) => scope.informer(users).byIndex('attributesClass', name).length > 0),
    );
    return wanted ? { writes: [write('setFinalizer', updateRequest(VOLUME_ATTRIBUTES_CLASSES, wanted))], progress: 'update' } : END;
  },
  proceed: (_name, _progress, results) => endAfter(results),
};

/** Adds or removes the finalizer as needed. Returns undefined if no update is needed. */
function updateFinalizer(found: VolumeAttributesClass | undefined, isUsed: () => boolean): VolumeAttributesClass | undefined {
  if (!found) return undefined;
  if (isHeld(found, FINALIZER)) return isUsed() ? undefined : removedFinalizer(found, FINALIZER);
  return found.metadata.deletionTimestamp === undefined ? addedFinalizer(found, FINALIZER) : undefined;
}
