// The pod worker runs one sync at a time, in the real kubelet's order: status, network, volumes, sandbox, containers. On termination it
// stops the pod and then cleans up after it. A sync that waits for a response is stored as the worker's phase, and `advance` resumes it.
import { planActions } from './action-plan.ts';
import { parseTime } from '#lib/base/time.ts';
import type { PodStatus, RuntimeClass } from '../../api/generated/types.ts';
import { goQuote } from '#lib/go/format.ts';
import { RUNTIME_CLASSES } from '../../api/resources.ts';
import type { Context } from '../../kernel/actor.ts';
import type { RunPodSandboxResponse, StopPodSandboxResponse } from '../../wire/cri.ts';
import type { RpcError } from '../../wire/rpc.ts';
import { beginResize, isResized, reviewResize } from './actuation.ts';
import { errorText, newCall, toRuntime, isPending } from './calls.ts';
import { checkPullSecrets } from './pull-secrets.ts';
import { formatPod, isHostNetwork, isRunning, setView } from './containers.ts';
import { prepareClaims, unprepareClaims } from './device-claims.ts';
import { advanceDevices, unpublishVolumes } from './csi-volumes.ts';
import { podEvent } from './events.ts';
import { logSyncError } from './log.ts';
import { areKilled, killAll, killContainer, removeContainers, shortenGrace } from './kill.ts';
import { reconcileMirror } from './mirror-client.ts';
import { unwatchObjects } from './object-changes.ts';
import { fetchObject } from './objects.ts';
import { explainActions, explainAction } from './pod-actions.ts';
import type { PodActions } from './pod-actions.ts';
import { isTerminal } from './pod-status.ts';
import { stopProbes, syncProbes } from './prober.ts';
import { relistPod, untilRelistUs } from './pleg.ts';
import { qosClassOf } from '../../api/qos.ts';
import { isRestartingAll, killForRestartAll, removeForRestartAll } from './restart-all.ts';
import { advanceStart, beginStart } from './start.ts';
import { countStart, podTimer } from './state.ts';
import type { KubeletState, PodWorker } from './state.ts';
import { hasStorageLimits } from './storage-limits.ts';
import { refreshStatus, sandboxReady, terminateStatus } from './status-manager.ts';
import { writeVolumes } from './volume-files.ts';
import { areMounted, mountPending, scheduleMount } from './volumes.ts';

const NO_LABELS: Readonly<Record<string, string>> = {};
/** A failed sync is retried after ERROR_BACKOFF_US or when its back-off ends, but no later than the periodic resync. */
const ERROR_BACKOFF_US = 10_000_000;
const RESYNC_US = 60_000_000;
const TRANSIENT_BACKOFF_US = 1_000_000;
const UNMOUNT_US = 60_000;
const UNMOUNT_JITTER_US = 80_000;
const DEADLINE_EXCEEDED = 'DeadlineExceeded';
const NETWORK_NOT_READY = 'network is not ready';

/** Syncs the pod now, or again after the sync under way. */
export function requestSync(state: KubeletState, worker: PodWorker, ctx: Context, again = false): void {
  if (hasEnded(worker)) return;
  if (worker.busy) worker.pending = true;
  else sync(state, worker, ctx, again);
}

/** Handles a relist. A change triggers a sync in addition to any that was waiting for the relist, so two may run. */
export function onPodRelisted(state: KubeletState, worker: PodWorker, ctx: Context): void {
  const hasNews = relistPod(state, worker, ctx);
  if (hasEnded(worker)) advance(state, worker, ctx);
  else if (hasNews || worker.pending) requestSync(state, worker, ctx, hasNews && worker.pending);
}

export function hasEnded(worker: Readonly<PodWorker>): boolean {
  return worker.phase === 'terminating' || worker.phase === 'unmounting' || worker.phase === 'terminated' || worker.phase === 'rejected';
}

