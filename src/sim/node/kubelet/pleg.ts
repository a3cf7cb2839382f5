// The pod lifecycle event generator (models pkg/kubelet/pleg generic.go). The real one relists all containers every second, and one pod's
// containers right after acting on it. Here the runtime pushes each change, and changes that the kubelet did not cause are held until the
// next relist.
import type { Context } from '../../kernel/actor.ts';
import type { RuntimeContainer } from '../../wire/cri.ts';
import { removeContainer } from './calls.ts';
import { isExited, setView } from './containers.ts';
import type { KubeletState, PodWorker } from './state.ts';
import { nodeTimer } from './state.ts';

const RELIST_US = 1_000_000;

/** Returns the time until the next full relist. */
export function untilRelistUs({ startedUs }: KubeletState, { nowUs }: Context): number {
  return RELIST_US - ((nowUs - startedUs) % RELIST_US);
}

/** Queues a container's own exit, to be observed at the next relist. */
export function queueExit(state: KubeletState, container: RuntimeContainer, ctx: Context): void {
  if (state.exits.length === 0) ctx.after(untilRelistUs(state, ctx), nodeTimer('relist'));
  state.exits = [...state.exits, container];
}

/** Relists one pod's containers now. Returns whether any has changed. */
export function relistPod(state: KubeletState, worker: PodWorker, ctx: Context): boolean {
  const found = state.exits.filter(({ podUid }) => podUid === worker.uid);
  if (found.length > 0) state.exits = state.exits.filter(({ podUid }) => podUid !== worker.uid);
  return found.filter((container) => adoptContainer(state, worker, container, ctx)).length > 0;
}

/** Removes an older dead container. Only the latest of each name is kept, for its logs (MaxPerPodContainerCount). */
function removeDead(state: KubeletState, worker: PodWorker, index: number, ctx: Context): void {
  const containerId = worker.containers[index]?.previous?.id ?? '';
  setView(worker, index, { previous: undefined });
  removeContainer(state, ctx, worker.uid, index, containerId);
}

/** Applies a container change from the runtime. Returns whether the pod needs a sync. */
export function adoptContainer(state: KubeletState, worker: PodWorker, container: RuntimeContainer, ctx: Context): boolean {
  const index = worker.containers.findIndex((view) => view.name === container.name);
  const view = worker.containers[index];
  if (!view) return false;
  if (view.current && container.createdUnixUs < view.current.createdUnixUs) return false;
  if (view.current?.id === container.id) {
    if (isExited(view.current)) return false;
    setView(worker, index, { current: container });
    if (isExited(container) && view.previous) removeDead(state, worker, index, ctx);
  } else {
    if (view.current && view.previous) removeDead(state, worker, index, ctx);
    setView(worker, index, { current: container, previous: view.current ?? view.previous });
  }
  return true;
}
