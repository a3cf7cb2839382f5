// Resolves a pod's ResourceClaims and checks their ownership (models dynamic-resource-allocation/resourceclaim).
import type { Pod, PodResourceClaim, ResourceResourceClaim } from './generated/types.ts';
import { keyFor, keyOf } from './meta.ts';

/** The finalizer that prevents deletion of an allocated claim. */
export const CLAIM_FINALIZER = 'resource.kubernetes.io/delete-protection';
/** How many pods can share a claim. */
const MAX_CONSUMERS = 256;

export interface ClaimReference {
  /** Undefined if the pod turned out not to need a claim. */
  readonly name: string | undefined;
  /** True if the claim was generated from a template, in which case the pod must own it. */
  readonly isGenerated: boolean;
}

/** Resolves an entry of `spec.resourceClaims` to its claim. Returns undefined if the claim has not been generated yet. */
export function claimOf({ status }: Pod, { name, resourceClaimName }: PodResourceClaim): ClaimReference | undefined {
  if (resourceClaimName !== undefined) return { name: resourceClaimName, isGenerated: false };
  const generated = status?.resourceClaimStatuses?.find((each) => each.name === name);
  return generated && { name: generated.resourceClaimName, isGenerated: true };
}

export function notCreatedYet(pod: Pod): string {
  return `pod "${keyOf(pod)}": ResourceClaim not created yet`;
}

/** Returns an error if a claim has a generated claim's name but is not owned by the pod. */
export function resourceClaimOwnerError(pod: Pod, claim: ResourceResourceClaim): string | undefined {
  const isOwner = claim.metadata.ownerReferences?.some(({ controller, uid }) => controller === true && uid === pod.metadata.uid) ?? false;
  return isOwner ? undefined : `ResourceClaim ${keyOf(claim)} was not created for pod ${keyOf(pod)} (pod is not owner)`;
}

export function isReservedFor({ status }: ResourceResourceClaim, pod: Pod): boolean {
  return status?.reservedFor?.some(({ uid }) => uid === pod.metadata.uid) ?? false;
}

export function canBeReserved({ status }: ResourceResourceClaim): boolean {
  return (status?.reservedFor ?? []).length < MAX_CONSUMERS;
}

/** Adds the pod to the claim's reservedFor list. */
export function withReservation(claim: ResourceResourceClaim, { metadata: { name = '', uid = '' } }: Pod): ResourceResourceClaim {
  const consumers = [...(claim.status?.reservedFor ?? []), { resource: 'pods', name, uid }];
  return { ...claim, status: { ...claim.status, reservedFor: consumers } };
}

/** Returns the keys of a pod's claims, skipping those not generated yet. */
export function claimKeysOf(pod: Pod): readonly string[] {
  return (pod.spec?.resourceClaims ?? []).flatMap((entry) => {
    const name = claimOf(pod, entry)?.name;
    return name === undefined ? [] : [keyFor(pod.metadata.namespace, name)];
  });
}

/** A name without a domain belongs to the driver's domain. */
export function qualifiedParts(name: string, driver: string): readonly [domain: string, name: string] {
  const slash = name.indexOf('/');
  return slash < 0 ? [driver, name] : [name.slice(0, slash), name.slice(slash + 1)];
}