function sync(state: KubeletState, worker: PodWorker, ctx: Context, again = false): void {
  worker.busy = true;
  worker.pending = again;
  worker.syncError = false;
  worker.backoffUntilUs = 0;
  worker.kills = [];
  if (worker.requeueTimer !== 0) ctx.cancel(worker.requeueTimer);
  worker.requeueTimer = 0;
  reviewResize(state, worker, ctx);
  const status = refreshStatus(state, worker, ctx);
  if (failPastDeadline(state, worker, status, ctx)) return;
  syncProbes(worker, ctx);
  if (isTerminal(status.phase)) {
    tearDownCompleted(state, worker, ctx);
    return;
  }
  if (state.seat) {
    worker.busy = false;
    return;
  }
  if (state.networkTrouble !== '' && !isHostNetwork(worker.pod)) {
    podEvent(state, ctx, worker.pod, 'Warning', 'NetworkNotReady', `${NETWORK_NOT_READY}: ${state.networkTrouble}`);
    endSync(state, worker, ctx, TRANSIENT_BACKOFF_US);
    return;
  }
  reconcileMirror(state, worker.key, ctx);
  worker.phase = 'mountingVolumes';
  if (!areMounted(worker)) {
    explainAction(worker, ctx, 'mountVolumes', { volumes: worker.volumes.length });
    scheduleMount(worker, ctx);
    return;
  }
  startActions(state, worker, ctx);
}

/** activeDeadlineSeconds: a pod that has been active for too long fails (models active_deadline.go). */
function failPastDeadline(state: KubeletState, worker: PodWorker, status: PodStatus, ctx: Context): boolean {
  const seconds = worker.pod.spec?.activeDeadlineSeconds;
  if (seconds === undefined || isTerminal(status.phase)) return false;
  const leftUs = (parseTime(status.startTime ?? '') ?? ctx.unixUs) + seconds * 1_000_000 - ctx.unixUs;
  if (leftUs > 0) {
    if (worker.deadlineTimer === 0) worker.deadlineTimer = ctx.after(leftUs, podTimer(worker.uid, 'deadline'));
    return false;
  }
  worker.failure = { reason: DEADLINE_EXCEEDED, message: 'Pod was active on the node longer than the specified deadline' };
  recordDeadlineEvent(state, worker, ctx);
  tearDownCompleted(state, worker, ctx);
  return true;
}

/** Tears down a completed pod after the next relist, since every sync waits for one. */
function tearDownCompleted(state: KubeletState, worker: PodWorker, ctx: Context): void {
  if (worker.finished) {
    shutDownPod(state, worker, ctx, 'podFinished');
    return;
  }
  worker.finished = true;
  worker.busy = false;
  worker.phase = 'waiting';
  requeueAfter(worker, untilRelistUs(state, ctx), ctx);
}

/** Records a DeadlineExceeded event for each status generated after the deadline. */
function recordDeadlineEvent(state: KubeletState, { failure, pod }: PodWorker, ctx: Context): void {
  if (failure?.reason === DEADLINE_EXCEEDED) podEvent(state, ctx, pod, 'Normal', DEADLINE_EXCEEDED, failure.message);
}

/** Runs the volume reconciler for a pod that is waiting for its volumes. */
export function mountNow(state: KubeletState, worker: PodWorker, ctx: Context): void {
  if (worker.phase !== 'mountingVolumes') return;
  const problem = mountPending(state, worker, ctx);
  if (problem !== undefined) {
    podEvent(state, ctx, worker.pod, 'Warning', 'FailedMount', `Unable to attach or mount volumes: ${problem}`);
    worker.syncError = true;
    logSyncError(state, worker, problem, ctx);
    endSync(state, worker, ctx);
    return;
  }
  advanceDevices(state, worker, ctx);
  advance(state, worker, ctx);
}

