// The retention policy works through ownership: the garbage collector deletes a claim together with the pod or set that owns it.
import type { OwnerReference, PersistentVolumeClaim, Pod, StatefulSet } from '../../api/generated/types.ts';
import type { ApiObject } from '../../api/meta.ts';
import { controllerRef } from '../owners.ts';
import { slotOf } from './slots.ts';

export interface Ownership {
  readonly claim: PersistentVolumeClaim;
  /** The claim belongs to an earlier pod of this name and is about to be garbage collected, so a new pod must not use it. */
  readonly isOwnedByPreviousPod: boolean;
  /** Someone else controls the claim, so the policy does not apply. */
  readonly hasOtherController: boolean;
  /** The references that the claim should have, if its own are wrong. */
  readonly correctedOwners: readonly OwnerReference[] | undefined;
}

const refersTo = (reference: OwnerReference, { apiVersion, kind, metadata }: ApiObject): boolean =>
  reference.apiVersion === apiVersion && reference.kind === kind && reference.name === metadata.name;

/**
 * Compares a claim's owner references with those that `persistentVolumeClaimRetentionPolicy` calls for.
 *
 * Example: whenScaled and whenDeleted are both Delete, and the set is scaled from 3 to 2. The claims of web-0 and web-1 stay with the set.
 * That of web-2 is given to its pod, and so is deleted with it.
 */
export function ownershipOf(claim: PersistentVolumeClaim, set: StatefulSet, pod: Pod): Ownership {
  const references = claim.metadata.ownerReferences ?? [];
  const { whenScaled, whenDeleted } = set.spec?.persistentVolumeClaimRetentionPolicy ?? {};
  const possibleOwners: readonly ApiObject[] = [set, pod];
  /** Whether the claim refers to an earlier object with this owner's name. */
  const isStaleFor = (owner: ApiObject): boolean =>
    (references.find((each) => refersTo(each, owner)) ?? owner.metadata).uid !== owner.metadata.uid;
  const otherOwners = references.filter((each) => !possibleOwners.some((owner) => refersTo(each, owner)));
  const hasOutdatedUid = references.some((each) =>
    possibleOwners.some((owner) => refersTo(each, owner) && each.uid !== owner.metadata.uid),
  );
  const isStale = possibleOwners.some(isStaleFor);

  const hasOtherController =
    [whenScaled, whenDeleted].includes('Delete') && (hasOutdatedUid || otherOwners.some(({ controller }) => controller));
  const isDeletedWithPod = whenScaled === 'Delete' && !slotOf(set, pod).isWanted;
  const deletedWith = [...(isDeletedWithPod ? [pod] : []), ...(whenDeleted === 'Delete' ? [set] : [])];
  const wanted = hasOtherController ? [] : deletedWith.slice(0, 1).map(controllerRef);
  const actual = references.filter(({ uid }) => possibleOwners.some(({ metadata }) => metadata.uid === uid));
  const isCorrect = actual.length >= wanted.length && actual.every(({ uid, controller }) => controller && uid === wanted[0]?.uid);
  return {
    claim,
    isOwnedByPreviousPod: whenScaled === 'Delete' && isStaleFor(pod),
    hasOtherController,
    correctedOwners: isStale || isCorrect ? undefined : [...otherOwners, ...wanted],
  };
}
