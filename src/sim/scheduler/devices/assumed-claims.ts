// Tracks claims that are allocated but not yet updated in the informer, from the binding cycle's write until the watch event arrives
// (models the assume cache and in-flight allocations of the scheduler's DRA manager).
import type { ResourceResourceClaim } from '../../api/generated/types.ts';
import { keyOf } from '../../api/meta.ts';

interface AssumedClaim {
  readonly claim: ResourceResourceClaim;
  readonly isWritten: boolean;
}

export class AssumedClaims {
  private claims = new Map<string, AssumedClaim>();

  clone(): AssumedClaims {
    const copy = new AssumedClaims();
    copy.claims = new Map(this.claims);
    return copy;
  }

  get(key: string): ResourceResourceClaim | undefined {
    return this.claims.get(key)?.claim;
  }

  isInFlight(key: string): boolean {
    return this.claims.get(key)?.isWritten === false;
  }

  values(): readonly ResourceResourceClaim[] {
    return Array.from(this.claims.values(), ({ claim }) => claim);
  }

  /** `isWritten`: the API server has stored the claim and assigned a resourceVersion. */
  assume(claim: ResourceResourceClaim, isWritten: boolean): void {
    this.claims.set(keyOf(claim), { claim, isWritten });
  }

  forget(key: string): void {
    this.claims.delete(key);
  }

  /** Records that the informer has observed this version of the claim, or its deletion. */
  observe(claim: ResourceResourceClaim, isDeleted: boolean): void {
    const known = this.claims.get(keyOf(claim));
    const isNewer = Number(claim.metadata.resourceVersion) >= Number(known?.claim.metadata.resourceVersion);
    if (isDeleted || (known?.isWritten === true && isNewer)) this.forget(keyOf(claim));
  }
}