/** Resumes the worker's current phase if the step it was waiting for has completed. */
export function advance(state: KubeletState, worker: PodWorker, ctx: Context): void {
  if (worker.endRequested && !hasEnded(worker) && isBetweenSteps(worker)) {
    shutDownPod(state, worker, ctx, 'podDeleted');
    return;
  }
  switch (worker.phase) {
    case 'mountingVolumes':
      if (worker.busy && areMounted(worker)) startActions(state, worker, ctx);
      return;
    case 'killingContainers':
      if (areKilled(worker)) continueActions(state, worker, ctx);
      return;
    case 'killingPod':
      if (areKilled(worker)) stopSandbox(state, worker, ctx);
      return;
    case 'resizing':
      if (!isResized(worker)) return;
      worker.phase = 'startingContainers';
      advance(state, worker, ctx);
      return;
    case 'startingContainers':
      if (!advanceStart(state, worker, ctx)) return;
      worker.pending ||= worker.resize !== undefined;
      endSync(state, worker, ctx);
      return;
    case 'terminating':
      if (areKilled(worker)) stopSandbox(state, worker, ctx);
      return;
    case 'unmounting':
      if (worker.volumes.every((volume) => volume.phase === 'unmounted')) onTerminated(state, worker, ctx);
      return;
    case 'creatingSandbox':
    case 'synced':
    case 'waiting':
    case 'rejected':
    case 'terminated':
  }
}

/** Whether the sync can be cancelled now. A runtime call cannot be interrupted, so a pending one must finish first. */
function isBetweenSteps(worker: PodWorker): boolean {
  if (worker.phase === 'startingContainers')
    return (
      worker.start === undefined ||
      worker.start.step === 'next' ||
      worker.start.step === 'resolvingEnvironment' ||
      worker.start.step === 'killing'
    );
  if (worker.phase === 'killingContainers' || worker.phase === 'killingPod') return areKilled(worker);
  return worker.phase === 'mountingVolumes';
}

/** Computes and starts the pod's actions once its volumes are mounted. */
function startActions(state: KubeletState, worker: PodWorker, ctx: Context): void {
  if (isRestartingAll(worker)) {
    worker.phase = 'killingContainers';
    killForRestartAll(state, worker, ctx);
    advance(state, worker, ctx);
    return;
  }
  const actions = planActions(worker);
  ctx.explain(explainActions(worker, actions));
  if (actions.killPod) {
    if (actions.createSandbox && worker.sandbox)
      podEvent(state, ctx, worker.pod, 'Normal', 'SandboxChanged', 'Pod sandbox changed, it will be killed and re-created.');
    if (worker.sandbox || worker.containers.some(isRunning)) {
      worker.phase = 'killingPod';
      killAll(state, worker, ctx, actions);
      advance(state, worker, ctx);
      return;
    }
  }
  if (actions.kill.length > 0) {
    worker.phase = 'killingContainers';
    for (const kill of actions.kill) killContainer(state, worker, kill, ctx);
    advance(state, worker, ctx);
    return;
  }
  runActions(state, worker, actions, ctx);
}

/** Recomputes and runs the remaining actions after the unwanted containers have been killed. */
function continueActions(state: KubeletState, worker: PodWorker, ctx: Context): void {
  worker.kills = worker.kills.filter(({ restarts }) => restarts);
  if (isRestartingAll(worker)) {
    removeForRestartAll(state, worker, ctx);
    worker.pending = true;
    endSync(state, worker, ctx);
    return;
  }
  const actions = planActions(worker);
  if (actions.killPod && !actions.createSandbox) endSync(state, worker, ctx);
  else runActions(state, worker, actions, ctx);
}

function runActions(state: KubeletState, worker: PodWorker, actions: PodActions, ctx: Context): void {
  if (state.seat) return endSync(state, worker, ctx);
  if (actions.createSandbox) {
    createSandbox(state, worker, actions.attempt, ctx);
    return;
  }
  writeVolumes(state, worker, ctx);
  checkPullSecrets(state, worker, ctx);
  beginStart(worker, actions.start, ctx.nowUs);
  worker.phase = 'resizing';
  if (!beginResize(state, worker, ctx)) worker.phase = 'startingContainers';
  advance(state, worker, ctx);
}

// ---- sandbox ----

/** Prepares devices before the sandbox. A failure is reported, and retried on the periodic resync. */
function hasDevices(state: KubeletState, worker: PodWorker, ctx: Context): boolean {
  const preparation = prepareClaims(state, worker, ctx);
  if (typeof preparation === 'object') onDevicesFailed(state, worker, preparation.problem, ctx);
  return preparation === 'ready';
}

