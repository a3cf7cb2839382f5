// Gives running containers the resources that were allocated to their pod (models kuberuntime doPodResizeAction). The
// pod's own cgroup is the kubelet's affair and makes no message.
import { formatTime } from '../../../base/time.ts';
import type { Container, PodSpec } from '../../api/generated/types.ts';
import { goQuote } from '../../../go/format.ts';
import { quantityValue } from '../../api/quantity.ts';
import { podAmounts } from '../../api/quota/pod-resources.ts';
import type { Context } from '../../kernel/actor.ts';
import type { ReadMemoryResponse, UpdateContainerResourcesResponse } from '../../wire/cri.ts';
import { errorText, newCall, toRuntime } from './calls.ts';
import { resizeCondition } from './conditions.ts';
import { formatPod, setView, specOf } from './containers.ts';
import type { ReadonlyWorker } from './containers.ts';
import { podEvent, resizeMessage } from './events.ts';
import {
  actualResources,
  amountOf,
  changeOf,
  isResizing,
  limitsOf,
  NO_RESOURCES,
  partlyActuated,
  resizeUpdates,
  resourcesFor,
} from './resources.ts';
import type { ContainerView, KubeletState, PodWorker, ResizeProgress } from './state.ts';

/** A condition that is there keeps its generation, and its reason unless there is a new one. Returns whether it changed. */
function noteProgress(worker: PodWorker, reason: string, message: string, ctx: Context): boolean {
  const old = worker.resizeInProgress;
  if (old && reason === '') return false;
  worker.resizeInProgress = resizeCondition(
    'PodResizeInProgress',
    reason,
    message,
    old,
    old?.observedGeneration ?? worker.pod.metadata.generation ?? 0,
    formatTime(ctx.unixUs),
  );
  return worker.resizeInProgress !== old;
}

/** At the start of a sync: is there still something to be done of a resize? */
export function reviewResize(state: KubeletState, worker: PodWorker, ctx: Context): void {
  worker.resize = undefined;
  if (isResizing(worker)) {
    noteProgress(worker, '', '', ctx);
    return;
  }
  const done = worker.resizeInProgress;
  if (!done) return;
  worker.resizeInProgress = undefined;
  podEvent(state, ctx, worker.pod, 'Normal', 'ResizeCompleted', resizeMessage('completed', worker.pod, done.observedGeneration ?? 0));
}

/** Begins to change what can be changed without a restart; false when there is no such thing. */
export function beginResize(state: KubeletState, worker: PodWorker, ctx: Context): boolean {
  const updates = resizeUpdates(worker);
  if (updates.length === 0) return false;
  worker.resize = { updates };
  if (lowersMemory(worker, updates)) {
    toRuntime(state, ctx, {
      type: 'read-memory',
      requestId: newCall(state, ctx, 'stats', worker.uid, 0),
      sandboxId: worker.sandbox?.id ?? '',
    });
  } else updateNext(state, worker, ctx);
  return true;
}

export function isResized({ resize }: ReadonlyWorker): boolean {
  return resize?.updates.length === 0;
}

function updateNext(state: KubeletState, worker: PodWorker, ctx: Context): void {
  const next = worker.resize?.updates[0];
  const view = next && worker.containers[next.view];
  if (!view) return;
  toRuntime(state, ctx, {
    type: 'cri-update-container-resources',
    requestId: newCall(state, ctx, 'update', worker.uid, next.view),
    containerId: view.current?.id ?? '',
    ...limitsOf(resourcesAfter(worker, view, next)),
  });
}

function resourcesAfter(
  worker: ReadonlyWorker,
  view: ContainerView,
  { name }: ResizeProgress['updates'][number],
): NonNullable<ContainerView['actuated']> {
  return partlyActuated(view.actuated ?? NO_RESOURCES, resourcesFor(worker.pod, specOf(worker.pod, view)), name);
}

