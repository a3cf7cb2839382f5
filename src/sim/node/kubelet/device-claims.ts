// Dynamic resource allocation: drivers prepare a pod's claimed devices before its sandbox is created, and unprepare them after its
// containers stop (models pkg/kubelet/cm/dra).
//
// Binding conditions, `extendedResourceName` and eviction by device taints are not simulated. Containers see only the example driver's
// variables, and a restarted kubelet does not unprepare the claims from before its restart.
import type { Container, Pod, ResourceResourceClaim } from '../../api/generated/types.ts';
import { keyOf } from '../../api/meta.ts';
import { claimOf, resourceClaimOwnerError, isReservedFor, notCreatedYet } from '../../api/resource-claims.ts';
import { RESOURCE_CLAIMS } from '../../api/resources.ts';
import type { Context } from '../../kernel/actor.ts';
import type { DeviceClaimReference } from '../../wire/dra.ts';
import type { RpcError } from '../../wire/rpc.ts';
import { newCall, toRuntime, isPending } from './calls.ts';
import { fetchObject, forgetObject } from './objects.ts';
import type { Call, KubeletState, PodWorker, PreparedClaim } from './state.ts';

export type Preparation = 'ready' | 'waiting' | { readonly problem: string };

/** Fetches the pod's ResourceClaims from the API server. */
function readClaims(
  state: KubeletState,
  { pod, uid }: PodWorker,
  ctx: Context,
): readonly ResourceResourceClaim[] | Exclude<Preparation, 'ready'> {
  const claims: ResourceResourceClaim[] = [];
  const { namespace = '' } = pod.metadata;
  let waits = false;
  for (const entry of pod.spec?.resourceClaims ?? []) {
    const reference = claimOf(pod, entry);
    if (reference === undefined) return { problem: notCreatedYet(pod) };
    if (reference.name === undefined) continue;
    const found = fetchObject(state, ctx, RESOURCE_CLAIMS, namespace, reference.name, uid);
    if (found === 'waiting') {
      waits = true;
      continue;
    }
    const claim = found.object as ResourceResourceClaim | undefined;
    const problem = claim ? claimProblem(pod, claim, reference.isGenerated) : `fetch ResourceClaim ${reference.name}: ${found.problem}`;
    if (problem !== undefined) return { problem };
    if (claim) claims.push(claim);
  }
  return waits ? 'waiting' : claims;
}

function claimProblem(pod: Pod, claim: ResourceResourceClaim, isGenerated: boolean): string | undefined {
  const foreign = isGenerated ? resourceClaimOwnerError(pod, claim) : undefined;
  if (foreign !== undefined || isReservedFor(claim, pod)) return foreign;
  const { name, uid } = pod.metadata;
  return `pod ${name} (${uid}) is not allowed to use ResourceClaim ${claim.metadata.name} (${claim.metadata.uid})`;
}

/** Asks the drivers to prepare claims that no other pod has prepared. Each response resumes the pod's sync. */
export function prepareClaims(state: KubeletState, worker: PodWorker, ctx: Context): Preparation {
  const claims = readClaims(state, worker, ctx);
  if (claims === 'waiting') return claims;
  // Drop the cached claims, because another pod may be added to their consumers before the next read.
  for (const entry of worker.pod.spec?.resourceClaims ?? [])
    forgetObject(state, 'resourceclaims', worker.pod.metadata.namespace ?? '', claimOf(worker.pod, entry)?.name ?? '');
  if ('problem' in claims) return claims;
  const fresh = claims.filter((claim) => addUser(state, claim, worker.uid));
  const drivers = new Set(fresh.flatMap((claim) => driversOf(claim)));
  for (const driver of drivers)
    toRuntime(state, ctx, {
      type: 'dra-node-prepare-resources',
      requestId: newCall(state, ctx, 'prepare-claims', worker.uid, 0, driver),
      driver,
      claims: fresh.filter((claim) => driversOf(claim).includes(driver)).map(referenceOf),
    });
  return claims.every((claim) => (state.claims.get(keyOf(claim))?.awaits ?? []).length === 0) ? 'ready' : 'waiting';
}

function driversOf({ status }: ResourceResourceClaim): readonly string[] {
  return [...new Set((status?.allocation?.devices?.results ?? []).map(({ driver }) => driver))];
}

function referenceOf({ metadata: { namespace = '', name = '', uid = '' }, status }: ResourceResourceClaim): DeviceClaimReference {
  return { namespace, name, uid, devices: status?.allocation?.devices?.results ?? [] };
}

/** Returns the devices that a container gets from the pod's claims: a whole claim, or one request of it. */
export function devicesOf(state: KubeletState, { pod }: PodWorker, { resources }: Container): readonly DeviceClaimReference[] {
  return (resources?.claims ?? []).flatMap(({ name, request }) => {
    const entry = pod.spec?.resourceClaims?.find((each) => each.name === name);
    const claim = state.claims.get(`${pod.metadata.namespace}/${entry ? claimOf(pod, entry)?.name : ''}`)?.reference;
    const devices = claim?.devices.filter((each) => request === undefined || each.request.split('/')[0] === request);
    return claim && devices ? [{ ...claim, devices }] : [];
  });
}

/** Adds the pod to the claim's users. Returns true if the claim is new on this node and needs preparing. */
function addUser(state: KubeletState, claim: ResourceResourceClaim, uid: string): boolean {
  const known = state.claims.get(keyOf(claim));
  if (known && known.reference.uid === claim.metadata.uid) {
    if (!known.users.includes(uid)) state.claims.set(keyOf(claim), { ...known, users: [...known.users, uid] });
    return false;
  }
  const drivers = driversOf(claim);
  state.claims.set(keyOf(claim), { reference: referenceOf(claim), drivers, awaits: drivers, users: [uid] });
  return true;
}

/** Handles a driver's prepare response. Returns the pods that were waiting for it. */
export function onPrepared(state: KubeletState, { uid, detail: driver }: Call, error: RpcError | undefined): readonly string[] {
  const waiting = new Set<string>();
  for (const [key, claim] of state.claims) {
    if (claim.users[0] !== uid || !claim.awaits.includes(driver)) continue;
    for (const user of claim.users) waiting.add(user);
    // On error, forget the claim so that the next attempt starts over.
    if (error) state.claims.delete(key);
    else state.claims.set(key, { ...claim, awaits: claim.awaits.filter((name) => name !== driver) });
  }
  return [...waiting];
}

/** Unprepares the claims that no other pod on the node uses. Returns true if a response is pending. */
export function unprepareClaims(state: KubeletState, uid: string, ctx: Context): boolean {
  if (state.claims.size === 0) return false;
  const left: PreparedClaim[] = [];
  for (const [key, claim] of state.claims) {
    if (!claim.users.includes(uid)) continue;
    const users = claim.users.filter((user) => user !== uid);
    if (users.length > 0) state.claims.set(key, { ...claim, users });
    else {
      left.push(claim);
      state.claims.delete(key);
    }
  }
  for (const driver of new Set(left.flatMap(({ drivers }) => drivers)))
    toRuntime(state, ctx, {
      type: 'dra-node-unprepare-resources',
      requestId: newCall(state, ctx, 'unprepare-claims', uid, 0, driver),
      driver,
      claims: left.filter(({ drivers }) => drivers.includes(driver)).map(({ reference }) => reference),
    });
  return isPending(state, 'unprepare-claims', uid);
}
