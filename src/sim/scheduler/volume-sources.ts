// Decides where each of a pod's unbound claims would get its volume on a node: from an existing PersistentVolume, or from a provisioner.
import type { CSIStorageCapacity, Node, PersistentVolume, PersistentVolumeClaim, StorageClass } from '../api/generated/types.ts';
import { compareQuantities, value } from '../api/quantity.ts';
import { matchesLabelSelector } from '../api/selectors.ts';
import {
  UNRESERVED_CRITERIA,
  SELECTED_NODE,
  BASIC_CRITERIA,
  storageOf,
  meetsCriteria,
  topologyAllowed,
  volumeFitsNode,
} from '../api/volumes.ts';
import type { Listers } from './listers.ts';

export const NO_VOLUME = "node(s) didn't find available persistent volumes to bind";
export const NO_SPACE = 'node(s) did not have enough free storage';

/** An unbound claim with WaitForFirstConsumer, and the data for binding it that is the same on every node. */
export interface UnboundClaim {
  readonly claim: PersistentVolumeClaim;
  readonly storageClass: StorageClass;
  /** The node for which provisioning has begun. */
  readonly selectedNode: string | undefined;
  /** The existing volumes that match the claim: first those reserved for it, then the available ones from the smallest up. */
  readonly matchingVolumes: readonly PersistentVolume[];
  /** The class's CSIStorageCapacity objects with room for the claim. Undefined without a storage request or capacity tracking. */
  readonly sufficientCapacities: readonly CSIStorageCapacity[] | undefined;
}

/** The largest volume that can be provisioned from a CSIStorageCapacity, in bytes; −1 if it reports no size. */
export const maxVolumeBytes = ({ maximumVolumeSize, capacity }: CSIStorageCapacity): number => value(maximumVolumeSize ?? capacity ?? -1);

export function unboundClaimOf(claim: PersistentVolumeClaim, storageClass: StorageClass, listers: Listers): UnboundClaim {
  const selectedNode = claim.metadata.annotations?.[SELECTED_NODE];
  const isOfClass = (name: string | undefined): boolean => name === storageClass.metadata.name;
  const volumes =
    selectedNode === undefined
      ? listers
          .list('persistentvolumes')
          .filter((volume) => isOfClass(volume.spec?.storageClassName) && meetsCriteria(volume, claim, BASIC_CRITERIA))
      : [];
  const available = volumes
    .filter((volume) => meetsCriteria(volume, claim, UNRESERVED_CRITERIA))
    .sort((a, b) => compareQuantities(storageOf(a.spec?.capacity), storageOf(b.spec?.capacity)));
  const request = claim.spec?.resources?.requests?.['storage'];
  const sufficientCapacities =
    request !== undefined && listers.get('csidrivers', storageClass.provisioner)?.spec.storageCapacity
      ? listers
          .list('csistoragecapacities')
          .filter((capacity) => isOfClass(capacity.storageClassName) && maxVolumeBytes(capacity) >= value(request))
      : undefined;
  return {
    claim,
    storageClass,
    selectedNode,
    matchingVolumes: [...volumes.filter((volume) => meetsCriteria(volume, claim, 'reserved')), ...available],
    sufficientCapacities,
  };
}

/** Claims with a selected node come first, and then the others from the smallest request up. */
export function byBindingOrder(a: UnboundClaim, b: UnboundClaim): number {
  const aNeedsNode = a.selectedNode === undefined;
  const bNeedsNode = b.selectedNode === undefined;
  const size = ({ claim }: UnboundClaim) => storageOf(claim.spec?.resources?.requests);
  return aNeedsNode && bNeedsNode ? compareQuantities(size(a), size(b)) : Number(aNeedsNode) - Number(bNeedsNode);
}

interface VolumePlan {
  /** The existing volumes to bind, each with its claim. */
  readonly bindings: ReadonlyMap<PersistentVolume, PersistentVolumeClaim>;
  readonly toProvision: readonly PersistentVolumeClaim[];
  /** Why the node cannot serve all claims. */
  readonly reason: string | undefined;
}

/**
 * Gives each claim, in order, the best volume that the node can access and no earlier claim took. The other claims are provisioned.
 *
 * Example: claims for 1Gi and 4Gi find volumes of 2Gi and 5Gi. On a node that can access both, each claim gets one. On a node that can
 * access only the 5Gi volume, the 1Gi claim takes it, and the 4Gi claim needs a provisioner.
 */
export function planVolumesOn(node: Node, claims: readonly UnboundClaim[]): VolumePlan {
  const bindings = new Map<PersistentVolume, PersistentVolumeClaim>();
  const toProvision: PersistentVolumeClaim[] = [];
  const isProvisioningElsewhere = claims.some(({ selectedNode }) => selectedNode !== undefined && selectedNode !== node.metadata.name);
  let reason = isProvisioningElsewhere ? NO_VOLUME : undefined;
  for (const unbound of claims) {
    const { claim, matchingVolumes } = unbound;
    // A claim with a reserved volume takes no other, even if the node cannot access the reserved one.
    const choice = matchingVolumes.find(
      (volume) => !bindings.has(volume) && (meetsCriteria(volume, claim, 'reserved') || volumeFitsNode(volume, node)),
    );
    if (choice && volumeFitsNode(choice, node)) bindings.set(choice, claim);
    else {
      toProvision.push(claim);
      reason ??= whyNotProvisionable(unbound, node);
    }
  }
  return { bindings, toProvision, reason };
}

function whyNotProvisionable(
  { storageClass: { provisioner, allowedTopologies }, sufficientCapacities }: UnboundClaim,
  { metadata: { labels } }: Node,
): string | undefined {
  if (!provisioner || provisioner === 'kubernetes.io/no-provisioner' || !topologyAllowed(allowedTopologies, labels)) return NO_VOLUME;
  return !sufficientCapacities ||
    sufficientCapacities.some(({ nodeTopology }) => nodeTopology && matchesLabelSelector(nodeTopology, labels))
    ? undefined
    : NO_SPACE;
}
