import { formatTime } from '../../../base/time.ts';
import type { AllocationResult, Node, Pod, ResourceResourceClaim } from '../../api/generated/types.ts';
import type { ApiObject } from '../../api/meta.ts';
import { keyOf } from '../../api/meta.ts';
import { canBeReserved, CLAIM_FINALIZER, isReservedFor, withReservation } from '../../api/resource-claims.ts';
import { matchesNodeSelector } from '../../api/selectors.ts';
import { allocate } from '../devices/allocator.ts';
import { AllocationError } from '../devices/allocation-error.ts';
import { claimEntries, claimsIn, firstObstacle } from '../devices/claim-entries.ts';
import { countersLeft } from '../devices/counters.ts';
import type { Counters } from '../devices/counters.ts';
import { deviceId, inventoryOf, poolsFor } from '../devices/inventory.ts';
import type { Inventory } from '../devices/inventory.ts';
import { Action } from '../framework/events.ts';
import type { EventRegistration } from '../framework/events.ts';
import { normalizeByMax } from '../framework/plugin.ts';
import type { Handle, Plugin, PostFilterContext, PostFilterResult, PreFilterResult } from '../framework/plugin.ts';
import type { BindWrite } from '../framework/attempt.ts';
import type { Status } from '../framework/status.ts';
import { status, unresolvable, unschedulable } from '../framework/status.ts';
import type { Listers } from '../listers.ts';
import type { NodeInfo } from '../node-info.ts';
import type { PodInfo } from '../pod-info.ts';

const NAME = 'DynamicResources';
const SKIP = { status: status(NAME, 'Skip') };
const NO_STATE = { status: status(NAME, 'Error', 'not found') };
const NO_CLAIMS = { status: unschedulable(NAME, 'no new claims to deallocate') };
const STILL_UNSCHEDULABLE = { status: unschedulable(NAME, 'still not schedulable') };
const DEALLOCATED = unschedulable(NAME, 'deallocation of ResourceClaim completed');
const MAX_ALTERNATIVES = 8;
const CANNOT_ALLOCATE = unresolvable(NAME, 'cannot allocate all claims');
const NOT_AVAILABLE = unresolvable(NAME, 'resourceclaim not available on the node');

export interface DeviceState {
  readonly claims: readonly ResourceResourceClaim[];
  readonly toAllocate: readonly ResourceResourceClaim[];
  readonly inventory: Inventory;
  /** IDs of allocated devices. */
  readonly allocated: ReadonlySet<string>;
  readonly counters: Counters;
  /** By node: an allocation for each claim that needs one. */
  readonly decisions: Map<string, readonly AllocationResult[]>;
}

/** Returns why the claim makes the pod unschedulable on every node, if it does. */
function claimProblem({ listers, assumedClaims }: Handle, pod: Pod, claim: ResourceResourceClaim): string | undefined {
  const key = keyOf(claim);
  if (assumedClaims?.isInFlight(key)) return `resource claim ${key} is in the process of being allocated`;
  if (claim.status?.allocation !== undefined) return canBeReserved(claim) || isReservedFor(claim, pod) ? undefined : 'resourceclaim in use';
  for (const { name, exactly, firstAvailable = [] } of claim.spec.devices?.requests ?? []) {
    const forms = exactly ? [{ name, wanted: exactly }] : firstAvailable.map((wanted) => ({ name: `${name}/${wanted.name}`, wanted }));
    const missing = forms.find(({ wanted }) => listers.get('deviceclasses', wanted.deviceClassName) === undefined);
    if (missing) return `request ${missing.name}: device class ${missing.wanted.deviceClassName} does not exist`;
  }
  return undefined;
}

function allocatedDevices({ listers, assumedClaims }: Handle): ReadonlySet<string> {
  const claims = [
    ...listers.list('resourceclaims').filter((claim) => !assumedClaims?.get(keyOf(claim))),
    ...(assumedClaims?.values() ?? []),
  ];
  const results = claims.flatMap(({ status: told }) => told?.allocation?.devices?.results ?? []);
  return new Set(
    results.filter(({ adminAccess }) => adminAccess !== true).map(({ driver, pool, device }) => deviceId(driver, pool, device)),
  );
}