function onDevicesFailed(state: KubeletState, worker: PodWorker, problem: string, ctx: Context): void {
  const message = `Failed to prepare dynamic resources: prepare dynamic resources: ${problem}`;
  podEvent(state, ctx, worker.pod, 'Warning', 'FailedPrepareDynamicResources', message);
  endSync(state, worker, ctx, RESYNC_US);
}

/** Resumes a pod when one of its claims has been fetched, or prepared by a driver. */
export function onClaimsFetched(state: KubeletState, worker: PodWorker, error: RpcError | undefined, ctx: Context): void {
  if (worker.phase !== 'creatingSandbox') return;
  if (isPending(state, 'run-sandbox', worker.uid)) return;
  if (worker.endRequested) shutDownPod(state, worker, ctx, 'podDeleted');
  else if (error) onDevicesFailed(state, worker, `NodePrepareResources: ${errorText(error)}`, ctx);
  else createSandbox(state, worker, planActions(worker).attempt, ctx);
}

export function createSandbox(state: KubeletState, worker: PodWorker, attempt: number, ctx: Context): void {
  worker.phase = 'creatingSandbox';
  if (worker.pod.spec?.resourceClaims !== undefined && !hasDevices(state, worker, ctx)) return;
  const handler = runtimeHandler(state, worker, ctx);
  if (handler === undefined) return;
  const { namespace = '', name = '', labels = NO_LABELS } = worker.pod.metadata;
  const { runAsUser, runAsGroup } = worker.pod.spec?.securityContext ?? {};
  countStart(state, 'pods');
  toRuntime(state, ctx, {
    type: 'cri-run-pod-sandbox',
    requestId: newCall(state, ctx, 'run-sandbox', worker.uid, 0),
    ...(state.seat && { isByHand: true }),
    config: {
      podUid: worker.uid,
      namespace,
      name,
      labels,
      attempt,
      hostNetwork: isHostNetwork(worker.pod),
      qosClass: qosClassOf(worker.pod),
      countsStorage: hasStorageLimits(worker.pod),
      ...(handler !== '' && { runtimeHandler: handler }),
      ...(runAsGroup !== undefined && runAsUser === undefined && { groupAlone: runAsGroup }),
    },
  });
}

/** Returns the handler of the pod's RuntimeClass: '' for the default, or undefined while the class is being fetched. */
function runtimeHandler(state: KubeletState, { pod, uid }: PodWorker, ctx: Context): string | undefined {
  const name = pod.spec?.runtimeClassName ?? '';
  if (name === '') return '';
  const found = fetchObject(state, ctx, RUNTIME_CLASSES, '', name, uid);
  return found === 'waiting' ? undefined : ((found.object as RuntimeClass | undefined)?.handler ?? name);
}

export function onSandboxCreated(state: KubeletState, worker: PodWorker, response: RunPodSandboxResponse, ctx: Context): void {
  if (worker.phase !== 'creatingSandbox') return;
  if (response.sandbox) {
    const { id } = response.sandbox;
    worker.oldSandboxes = [...worker.oldSandboxes, ...(worker.sandbox ? [worker.sandbox.id] : [])].filter((each) => each !== id);
    worker.sandbox = response.sandbox;
    forgetInitContainers(worker);
  }
  if (worker.endRequested) {
    shutDownPod(state, worker, ctx, 'podDeleted');
    return;
  }
  if (!response.sandbox) {
    const text = response.error ? errorText(response.error) : '';
    podEvent(state, ctx, worker.pod, 'Warning', 'FailedCreatePodSandBox', `Failed to create pod sandbox: ${text}`);
    worker.syncError = true;
    const name = formatPod(worker.pod);
    const why = `Failed to create sandbox for pod ${goQuote(name)}: ${text}`;
    logSyncError(state, worker, `failed to "CreatePodSandbox" for ${goQuote(name)} with CreatePodSandboxError: ${goQuote(why)}`, ctx);
    endSync(state, worker, ctx);
    return;
  }
  // A relist would notice the new sandbox while containers are being started.
  sandboxReady(state, worker, ctx);
  worker.pending = true;
  const actions = planActions(worker);
  explainAction(worker, ctx, 'sandboxReady', { sandbox: response.sandbox.id, ip: response.sandbox.ip });
  runActions(state, worker, actions, ctx);
}

