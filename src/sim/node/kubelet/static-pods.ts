// Static pods run from the kubelet's manifest directory, whether or not the API server is reachable (models pkg/kubelet/config file.go, and
// how pod workers and HandlePodCleanups treat such pods).
//
// Unlike on a real node, an invalid manifest is reported only once for each change, and a manifest's UID is ignored. A static pod that does
// not fit is rejected, and preempts nothing.
import type { Pod } from '../../api/generated/types.ts';
import { goQuote } from '#lib/go/format.ts';
import { keyOf } from '../../api/meta.ts';
import type { ApiObject } from '../../api/meta.ts';
import type { ApiResponse } from '../../wire/api.ts';
import type { Change } from '../../client/informer.ts';
import type { Context } from '../../kernel/actor.ts';
import type { ManifestsFound } from '../../wire/machine.ts';
import { STATIC_PODS } from '../machine/paths.ts';
import { log } from './log.ts';
import { readManifest } from './manifests.ts';
import { deleteMirror, onMirrorResponse } from './mirror-client.ts';
import { adoptMirror, isMirrored } from './mirror-pods.ts';
import { addPod, onPodRemoved } from './pods.ts';
import type { KubeletState, PodWorker, StaticPod } from './state.ts';
import { writeLater } from './status-manager.ts';
import { requestSync } from './sync.ts';
import { workerOf, nodeTimer, podTimer } from './state.ts';
import { byKey } from '#lib/base/order.ts';

/** fileCheckFrequency: the interval for rereading all files, regardless of inotify events. */
const LIST_US = 20_000_000;
/** housekeepingPeriod. */
const HOUSEKEEPING_US = 2_000_000;
/** A pod waits for an earlier pod of the same name to terminate, and rechecks after the pod worker back-off. */
const BACKOFF_US = 10_000_000;
const BACKOFF_JITTER_US = 5_000_000;
/** A pod's periodic sync interval. */
const RESYNC_US = 60_000_000;
const RESYNC_JITTER_US = 30_000_000;

const pathOf = ({ args }: KubeletState, file: string): string => `${args.settings?.staticPodPath ?? `/${STATIC_PODS}`}/${file}`;

/** Handles a listing of the manifest directory, processing each changed file separately. */
export function onManifestsFound(state: KubeletState, { files }: ManifestsFound, ctx: Context): void {
  // At startup, the listing is sent again after the runtime's initial list.
  if (!state.listed) return;
  const gone = [...state.manifests.keys()].filter((file) => files[file] === undefined);
  const changed = Object.keys(files).filter((file) => files[file] !== state.manifests.get(file)?.text);
  if (gone.length + changed.length === 0) return;
  for (const file of gone) {
    state.manifests.delete(file);
    for (const [key, each] of state.staticPods) if (each.file === file) setDesiredPod(state, key, '', undefined, ctx);
  }
  for (const file of changed.sort()) {
    const manifest = readManifest(pathOf(state, file), files[file] ?? '', state.nodeName, ctx.unixUs);
    state.manifests.set(file, manifest);
    if (manifest.pod) setDesiredPod(state, keyOf(manifest.pod), file, manifest.pod, ctx);
    else {
      const problem = `can't process config file ${goQuote(pathOf(state, file))}: ${manifest.problem}`;
      log(state, 'E', 'file.go:107', `"Unable to process watch event" err=${goQuote(problem)}`, ctx);
    }
  }
  if (state.manifestsTimer === 0)
    state.manifestsTimer = ctx.after(LIST_US - ((ctx.nowUs - state.startedUs) % LIST_US), nodeTimer('manifests'));
  runHousekeeping(state, ctx);
}

/** Processes all manifests together. If two define the same pod name, the last wins. An unreadable file loses its pod. */
export function listManifests(state: KubeletState, ctx: Context): void {
  state.manifestsTimer = 0;
  const wanted = new Map<string, { readonly file: string; readonly pod: Pod }>();
  for (const [file, { pod, problem }] of [...state.manifests].sort(byKey)) {
    if (pod) wanted.set(keyOf(pod), { file, pod });
    else
      log(state, 'E', 'file.go:186', `"Could not process manifest file" err=${goQuote(problem)} path=${goQuote(pathOf(state, file))}`, ctx);
  }
  for (const key of state.staticPods.keys()) if (!wanted.has(key)) setDesiredPod(state, key, '', undefined, ctx);
  for (const [key, { file, pod }] of wanted) setDesiredPod(state, key, file, pod, ctx);
  runHousekeeping(state, ctx);
}

