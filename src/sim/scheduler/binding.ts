// The binding cycle: sequential writes for a scheduled pod, concurrent with later scheduling cycles.
import type { PersistentVolumeClaim, Pod, ResourceResourceClaim } from '../api/generated/types.ts';
import type { ApiObject, GroupVersionResource } from '../api/meta.ts';
import { keyFor, keyOf } from '../api/meta.ts';
import { PERSISTENT_VOLUMES, PERSISTENT_VOLUME_CLAIMS, PODS, RESOURCE_CLAIMS } from '../api/resources.ts';
import { BIND_COMPLETED, SELECTED_NODE } from '../api/volumes.ts';
import type { ApiResponse } from '../wire/api.ts';
import { createRequest, getRequest, patchRequest, updateRequest } from '../client/requests.ts';
import type { Context } from '../kernel/actor.ts';
import { withLatestVersion, isClaimWrite, rebaseWrite, writeProblem } from './devices/claim-writes.ts';
import { handleFailure } from './failure.ts';
import { objectEvent } from './framework/object-events.ts';
import type { BindWrite } from './framework/attempt.ts';
import { wake } from './event-handlers.ts';
import { recordEvent } from './record.ts';
import { identityOf } from './state.ts';
import type { Binding, SchedulerState, Tag } from './state.ts';

const RESOURCES: Readonly<Record<string, GroupVersionResource>> = {
  persistentvolumes: PERSISTENT_VOLUMES,
  persistentvolumeclaims: PERSISTENT_VOLUME_CLAIMS,
  resourceclaims: RESOURCE_CLAIMS,
};
const BINDING = 'pods/binding';
const NOMINATION = 'pods/status';
const VOLUMES_PERIOD_US = 1_000_000;
/** bindTimeoutSeconds of the plugin VolumeBinding. */
const VOLUMES_LIMIT_US = 600_000_000;

/** Timer that polls whether a pod's volumes are bound. */
export interface VolumesCheck {
  readonly type: 'volumes-check';
  readonly key: string;
  readonly uid: string;
  readonly untilUs: number;
}

/** Sends the first write. A pod that must wait for its volumes publishes its nominated node (NominatedNodeNameForExpectation). */
export function startBinding(state: SchedulerState, binding: Binding, ctx: Context): void {
  const {
    item: { key, pod },
    node,
    writes,
  } = binding;
  const tells = writes.length > 1 && pod.status?.nominatedNodeName !== node;
  const complete: Binding = tells
    ? {
        ...binding,
        writes: [{ verb: 'update', resource: NOMINATION, object: { ...pod, status: { nominatedNodeName: node } } as Pod }, ...writes],
      }
    : binding;
  state.bindings.set(key, complete);
  sendNext(state, complete, ctx);
}

/** Handles the API response to a write of the binding cycle. */
export function onBindAnswer(state: SchedulerState, key: string, uid: string, response: ApiResponse, ctx: Context): void {
  const binding = state.bindings.get(key);
  if (!binding || binding.item.pod.metadata.uid !== uid) return;
  const done = binding.writes[binding.next];
  if (done && isClaimWrite(done) && (binding.refreshes || response.code === 409)) return refresh(state, binding, done, response, ctx);
  // A failed nomination write does not fail the binding.
  if ((response.code < 200 || response.code >= 300) && done?.resource !== NOMINATION) return bindingFailed(state, binding, response, ctx);
  if (done?.allocates) state.assumedClaims.assume(response.body as ResourceResourceClaim, true);
  const writes = withLatestVersion(binding.writes, binding.next + 1, response.body as ApiObject);
  const next: Binding = { ...binding, writes, next: binding.next + 1 };
  if (done?.resource === BINDING) return onBound(state, next, ctx);
  const last = isVolumeWrite(done) && !isVolumeWrite(next.writes[next.next]);
  const waiting: Binding = { ...next, waitsForVolumes: last };
  state.bindings.set(key, waiting);
  if (last) scheduleVolumesCheck(waiting, ctx.nowUs + VOLUMES_LIMIT_US, ctx);
  else sendNext(state, waiting, ctx);
}

