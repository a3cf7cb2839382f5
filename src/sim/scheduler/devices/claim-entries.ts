// The entries of a pod's `spec.resourceClaims`, each with the claim that the scheduler knows for it.
import type { Pod, ResourceResourceClaim } from '../../api/generated/types.ts';
import { keyFor } from '../../api/meta.ts';
import { claimOf, notCreatedYet, resourceClaimOwnerError } from '../../api/resource-claims.ts';
import type { Listers } from '../listers.ts';
import type { AssumedClaims } from './assumed-claims.ts';

interface ClaimEntry {
  /** Undefined until the claim has been generated, and if the pod turned out not to need one. */
  readonly key: string | undefined;
  readonly claim: ResourceResourceClaim | undefined;
  readonly origin: 'named' | 'generated' | 'pending';
}

/** The checks that a claim must pass before its pod can be scheduled. Each gives a message, or undefined if the entry passes. */
const CLAIM_CHECKS: readonly ((entry: ClaimEntry, pod: Pod) => string | undefined)[] = [
  ({ claim }) => (claim?.metadata.deletionTimestamp === undefined ? undefined : `resourceclaim "${claim.metadata.name}" is being deleted`),
  ({ claim, origin }, pod) => (claim && origin === 'generated' ? resourceClaimOwnerError(pod, claim) : undefined),
  ({ claim, key }) => (key !== undefined && !claim ? `could not find ResourceClaim "${key}"` : undefined),
  ({ origin }, pod) => (origin === 'pending' ? notCreatedYet(pod) : undefined),
];

/** An assumed claim is newer than the lister's, and hides it. */
export function claimEntries(pod: Pod, listers: Listers, assumed?: AssumedClaims): readonly ClaimEntry[] {
  return (pod.spec?.resourceClaims ?? []).map((entry) => {
    const reference = claimOf(pod, entry);
    const key = reference?.name === undefined ? undefined : keyFor(pod.metadata.namespace, reference.name);
    const claim = key === undefined ? undefined : (assumed?.get(key) ?? listers.get('resourceclaims', key));
    if (!reference) return { key, claim, origin: 'pending' };
    return { key, claim, origin: reference.isGenerated ? 'generated' : 'named' };
  });
}

export function firstClaimError(pod: Pod, entries: readonly ClaimEntry[]): string | undefined {
  return entries.flatMap((entry) => CLAIM_CHECKS.flatMap((rule) => rule(entry, pod) ?? []))[0];
}

export function claimsIn(entries: readonly ClaimEntry[]): readonly ResourceResourceClaim[] {
  return entries.flatMap(({ claim }) => claim ?? []);
}
