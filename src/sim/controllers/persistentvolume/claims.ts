// Helpers that inspect and match claims, volumes and StorageClasses (models component-helpers storage/volume).
import type { PersistentVolume, PersistentVolumeClaim, StorageClass } from '../../api/generated/types.ts';
import type { ApiObject } from '../../api/meta.ts';
import { compareQuantities } from '../../api/quantity.ts';
import { UNRESERVED_CRITERIA, SELECTED_NODE, BASIC_CRITERIA, storageClassOf, storageOf, meetsCriteria } from '../../api/volumes.ts';
import type { VolumeCriterion } from '../../api/volumes.ts';
import type { Informer } from '../../client/informer.ts';

export const BOUND_BY_CONTROLLER = 'pv.kubernetes.io/bound-by-controller';
export const PROVISIONED_BY = 'pv.kubernetes.io/provisioned-by';
export const STORAGE_PROVISIONER = 'volume.kubernetes.io/storage-provisioner';
export const BETA_STORAGE_PROVISIONER = 'volume.beta.kubernetes.io/storage-provisioner';
const DEFAULT_CLASS = 'storageclass.kubernetes.io/is-default-class';
const BETA_DEFAULT_CLASS = 'storageclass.beta.kubernetes.io/is-default-class';

export function hasAnnotation(object: ApiObject, annotation: string): boolean {
  return object.metadata.annotations?.[annotation] !== undefined;
}

export function withAnnotations<T extends ApiObject>(object: T, annotations: Readonly<Record<string, string>>): T {
  return { ...object, metadata: { ...object.metadata, annotations: { ...object.metadata.annotations, ...annotations } } };
}

/** Whether the claim's StorageClass uses WaitForFirstConsumer. */
export function delaysBinding(claim: PersistentVolumeClaim, classes: Informer): boolean {
  return (classes.get(storageClassOf(claim)) as StorageClass | undefined)?.volumeBindingMode === 'WaitForFirstConsumer';
}

/** Whether the scheduler has selected a node to provision the volume for. */
export function hasSelectedNode(claim: PersistentVolumeClaim): boolean {
  return hasAnnotation(claim, SELECTED_NODE);
}

/** The newest class that is marked as default. */
export function defaultClass(classes: Informer): StorageClass | undefined {
  let newest: StorageClass | undefined;
  const rank = ({ metadata: { creationTimestamp = '', name = '' } }: StorageClass): readonly [string, string] => [creationTimestamp, name];
  classes.objects.forEach((object) => {
    const candidate = object as StorageClass;
    const { annotations } = candidate.metadata;
    if (annotations?.[DEFAULT_CLASS] !== 'true' && annotations?.[BETA_DEFAULT_CLASS] !== 'true') return;
    if (!newest) {
      newest = candidate;
      return;
    }
    const [created, name] = rank(candidate);
    const [newestCreated, newestName] = rank(newest);
    if (created > newestCreated || (created === newestCreated && name < newestName)) newest = candidate;
  });
  return newest;
}

const MISMATCHES: readonly (readonly [VolumeCriterion, string])[] = [
  ['size', 'requested PV is too small'],
  ['class', 'storageClassName does not match'],
  ['mode', 'incompatible volumeMode'],
  ['access', 'incompatible accessMode'],
];

/** Returns the reason that the volume named by a claim cannot satisfy it, or undefined if it can. */
export function mismatch(volume: PersistentVolume, claim: PersistentVolumeClaim): string | undefined {
  return MISMATCHES.find(([criterion]) => !meetsCriteria(volume, claim, criterion))?.[1];
}

/**
 * Finds a volume for a claim without volumeName: a pre-bound one, or else the smallest of those with the fewest access modes.
 * With delayed binding only a pre-bound one matches, because the scheduler chooses.
 */
export function findVolume(
  claim: PersistentVolumeClaim,
  volumes: Iterable<PersistentVolume>,
  delayed: boolean,
): PersistentVolume | undefined {
  let best: PersistentVolume | undefined;
  for (const volume of volumes) {
    if (!meetsCriteria(volume, claim, 'access') || !meetsCriteria(volume, claim, BASIC_CRITERIA)) continue;
    if (meetsCriteria(volume, claim, 'reserved')) return volume;
    if (!delayed && meetsCriteria(volume, claim, UNRESERVED_CRITERIA) && (!best || isBetter(volume, best))) best = volume;
  }
  return best;
}

function isBetter(a: PersistentVolume, b: PersistentVolume): boolean {
  const modes = (a.spec?.accessModes?.length ?? 0) - (b.spec?.accessModes?.length ?? 0);
  if (modes !== 0) return modes < 0;
  const size = compareQuantities(storageOf(a.spec?.capacity), storageOf(b.spec?.capacity));
  return size !== 0 ? size < 0 : (a.metadata.name ?? '') < (b.metadata.name ?? '');
}