/** Init containers run again in a new sandbox. */
function forgetInitContainers(worker: PodWorker): void {
  worker.containers.forEach((view, index) => {
    if ((view.kind === 'init' || view.kind === 'sidecar') && view.current)
      setView(worker, index, { current: undefined, previous: view.current });
  });
}

function stopSandbox(state: KubeletState, worker: PodWorker, ctx: Context): void {
  const { sandbox } = worker;
  if (isPending(state, 'stop-sandbox', worker.uid)) return;
  if (!sandbox || (sandbox.state !== 'SANDBOX_READY' && worker.phase === 'terminating')) {
    onSandboxStopped(state, worker, undefined, ctx);
    return;
  }
  toRuntime(state, ctx, {
    type: 'cri-stop-pod-sandbox',
    requestId: newCall(state, ctx, 'stop-sandbox', worker.uid, 0),
    subject: { pod: worker.key },
    sandboxId: sandbox.id,
  });
}

export function onSandboxStopped(state: KubeletState, worker: PodWorker, response: StopPodSandboxResponse | undefined, ctx: Context): void {
  if (worker.sandbox && !response?.error) worker.sandbox = { ...worker.sandbox, state: 'SANDBOX_NOTREADY' };
  if (worker.phase === 'terminating') {
    cleanUpStoppedPod(state, worker, ctx);
    return;
  }
  if (worker.phase !== 'killingPod') return;
  worker.kills = [];
  if (worker.endRequested) {
    shutDownPod(state, worker, ctx, 'podDeleted');
    return;
  }
  const actions = planActions(worker);
  if (actions.createSandbox) createSandbox(state, worker, actions.attempt, ctx);
  else endSync(state, worker, ctx);
}

// ---- the end of a sync ----

/** Schedules the next sync immediately, after a delay, or on the next event. */
function endSync(state: KubeletState, worker: PodWorker, ctx: Context, retryUs = 0): void {
  worker.busy = false;
  worker.kills = [];
  worker.phase = worker.syncError || retryUs > 0 ? 'waiting' : 'synced';
  if (worker.endRequested) {
    shutDownPod(state, worker, ctx, 'podDeleted');
    return;
  }
  if (worker.pending && worker.syncError) requeueAfter(worker, untilRelistUs(state, ctx), ctx);
  // Relist the pod immediately after acting on it.
  else if (worker.pending) onPodRelisted(state, worker, ctx);
  else if (worker.syncError || retryUs > 0) requeue(worker, retryUs, ctx);
}

function requeue(worker: PodWorker, retryUs: number, ctx: Context): void {
  const leftUs = worker.backoffUntilUs > 0 ? worker.backoffUntilUs - ctx.nowUs : ERROR_BACKOFF_US;
  const delayUs = retryUs > 0 ? retryUs : Math.min(Math.max(leftUs, 0), RESYNC_US);
  requeueAfter(worker, delayUs + ctx.random.below(Math.floor(delayUs / 2) + 1), ctx);
}

function requeueAfter(worker: PodWorker, delayUs: number, ctx: Context): void {
  worker.requeueTimer = ctx.after(delayUs, podTimer(worker.uid, 'requeue'));
}

// ---- pod termination ----

/** Terminates the pod as soon as the current step allows. A repeated call can shorten the grace period. */
export function requestTermination(state: KubeletState, worker: PodWorker, ctx: Context): void {
  if (worker.phase === 'terminating') {
    const seconds = worker.graceOverride >= 0 ? worker.graceOverride : worker.pod.metadata.deletionGracePeriodSeconds;
    if (seconds !== undefined) shortenGrace(state, worker, seconds, ctx);
    return;
  }
  if (hasEnded(worker)) return;
  worker.endRequested = true;
  if (!worker.busy) shutDownPod(state, worker, ctx, 'podDeleted');
  else advance(state, worker, ctx);
}