export function updateAnswered(state: KubeletState, worker: PodWorker, { error }: UpdateContainerResourcesResponse, ctx: Context): void {
  const [first, ...rest] = worker.resize?.updates ?? [];
  if (worker.phase !== 'resizing' || !first) return;
  if (error) {
    fail(state, worker, errorText(error), ctx);
    return;
  }
  const view = worker.containers[first.view] as ContainerView;
  setView(worker, first.view, { actuated: resourcesAfter(worker, view, first) });
  worker.resize = { updates: worker.endRequested ? [] : rest };
  updateNext(state, worker, ctx);
}

/** What is left is tried again with the next sync. */
function fail(state: KubeletState, worker: PodWorker, message: string, ctx: Context): void {
  worker.resize = { updates: [] };
  worker.syncError = true;
  if (!noteProgress(worker, 'Error', message, ctx)) return;
  podEvent(
    state,
    ctx,
    worker.pod,
    'Warning',
    'ResizeError',
    resizeMessage('error', worker.pod, worker.resizeInProgress?.observedGeneration ?? 0, message),
  );
}

// ---- memory that is in use cannot be taken away ----

/** The limit of the pod's cgroup; Infinity unless the pod or every container has one. */
function podMemoryLimit(spec: PodSpec): number {
  const hasLimits =
    amountOf(spec.resources, 'limits', 'memory') > 0 ||
    spec.containers.every(({ resources }) => amountOf(resources, 'limits', 'memory') > 0);
  const total = hasLimits ? podAmounts(spec, 'limits').get('memory') : undefined;
  return total ? Number(quantityValue(total)) : Infinity;
}

/** The container's new limit, if that is less than it has. */
function lowerLimit(worker: ReadonlyWorker, view: ContainerView): number | undefined {
  const limit = amountOf(resourcesFor(worker.pod, specOf(worker.pod, view)), 'limits', 'memory');
  const now = amountOf(view.actuated, 'limits', 'memory') || Infinity;
  return changeOf(worker, view, 'memory') !== 0 && limit > 0 && limit < now ? limit : undefined;
}

function lowersMemory(worker: ReadonlyWorker, updates: ResizeProgress['updates']): boolean {
  return updates.some(({ view }) => lowerLimit(worker, worker.containers[view] as ContainerView) !== undefined);
}

export function statsAnswered(state: KubeletState, worker: PodWorker, response: ReadMemoryResponse, ctx: Context): void {
  if (worker.phase !== 'resizing') return;
  const message = response.error ? `unable to read memory usage for pod ${goQuote(formatPod(worker.pod))}` : refusalOf(worker, response);
  if (message === '') updateNext(state, worker, ctx);
  else fail(state, worker, message, ctx);
}

/** validateMemoryResizeAction, which names the pod's use for its containers too. */
function refusalOf(worker: ReadonlyWorker, { containers }: ReadMemoryResponse): string {
  const used = containers.reduce((sum, { memoryBytes }) => sum + memoryBytes, 0);
  const errors: string[] = [];
  const spec = worker.pod.spec ?? { containers: [] };
  const asItIs = (container: Container): Container => ({
    ...container,
    resources: actualResources(worker.containers.find(({ name }) => name === container.name) as ContainerView, container),
  });
  const limit = podMemoryLimit(spec);
  if (limit < podMemoryLimit({ ...spec, containers: spec.containers.map(asItIs) }) && used >= limit)
    errors.push(`attempting to set pod memory limit (${limit}) below current usage (${used})`);
  for (const { name, memoryBytes } of containers) {
    const view = worker.containers.find((each) => each.name === name);
    const lower = view && lowerLimit(worker, view);
    if (lower !== undefined && memoryBytes >= lower)
      errors.push(`attempting to set container ${goQuote(name)} memory limit (${lower}) below current usage (${used})`);
  }
  if (errors.length === 0) return '';
  return `cannot decrease memory limits: ${errors.length === 1 ? errors[0] : `[${errors.join(', ')}]`}`;
}