/** Sets or clears the desired static pod for a name, and terminates the pod it replaces. */
function setDesiredPod(state: KubeletState, key: string, file: string, pod: Pod | undefined, ctx: Context): void {
  const before = state.staticPods.get(key);
  const uid = pod?.metadata.uid;
  if (before && before.pod?.metadata.uid === uid) return;
  if (before?.pod) onPodRemoved(state, before.pod.metadata.uid ?? '', ctx, -1);
  const other = workerOf(state, key);
  const waitsUntilUs = other && other.uid !== uid ? ctx.nowUs + BACKOFF_US + ctx.random.below(BACKOFF_JITTER_US) : 0;
  state.staticPods.set(key, { mirror: before?.mirror, isAsked: before?.isAsked ?? false, file, pod, waitsUntilUs });
}

/** Starts pods that no longer have to wait and deletes the mirrors of terminated pods. Reschedules itself until all have settled. */
export function runHousekeeping(state: KubeletState, ctx: Context): void {
  let isSettled = true;
  for (const [key, each] of state.staticPods) if (!reconcileStaticPod(state, key, each, ctx)) isSettled = false;
  if (!isSettled) scheduleHousekeeping(state, ctx);
}

function scheduleHousekeeping(state: KubeletState, ctx: Context): void {
  if (state.housekeepingTimer === 0) state.housekeepingTimer = ctx.after(HOUSEKEEPING_US, nodeTimer('housekeeping'));
}

function reconcileStaticPod(state: KubeletState, key: string, { pod, mirror, isAsked, waitsUntilUs }: StaticPod, ctx: Context): boolean {
  const worker = workerOf(state, key);
  if (worker) return !worker.gone;
  if (pod && ctx.nowUs < waitsUntilUs) return false;
  if (pod) addPod(state, pod, ctx);
  else if (!mirror) state.staticPods.delete(key);
  else if (!isAsked) deleteMirror(state, key, mirror, ctx);
  return true;
}

// ---- mirrors ----

/** Returns the worker of a desired static pod. */
function staticWorker({ pods, staticPods }: KubeletState, key: string): PodWorker | undefined {
  return pods.edit(staticPods.get(key)?.pod?.metadata.uid ?? '');
}

/** Syncs the static pods that started before the API server did, so that they get their mirror pods. */
export function syncStaticPods(state: KubeletState, ctx: Context): void {
  for (const key of state.staticPods.keys()) {
    const worker = staticWorker(state, key);
    if (worker) requestSync(state, worker, ctx);
  }
}

export function onMirrorChange(state: KubeletState, { type, object }: Change, ctx: Context): void {
  const key = keyOf(object);
  const known = state.staticPods.get(key);
  if (type !== 'deleted') adoptMirror(state, object as ApiObject as Pod);
  else if (known && known.mirror?.metadata.uid === object.metadata.uid) state.staticPods.set(key, { ...known, mirror: undefined });
  const worker = staticWorker(state, key);
  if (!worker) scheduleHousekeeping(state, ctx);
  else if (isMirrored(state.staticPods.get(key))) writeLater(worker, ctx);
  else requestSync(state, worker, ctx);
}

export function onMirrorWritten(
  state: KubeletState,
  kind: 'mirror-create' | 'mirror-delete',
  key: string,
  response: ApiResponse,
  ctx: Context,
): void {
  const isDone = onMirrorResponse(state, kind, key, response, ctx);
  const worker = staticWorker(state, key);
  if (!worker) scheduleHousekeeping(state, ctx);
  else if (kind === 'mirror-create' && isDone) writeLater(worker, ctx);
  else if (!isDone && worker.requeueTimer === 0) {
    worker.requeueTimer = ctx.after(RESYNC_US + ctx.random.below(RESYNC_JITTER_US), podTimer(worker.uid, 'requeue'));
  }
}
