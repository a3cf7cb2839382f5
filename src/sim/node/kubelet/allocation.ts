// The allocation manager admits pods and in-place resizes. A resize that does not fit is deferred until other pods release resources
// (models pkg/kubelet/allocation).
import { formatTime } from '../../../base/time.ts';
import type { Pod, PodCondition } from '../../api/generated/types.ts';
import type { Context } from '../../kernel/actor.ts';
import type { Resources } from '../../api/resource-requests.ts';
import { rejectionOf, specRequests } from './admission.ts';
import type { Rejection } from './admission.ts';
import { resizeCondition } from './conditions.ts';
import { podEvent, resizeMessage } from './events.ts';
import { pressureRejection } from './eviction.ts';
import type { PodActionsExplanation } from './pod-actions.ts';
import { isTerminal } from './pod-status.ts';
import { qosClassOf } from '../../api/qos.ts';
import { requestsOf } from './requests.ts';
import type { KubeletState, NodeTimer, PodWorker } from './state.ts';
import { hasEnded, requestSync } from './sync.ts';
import { sysctlRejection } from './sysctls.ts';

/** Retry interval for pending resizes when nothing else triggers a retry. */
const RETRY_US = 180_000_000;

/** Returns why a pod, at its current or desired size, does not fit alongside the active admitted pods. */
export function admissionRejection(state: KubeletState, pod: Pod): Rejection | undefined {
  const others: Pod[] = [];
  const own = state.pods.get(pod.metadata.uid ?? '');
  for (const worker of state.pods.values()) {
    const isActive = worker.phase !== 'terminated' && worker.phase !== 'unmounting' && worker.phase !== 'rejected' && !worker.gone;
    if (isActive && worker !== own) others.push(worker.pod);
  }
  return pressureRejection(state, pod) ?? sysctlRejection(pod) ?? (state.node && rejectionOf(pod, state.node, others));
}

/** Handles a new or withdrawn resize request. Returns whether anything changed. */
export function onResizeRequest(state: KubeletState, worker: PodWorker, ctx: Context): boolean {
  const { desired, pod, resizePending } = worker;
  if (desired === pod) {
    worker.resizePending = undefined;
    return false;
  }
  if (resizePending?.observedGeneration === desired.metadata.generation) return false;
  queueResize(state, worker);
  retryResizes(state, ctx);
  return true;
}

export function queueResize(state: KubeletState, { uid }: PodWorker): void {
  if (state.pendingResizes.includes(uid)) return;
  const workers = [...state.pendingResizes, uid].flatMap((each) => state.pods.get(each) ?? []);
  state.pendingResizes = workers.toSorted(byUrgency).map((worker) => worker.uid);
}

/** Orders resizes: those that increase no request first, then by priority, then Guaranteed pods, then the longest pending. */
function byUrgency(a: Readonly<PodWorker>, b: Readonly<PodWorker>): number {
  const grows = ({ pod, desired }: Readonly<PodWorker>): number => Number(isLess(specRequests(pod), specRequests(desired)));
  const isBurstable = ({ pod }: Readonly<PodWorker>): number => Number(qosClassOf(pod) !== 'Guaranteed');
  const since = ({ resizePending }: Readonly<PodWorker>): string => resizePending?.lastTransitionTime ?? '~';
  return (
    grows(a) - grows(b) ||
    (b.pod.spec?.priority ?? 0) - (a.pod.spec?.priority ?? 0) ||
    isBurstable(a) - isBurstable(b) ||
    (since(a) < since(b) ? -1 : Number(since(a) > since(b)))
  );
}

function isLess(a: Resources, b: Resources): boolean {
  return a.milliCPU < b.milliCPU || a.memory < b.memory;
}

export function retryResizes(state: KubeletState, ctx: Context): void {
  if (state.pendingResizes.length === 0) return;
  if (state.resizeTimer !== 0) ctx.cancel(state.resizeTimer);
  state.resizeTimer = 0;
  const waiting: string[] = [];
  for (const uid of state.pendingResizes) {
    const worker = state.pods.edit(uid);
    if (!worker || worker.gone || hasEnded(worker)) continue;
    const { pod, resizePending } = worker;
    admitResize(state, worker, ctx);
    if (worker.resizePending) waiting.push(uid);
    if (worker.pod !== pod || worker.resizePending !== resizePending) requestSync(state, worker, ctx);
  }
  state.pendingResizes = waiting;
  const timer: NodeTimer = { type: 'node-timer', what: 'resizes' };
  if (waiting.length > 0) state.resizeTimer = ctx.after(RETRY_US, timer);
}

function admitResize(state: KubeletState, worker: PodWorker, ctx: Context): void {
  const { desired, resizePending: before } = worker;
  const rejection = desired === worker.pod ? undefined : admissionRejection(state, desired);
  const generation = desired.metadata.generation ?? 0;
  const now = formatTime(ctx.unixUs);
  worker.resizePending = rejection && resizeCondition('PodResizePending', 'Deferred', rejection.message, before, generation, now);
  if (desired === worker.pod) return;
  const explanation: PodActionsExplanation = {
    about: 'podActions',
    pod: worker.key,
    actions: [
      rejection
        ? { code: 'deferResize', params: { message: rejection.message } }
        : { code: 'allowResize', params: { node: state.nodeName } },
    ],
  };
  ctx.explain(explanation);
  if (!rejection) {
    worker.pod = desired;
    worker.resizeInProgress = resizeCondition('PodResizeInProgress', '', '', undefined, generation, now);
    podEvent(state, ctx, desired, 'Normal', 'ResizeStarted', resizeMessage('started', desired, generation));
  } else if (before?.observedGeneration !== generation)
    podEvent(state, ctx, desired, 'Warning', 'ResizeDeferred', resizeMessage(rejection.reason, desired, generation, rejection.message));
}

/** Retries pending resizes when another pod terminates or shrinks (HandlePodReconcile). */
export function retryAfter(state: KubeletState, before: Pod | undefined, after: Pod | undefined, ctx: Context): void {
  if (state.pendingResizes.length === 0 || !before || !after || before === after) return;
  const hasFinished = isTerminal(after.status?.phase) && !isTerminal(before.status?.phase);
  if (hasFinished || isLess(requestsOf(after), requestsOf(before))) retryResizes(state, ctx);
}

// ---- after a restart of the kubelet ----

/** Recovers the pod's allocation from its last reported status. The real kubelet reads it from a checkpoint file. */
export function lastAllocation(pod: Pod): Pod {
  const { spec, status } = pod;
  if (!spec || !status?.containerStatuses) return pod;
  const asReported = (containers: NonNullable<Pod['spec']>['containers'], statuses = status.containerStatuses): typeof containers =>
    containers.map((container) => {
      const found = statuses?.find(({ name }) => name === container.name);
      if (!found?.resources) return container;
      const { requests: _, ...rest } = found.resources;
      return { ...container, resources: found.allocatedResources ? { ...rest, requests: found.allocatedResources } : rest };
    });
  const { containers, initContainers } = spec;
  return {
    ...pod,
    spec: {
      ...spec,
      ...(status.resources && { resources: status.resources }),
      containers: asReported(containers),
      ...(initContainers && { initContainers: asReported(initContainers, status.initContainerStatuses) }),
    },
  };
}

export function conditionOf(pod: Pod, type: 'PodResizePending' | 'PodResizeInProgress'): PodCondition | undefined {
  return pod.status?.conditions?.find((each) => each.type === type);
}