function preFilter(handle: Handle, { pod }: PodInfo): PreFilterResult<DeviceState> {
  if (pod.spec?.resourceClaims === undefined) return SKIP;
  const entries = claimEntries(pod, handle.listers, handle.assumedClaims);
  const obstacle = firstObstacle(pod, entries);
  if (obstacle !== undefined) return { status: unresolvable(NAME, obstacle) };
  const claims = claimsIn(entries);
  if (claims.length === 0) return SKIP;
  for (const claim of claims) {
    const problem = claimProblem(handle, pod, claim);
    if (problem !== undefined) return { status: unresolvable(NAME, problem) };
  }
  const toAllocate = claims.filter((claim) => claim.status?.allocation === undefined);
  const inventory = inventoryOf(handle.listers.list('resourceslices'));
  const allocated = toAllocate.length > 0 ? allocatedDevices(handle) : new Set<string>();
  return { state: { claims, toAllocate, inventory, allocated, counters: countersLeft(inventory.pools, allocated), decisions: new Map() } };
}

function isAvailableOn({ status: told }: ResourceResourceClaim, node: Node): boolean {
  const selector = told?.allocation?.nodeSelector;
  return selector === undefined || matchesNodeSelector(selector, node);
}

function filter({ listers }: Handle, state: DeviceState, { node, name }: NodeInfo): Status | undefined {
  if (node === undefined) return undefined;
  if (state.toAllocate.length > 0) {
    const means = {
      pools: poolsFor(state.inventory, node),
      allocated: state.allocated,
      counters: state.counters,
      classOf: (className: string) => listers.get('deviceclasses', className),
    };
    try {
      const found = allocate(state.toAllocate, means);
      if (found === undefined) return CANNOT_ALLOCATE;
      state.decisions.set(name, found);
    } catch (error) {
      if (!(error instanceof AllocationError)) throw error;
      return status(NAME, error.code, error.message);
    }
  }
  return state.claims.every((claim) => isAvailableOn(claim, node)) ? undefined : NOT_AVAILABLE;
}

/** Reserve and PreBind: writes each claim's allocation and adds the pod to its reservedFor list. */
function preBind(state: DeviceState | undefined, { pod }: PodInfo, node: NodeInfo, { unixUs }: Handle): readonly BindWrite[] {
  return (state?.claims ?? []).flatMap((claim): readonly BindWrite[] => {
    if (isReservedFor(claim, pod)) return [];
    const allocation = state?.decisions.get(node.name)?.[state.toAllocate.indexOf(claim)];
    if (allocation === undefined) return [{ verb: 'update', resource: 'resourceclaims/status', object: withReservation(claim, pod) }];
    const { finalizers = [] } = claim.metadata;
    const kept = finalizers.includes(CLAIM_FINALIZER)
      ? claim
      : { ...claim, metadata: { ...claim.metadata, finalizers: [...finalizers, CLAIM_FINALIZER] } };
    const allocated = { ...kept, status: { ...kept.status, allocation: { ...allocation, allocationTimestamp: formatTime(unixUs) } } };
    const writeStatus: BindWrite = {
      verb: 'update',
      resource: 'resourceclaims/status',
      object: withReservation(allocated, pod),
      allocates: true,
    };
    return kept === claim ? [writeStatus] : [{ verb: 'update', resource: 'resourceclaims', object: kept }, writeStatus];
  });
}

