// Looks up a pod's ResourceClaims in the scheduler's caches.
import type { Pod, ResourceResourceClaim } from '../../api/generated/types.ts';
import { keyFor } from '../../api/meta.ts';
import { claimOf, resourceClaimOwnerError, notCreatedYet } from '../../api/resource-claims.ts';
import type { Listers } from '../listers.ts';
import type { AssumedClaims } from './assumed-claims.ts';

/** Returns the pod's claims, or a message that says why one is not ready. */
export function claimsOfPod(pod: Pod, listers: Listers, assumed?: AssumedClaims): readonly ResourceResourceClaim[] | string {
  const claims: ResourceResourceClaim[] = [];
  for (const entry of pod.spec?.resourceClaims ?? []) {
    const reference = claimOf(pod, entry);
    if (reference === undefined) return notCreatedYet(pod);
    if (reference.name === undefined) continue;
    const key = keyFor(pod.metadata.namespace, reference.name);
    const claim = assumed?.get(key) ?? listers.get('resourceclaims', key);
    if (claim === undefined) return `could not find ResourceClaim "${key}"`;
    if (claim.metadata.deletionTimestamp !== undefined) return `resourceclaim "${reference.name}" is being deleted`;
    const problem = reference.isGenerated ? resourceClaimOwnerError(pod, claim) : undefined;
    if (problem !== undefined) return problem;
    claims.push(claim);
  }
  return claims;
}