/** Stops the containers, then the sandbox and its network. */
function shutDownPod(state: KubeletState, worker: PodWorker, ctx: Context, why: 'podDeleted' | 'podFinished'): void {
  worker.phase = 'terminating';
  worker.busy = true;
  worker.start = undefined;
  worker.kills = [];
  if (worker.requeueTimer !== 0) ctx.cancel(worker.requeueTimer);
  if (worker.mountTimer !== 0) ctx.cancel(worker.mountTimer);
  if (worker.deadlineTimer !== 0) ctx.cancel(worker.deadlineTimer);
  worker.requeueTimer = 0;
  worker.mountTimer = 0;
  refreshStatus(state, worker, ctx);
  recordDeadlineEvent(state, worker, ctx);
  stopProbes(state, worker, ctx, ['startup', 'liveness']);
  explainAction(worker, ctx, worker.failure?.reason === 'Evicted' ? (worker.failure.isDisruption ? 'podEvicted' : 'podOverLimit') : why, {
    graceSeconds: worker.pod.metadata.deletionGracePeriodSeconds ?? worker.pod.spec?.terminationGracePeriodSeconds ?? 0,
  });
  killAll(state, worker, ctx);
  advance(state, worker, ctx);
}

/** Writes the final status, then waits for a relist and unmounts the volumes. */
function cleanUpStoppedPod(state: KubeletState, worker: PodWorker, ctx: Context): void {
  relistPod(state, worker, ctx);
  stopProbes(state, worker, ctx);
  // Unprepare first: once the API server sees the pod terminated, its devices may be reallocated.
  if (unprepareClaims(state, worker.uid, ctx)) return;
  worker.phase = 'unmounting';
  refreshStatus(state, worker, ctx, true);
  // The real kubelet generates this status twice: at the end of SyncTerminatingPod and at the start of SyncTerminatedPod.
  for (let i = 0; i < 2; i++) recordDeadlineEvent(state, worker, ctx);
  if (unpublishVolumes(state, worker, ctx)) return;
  if (worker.volumes.some((volume) => volume.phase !== 'pending' && volume.phase !== 'unmounted')) {
    ctx.after(untilRelistUs(state, ctx) + UNMOUNT_US + ctx.random.below(UNMOUNT_JITTER_US), podTimer(worker.uid, 'unmounted'));
    return;
  }
  unmountLocalVolumes(state, worker, ctx);
}

/** Unmounts all volumes that have no CSI driver at once. */
export function unmountLocalVolumes(state: KubeletState, worker: PodWorker, ctx: Context): void {
  worker.volumes = worker.volumes.map((volume) => (volume.uniqueName === '' ? { ...volume, phase: 'unmounted' } : volume));
  advance(state, worker, ctx);
}

function onTerminated(state: KubeletState, worker: PodWorker, ctx: Context): void {
  if (worker.phase !== 'unmounting') return;
  worker.phase = 'terminated';
  worker.busy = false;
  worker.pending = false;
  explainAction(worker, ctx, 'podTerminated');
  if (worker.failure?.reason === 'Evicted') removeContainers(state, worker, ctx);
  if (worker.gone) return removePod(state, worker, ctx);
  terminateStatus(state, worker, ctx);
}

/** Removes the sandboxes and containers of a terminated pod that has been deleted from the API. */
export function removePod(state: KubeletState, worker: Readonly<PodWorker>, ctx: Context): void {
  state.pods.delete(worker.uid);
  unwatchObjects(state, ctx);
  for (const sandboxId of [...worker.oldSandboxes, ...(worker.sandbox ? [worker.sandbox.id] : [])]) {
    toRuntime(state, ctx, { type: 'cri-remove-pod-sandbox', requestId: newCall(state, ctx, 'remove-sandbox', '', 0), sandboxId });
  }
}
