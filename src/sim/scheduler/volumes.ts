// Volume matching for the scheduler's volume plugins (models volumebinding's binder and component-helpers storage/volume).
import type { Node, PersistentVolume, PersistentVolumeClaim, Pod, StorageClass } from '../api/generated/types.ts';
import { matchesSelector, selectorOf } from '../api/selectors.ts';
import { compareQuantities, parseQuantity } from '../api/quantity.ts';
import { BIND_COMPLETED, couldHold, isAvailableFor, isBoundTo, storageClassOf, storageOf, volumeFitsNode } from '../api/volumes.ts';
import type { Listers } from './listers.ts';

export const NO_PROVISIONER = 'kubernetes.io/no-provisioner';

export function findClaim(listers: Listers, pod: Pod, name: string): PersistentVolumeClaim | undefined {
  return listers.get('persistentvolumeclaims', `${pod.metadata.namespace ?? ''}/${name}`);
}

/** Whether the claim names a volume and the volume controller has completed the binding. */
export function isFullyBound(claim: PersistentVolumeClaim): boolean {
  return !!claim.spec?.volumeName && claim.metadata.annotations?.[BIND_COMPLETED] !== undefined;
}

export function waitsForFirstConsumer(listers: Listers, claim: PersistentVolumeClaim): boolean {
  return listers.get('storageclasses', storageClassOf(claim))?.volumeBindingMode === 'WaitForFirstConsumer';
}

/** Orders claims by requested size, so that small claims do not take large volumes. */
export function byRequestedSize(a: PersistentVolumeClaim, b: PersistentVolumeClaim): number {
  return compareQuantities(storageOf(a.spec?.resources?.requests), storageOf(b.spec?.resources?.requests));
}

/** volume.FindMatchingVolume for a node: the volume reserved for the claim, else the smallest that is large enough. */
export function findMatchingVolume(
  claim: PersistentVolumeClaim,
  volumes: readonly PersistentVolume[],
  node: Node,
  taken: ReadonlySet<PersistentVolume>,
): PersistentVolume | undefined {
  let smallest: PersistentVolume | undefined;
  for (const volume of volumes) {
    if (taken.has(volume) || !couldHold(volume, claim)) continue;
    const reachable = volumeFitsNode(volume, node);
    if (isBoundTo(volume, claim)) return reachable ? volume : undefined;
    if (!reachable || !isAvailableFor(volume, claim)) continue;
    if (smallest === undefined || compareQuantities(storageOf(volume.spec?.capacity), storageOf(smallest.spec?.capacity)) < 0)
      smallest = volume;
  }
  return smallest;
}

/** Whether a driver that reports capacity has enough of it where the node can reach it (CSIStorageCapacity). */
export function hasEnoughCapacity(listers: Listers, claim: PersistentVolumeClaim, storageClass: StorageClass, node: Node): boolean {
  const request = claim.spec?.resources?.requests?.['storage'];
  if (request === undefined) return true;
  if (listers.get('csidrivers', storageClass.provisioner)?.spec.storageCapacity !== true) return true;
  const wanted = parseQuantity(request);
  return listers.list('csistoragecapacities').some((capacity) => {
    const limit = capacity.maximumVolumeSize ?? capacity.capacity;
    return (
      capacity.storageClassName === storageClass.metadata.name &&
      limit !== undefined &&
      compareQuantities(parseQuantity(limit), wanted) >= 0 &&
      capacity.nodeTopology !== undefined &&
      matchesSelector(selectorOf(capacity.nodeTopology), node.metadata.labels)
    );
  });
}