function isVolumeWrite(write: BindWrite | undefined): boolean {
  return write?.resource === 'persistentvolumes' || write?.resource === 'persistentvolumeclaims';
}

/** Re-reads a ResourceClaim after a conflict and retries the write. */
function refresh(state: SchedulerState, binding: Binding, write: BindWrite, { code, body }: ApiResponse, ctx: Context): void {
  const { item, next } = binding;
  const { namespace = '', name = '' } = write.object.metadata;
  if (!binding.refreshes) {
    state.bindings.set(item.key, { ...binding, refreshes: true });
    return state.client.request(ctx, getRequest(RESOURCE_CLAIMS, namespace, name), tagOf(binding), identityOf(state.flags));
  }
  if (code !== 200) return bindingFailed(state, binding, { code, body }, ctx);
  const again = rebaseWrite(write, body as ResourceResourceClaim, item.pod);
  if (typeof again === 'string') return abortBinding(state, binding, again, ctx);
  const current: Binding = { ...binding, refreshes: false, writes: binding.writes.with(next, again) };
  state.bindings.set(item.key, current);
  return sendNext(state, current, ctx);
}

function scheduleVolumesCheck({ item }: Binding, untilUs: number, ctx: Context): void {
  const check: VolumesCheck = { type: 'volumes-check', key: item.key, uid: item.pod.metadata.uid ?? '', untilUs };
  ctx.after(VOLUMES_PERIOD_US, check);
}

/** Checks whether the volumes are bound. BindPodVolumes polls every second, starting after one second. */
export function onVolumesCheck(state: SchedulerState, { key, uid, untilUs }: VolumesCheck, ctx: Context): void {
  const binding = state.bindings.get(key);
  if (!binding?.waitsForVolumes || binding.item.pod.metadata.uid !== uid) return;
  if (state.client.informer('pods').get(key)?.metadata.uid !== uid)
    return abortBinding(state, binding, 'binding volumes: pod does not exist any more', ctx);
  const reset = claimsOf(binding.item.pod).find((claim) => wasReset(state, binding, claim));
  if (reset !== undefined)
    return abortBinding(state, binding, `binding volumes: provisioning failed for PVC "${reset.slice(reset.indexOf('/') + 1)}"`, ctx);
  if (!claimsOf(binding.item.pod).every((claim) => isBound(state, claim))) {
    if (ctx.nowUs < untilUs) scheduleVolumesCheck(binding, untilUs, ctx);
    else abortBinding(state, binding, 'binding volumes: context deadline exceeded', ctx);
    return undefined;
  }
  const ready: Binding = { ...binding, waitsForVolumes: false };
  state.bindings.set(key, ready);
  return sendNext(state, ready, ctx);
}

/** The provisioner removes the selected-node annotation when it cannot provision a volume on that node. */
function wasReset(state: SchedulerState, { writes }: Binding, key: string): boolean {
  if (isBound(state, key) || !writes.some(({ resource, object }) => resource === 'persistentvolumeclaims' && keyOf(object) === key))
    return false;
  return state.listers.get('persistentvolumeclaims', key)?.metadata.annotations?.[SELECTED_NODE] === undefined;
}

function claimsOf(pod: Pod): readonly string[] {
  const namespace = pod.metadata.namespace ?? '';
  return (pod.spec?.volumes ?? []).flatMap((volume) => {
    if (volume.persistentVolumeClaim) return [keyFor(namespace, volume.persistentVolumeClaim.claimName)];
    return volume.ephemeral ? [keyFor(namespace, `${pod.metadata.name}-${volume.name}`)] : [];
  });
}