/** Deallocates a claim that no other pod uses and whose devices are on nodes where this pod cannot run. */
function postFilter(context: PostFilterContext): PostFilterResult {
  if (!context.preFilterRan(NAME)) return NO_STATE;
  const { handle, pod: info } = context;
  if (info.pod.spec?.resourceClaims === undefined) return NO_CLAIMS;
  const entries = claimEntries(info.pod, handle.listers, handle.assumedClaims);
  const claims = claimsIn(entries);
  const refused = context.rejectedNodes('UnschedulableAndUnresolvable');
  // If PreFilter rejected the pod, no node was evaluated, and the real plugin has no claims in its state.
  const wereLookedAt = refused.length > 0 || context.rejectedNodes('Unschedulable').length > 0;
  if (firstObstacle(info.pod, entries) !== undefined || claims.length === 0 || !wereLookedAt) return NO_CLAIMS;
  const nodes = refused.filter(({ name }) => context.rejectionOf(name) === NOT_AVAILABLE);
  const stuck = claims.find(
    (claim) =>
      (claim.status?.reservedFor ?? []).every(({ uid }) => uid === info.uid) &&
      nodes.some(({ node }) => node !== undefined && !isAvailableOn(claim, node)),
  );
  if (!stuck) return STILL_UNSCHEDULABLE;
  const free: ResourceResourceClaim = { ...stuck, status: {} };
  return { status: DEALLOCATED, writes: [{ verb: 'update', resource: 'resourceclaims/status', object: free }] };
}

/** Prefers nodes that satisfy earlier alternatives of a request: the first scores 8, the second 7, and so on. */
function rank(state: DeviceState, node: string): number {
  const served = (state.decisions.get(node) ?? []).map(({ devices }) => new Set(devices?.results?.map(({ request }) => request)));
  let score = 0;
  for (const [at, claim] of state.toAllocate.entries())
    for (const { name, firstAvailable = [] } of claim.spec.devices?.requests ?? [])
      for (const [place, alternative] of firstAvailable.entries())
        if (served[at]?.has(`${name}/${alternative.name}`)) score += MAX_ALTERNATIVES - place;
  return score;
}

// ---- queueing hints ----

/** Whether one of the pod's claims changed, or another claim released its devices. */
function claimMayHelp(pod: Pod, before: ApiObject | undefined, after: ApiObject | undefined, listers: Listers): boolean {
  const entries = claimEntries(pod, listers);
  if (firstObstacle(pod, entries) !== undefined) return false;
  const old = (before as ResourceResourceClaim | undefined)?.status;
  const now = (after as ResourceResourceClaim | undefined)?.status;
  if (old?.allocation !== undefined && now?.allocation === undefined) return true;
  if (!claimsIn(entries).some(({ metadata }) => metadata.uid === after?.metadata.uid)) return false;
  return before === undefined || JSON.stringify(old) !== JSON.stringify(now);
}

const EVENTS: readonly EventRegistration[] = [
  { resource: 'Node', action: Action.Add | Action.UpdateNodeLabel | Action.UpdateNodeAllocatable },
  { resource: 'ResourceClaim', action: Action.Add | Action.UpdateOther, hint: claimMayHelp },
  {
    resource: 'UnscheduledPod',
    action: Action.UpdatePodGeneratedResourceClaim,
    hint: (pod, _before, after, listers) =>
      pod.metadata.uid === after?.metadata.uid && firstObstacle(after as Pod, claimEntries(after as Pod, listers)) === undefined,
  },
  { resource: 'DeviceClass', action: Action.Add | Action.UpdateOther },
  { resource: 'ResourceSlice', action: Action.Add | Action.UpdateOther },
];

/** Models DynamicResources: allocates devices for a pod's claims on the chosen node. */
export const dynamicResources: Plugin<DeviceState, DeviceState | undefined> = {
  name: NAME,
  events: EVENTS,
  preEnqueue(pod, listers) {
    if (pod.spec?.resourceClaims === undefined) return undefined;
    const obstacle = firstObstacle(pod, claimEntries(pod, listers));
    return obstacle === undefined ? undefined : unresolvable(NAME, obstacle);
  },
  preFilter,
  filter: (state, _pod, node, handle) => filter(handle, state, node),
  postFilter,
  score: (state, _pod, slot, { cache }) => (state ? rank(state, cache.at(slot).name) : 0),
  scoresAllZero: (state) => state === undefined,
  normalizeScore(state, scores) {
    if (state) normalizeByMax(scores, false);
  },
  normalization: 'byMax',
  preBind,
};
