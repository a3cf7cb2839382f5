// Decides where each of a pod's unbound claims would get its volume on a node: from an existing PersistentVolume, or from a provisioner.
import type { CSIStorageCapacity, Node, PersistentVolume, PersistentVolumeClaim, StorageClass } from '../api/generated/types.ts';
import { compareQuantities, value } from '../api/quantity.ts';
import { matchesLabelSelector } from '../api/selectors.ts';
import { ON_OFFER, SELECTED_NODE, USABLE, storageOf, suits, topologyAllowed, volumeFitsNode } from '../api/volumes.ts';
import type { Listers } from './listers.ts';

export const NO_VOLUME = "node(s) didn't find available persistent volumes to bind";
export const NO_SPACE = 'node(s) did not have enough free storage';

/** A claim that waits for its pod's node, and everything about it that does not depend on that node. */
export interface UnboundClaim {
  readonly claim: PersistentVolumeClaim;
  readonly storageClass: StorageClass;
  /** The node for which provisioning has begun. */
  readonly selectedNode: string | undefined;
  /** The existing volumes that would do, the best first: those reserved for the claim, then by size. */
  readonly choices: readonly PersistentVolume[];
  /** The pools with enough space. Undefined if space does not matter. */
  readonly pools: readonly CSIStorageCapacity[] | undefined;
}

/** The largest volume that a pool can make, in bytes; −1 if it does not say. */
export const poolLimit = ({ maximumVolumeSize, capacity }: CSIStorageCapacity): number => value(maximumVolumeSize ?? capacity ?? -1);

export function unboundClaimOf(claim: PersistentVolumeClaim, storageClass: StorageClass, listers: Listers): UnboundClaim {
  const selectedNode = claim.metadata.annotations?.[SELECTED_NODE];
  const isOfClass = (name: string | undefined): boolean => name === storageClass.metadata.name;
  const volumes =
    selectedNode === undefined
      ? listers.list('persistentvolumes').filter((volume) => isOfClass(volume.spec?.storageClassName) && suits(volume, claim, USABLE))
      : [];
  const available = volumes
    .filter((volume) => suits(volume, claim, ON_OFFER))
    .sort((a, b) => compareQuantities(storageOf(a.spec?.capacity), storageOf(b.spec?.capacity)));
  const request = claim.spec?.resources?.requests?.['storage'];
  const pools =
    request !== undefined && listers.get('csidrivers', storageClass.provisioner)?.spec.storageCapacity
      ? listers.list('csistoragecapacities').filter((pool) => isOfClass(pool.storageClassName) && poolLimit(pool) >= value(request))
      : undefined;
  return {
    claim,
    storageClass,
    selectedNode,
    choices: [...volumes.filter((volume) => suits(volume, claim, 'reserved')), ...available],
    pools,
  };
}

/** Claims that have a node come first. Of the others the smallest chooses first. */
export function byBindingOrder(a: UnboundClaim, b: UnboundClaim): number {
  const aNeedsNode = a.selectedNode === undefined;
  const bNeedsNode = b.selectedNode === undefined;
  const size = ({ claim }: UnboundClaim) => storageOf(claim.spec?.resources?.requests);
  return aNeedsNode && bNeedsNode ? compareQuantities(size(a), size(b)) : Number(aNeedsNode) - Number(bNeedsNode);
}

interface Sources {
  readonly taken: ReadonlyMap<PersistentVolume, PersistentVolumeClaim>;
  readonly provisioned: readonly PersistentVolumeClaim[];
  /** Why the node cannot serve all claims. */
  readonly reason: string | undefined;
}

/**
 * Gives each claim, in order, the best volume that the node can access and no earlier claim took. The other claims are provisioned.
 *
 * Example: claims for 1Gi and 4Gi find volumes of 2Gi and 5Gi. On a node that can access both, each claim gets one. On a node that can
 * access only the 5Gi volume, the 1Gi claim takes it, and the 4Gi claim needs a provisioner.
 */
export function sourcesOn(node: Node, claims: readonly UnboundClaim[]): Sources {
  const taken = new Map<PersistentVolume, PersistentVolumeClaim>();
  const provisioned: PersistentVolumeClaim[] = [];
  const isProvisioningElsewhere = claims.some(({ selectedNode }) => selectedNode !== undefined && selectedNode !== node.metadata.name);
  let reason = isProvisioningElsewhere ? NO_VOLUME : undefined;
  for (const unbound of claims) {
    const { claim, choices } = unbound;
    // A claim with a reserved volume takes no other, even where that one is out of reach.
    const choice = choices.find((volume) => !taken.has(volume) && (suits(volume, claim, 'reserved') || volumeFitsNode(volume, node)));
    if (choice && volumeFitsNode(choice, node)) taken.set(choice, claim);
    else {
      provisioned.push(claim);
      reason ??= whyNotProvisionable(unbound, node);
    }
  }
  return { taken, provisioned, reason };
}

function whyNotProvisionable(
  { storageClass: { provisioner, allowedTopologies }, pools }: UnboundClaim,
  { metadata: { labels } }: Node,
): string | undefined {
  if (!provisioner || provisioner === 'kubernetes.io/no-provisioner' || !topologyAllowed(allowedTopologies, labels)) return NO_VOLUME;
  return !pools || pools.some(({ nodeTopology }) => nodeTopology && matchesLabelSelector(nodeTopology, labels)) ? undefined : NO_SPACE;
}
