// Checks whether a pod's ResourceClaims keep it from every node, and allocates devices on a given node to those that have none.
import type { AllocationResult, Node, Pod, ResourceResourceClaim } from '../../api/generated/types.ts';
import { keyOf } from '../../api/meta.ts';
import { canBeReserved, isReservedFor } from '../../api/resource-claims.ts';
import { matchesNodeSelector } from '../../api/selectors.ts';
import type { Handle } from '../framework/plugin.ts';
import { allocate } from './allocator.ts';
import { countersLeft } from './counters.ts';
import { deviceId, inventoryOf, poolsFor } from './inventory.ts';

type Claim = ResourceResourceClaim;

/** One way to serve a request. `rank` is its place among the request's alternatives, if it has any. */
interface RequestAlternative {
  readonly name: string;
  readonly className: string;
  readonly rank?: number;
}

export function alternativesOf({ spec }: Claim): readonly RequestAlternative[] {
  return (spec.devices?.requests ?? []).flatMap(({ name, exactly, firstAvailable }): readonly RequestAlternative[] =>
    exactly
      ? [{ name, className: exactly.deviceClassName }]
      : (firstAvailable ?? []).map((each, rank) => ({ name: `${name}/${each.name}`, className: each.deviceClassName, rank })),
  );
}

export const isAllocated = (claim: Claim): boolean => claim.status?.allocation !== undefined;

/** Whether the claim holds devices that the node cannot use. */
export function isUnavailableOn({ status }: Claim, node: Node): boolean {
  const selector = status?.allocation?.nodeSelector;
  return selector ? !matchesNodeSelector(selector, node) : false;
}

/** For a claim in each stage, the reasons why the pod cannot use it on any node. */
const BLOCKERS = {
  inFlight: (claim) => [`resource claim ${keyOf(claim)} is in the process of being allocated`],
  allocated: (claim, pod) => (canBeReserved(claim) || isReservedFor(claim, pod) ? [] : ['resourceclaim in use']),
  unallocated: (claim, _pod, { listers }) =>
    alternativesOf(claim)
      .filter(({ className }) => !listers.get('deviceclasses', className))
      .map(({ name, className }) => `request ${name}: device class ${className} does not exist`),
} satisfies Record<string, (claim: Claim, pod: Pod, handle: Handle) => readonly string[]>;

export function blockersOf(claim: Claim, pod: Pod, handle: Handle): readonly string[] {
  if (handle.assumedClaims?.isInFlight(keyOf(claim))) return BLOCKERS.inFlight(claim);
  return isAllocated(claim) ? BLOCKERS.allocated(claim, pod) : BLOCKERS.unallocated(claim, pod, handle);
}

/** Devices for the unallocated claims, in the order of the claims; undefined if the node has too few. Throws an AllocationError. */
type Allocator = (node: Node) => readonly AllocationResult[] | undefined;

/** Lists the free devices once, for all nodes. */
export function allocatorFor(unallocated: readonly Claim[], { listers, assumedClaims }: Handle): Allocator {
  if (unallocated.length === 0) return () => [];
  const listed = listers.list('resourceclaims').filter((claim) => !assumedClaims?.get(keyOf(claim)));
  const allocated = new Set<string>();
  for (const { status } of [...listed, ...(assumedClaims?.values() ?? [])])
    for (const { driver, pool, device, adminAccess } of status?.allocation?.devices?.results ?? [])
      if (adminAccess !== true) allocated.add(deviceId(driver, pool, device));
  const inventory = inventoryOf(listers.list('resourceslices'));
  const counters = countersLeft(inventory.pools, allocated);
  return (node) =>
    allocate(unallocated, { pools: poolsFor(inventory, node), allocated, counters, classOf: (name) => listers.get('deviceclasses', name) });
}