function isBound(state: SchedulerState, key: string): boolean {
  const claim = state.listers.get('persistentvolumeclaims', key) as PersistentVolumeClaim | undefined;
  return Boolean(claim?.spec?.volumeName) && claim?.metadata.annotations?.[BIND_COMPLETED] !== undefined;
}

function sendNext(state: SchedulerState, binding: Binding, ctx: Context): void {
  const write = binding.writes[binding.next];
  if (write) sendWrite(state, write, tagOf(binding), ctx);
}

function tagOf({ item }: Binding): Tag {
  return { kind: 'bind', key: item.key, uid: item.pod.metadata.uid ?? '' };
}

export function sendWrite(state: SchedulerState, write: BindWrite, tag: Tag, ctx: Context): void {
  state.client.request(ctx, requestFor(write), tag, identityOf(state.flags));
}

function requestFor({ resource, object }: BindWrite): ReturnType<typeof createRequest> {
  const { namespace = '', name = '' } = object.metadata;
  if (resource === BINDING) return createRequest(PODS, object, namespace, 'binding', name);
  if (resource === NOMINATION)
    return patchRequest(
      PODS,
      namespace,
      name,
      'strategic',
      { metadata: { uid: object.metadata.uid }, status: (object as Pod).status },
      'status',
    );
  const [plural = '', subresource] = resource.split('/');
  const gvr = RESOURCES[plural];
  if (!gvr) throw new Error(`a binding cycle cannot write ${resource}`);
  return updateRequest(gvr, object, subresource);
}

function onBound(state: SchedulerState, { item, node }: Binding, ctx: Context): void {
  state.bindings.delete(item.key);
  state.queue.done(item.key);
  recordEvent(
    state,
    { regarding: item.pod, type: 'Normal', reason: 'Scheduled', action: 'Binding', note: `Successfully assigned ${item.key} to ${node}` },
    ctx,
  );
}

function bindingFailed(state: SchedulerState, binding: Binding, { code, body }: Pick<ApiResponse, 'code' | 'body'>, ctx: Context): void {
  const message = (body as { readonly message?: string }).message ?? `code ${code}`;
  const write = binding.writes[binding.next];
  abortBinding(state, binding, write && isClaimWrite(write) ? writeProblem(write, message) : message, ctx);
}

/** Releases the pod's devices and its claim reservations (Unreserve). */
function unreserve(state: SchedulerState, { item, writes, next }: Binding, ctx: Context): void {
  for (const [at, { resource, object }] of writes.entries()) {
    if (resource !== 'resourceclaims/status') continue;
    const { namespace = '', name = '', uid } = object.metadata;
    if (at >= next) state.assumedClaims.forget(keyOf(object));
    else {
      const patch = { metadata: { uid }, status: { reservedFor: [{ $patch: 'delete', uid: item.pod.metadata.uid }] } };
      state.client.request(ctx, patchRequest(RESOURCE_CLAIMS, namespace, name, 'strategic', patch, 'status'), { kind: 'status' });
    }
  }
}

/** Forgets the assumed pod, which may unblock other pods, and retries it after a backoff. */
function abortBinding(state: SchedulerState, binding: Binding, message: string, ctx: Context): void {
  const { item } = binding;
  state.bindings.delete(item.key);
  state.cache.forgetPod(item.key);
  unreserve(state, binding, ctx);
  wake(state, objectEvent('AssignedPod', 'Delete'), item.pod as ApiObject, undefined, ctx);
  const write = binding.writes[binding.next];
  const plugin =
    write?.resource === BINDING && !binding.waitsForVolumes
      ? 'binding rejected: running Bind plugin "DefaultBinder"'
      : `running PreBind plugin "${isClaimWrite(write) && !binding.waitsForVolumes ? 'DynamicResources' : 'VolumeBinding'}"`;
  handleFailure(
    state,
    item,
    { reason: 'SchedulerError', message: `${plugin}: ${message}`, unschedulablePlugins: [], nominate: undefined },
    { kind: 'status' },
    ctx,
  );
}
