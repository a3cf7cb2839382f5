// The seat of a kubelet. Each move runs one step of a pod's sync. Heartbeats, admission, probes and the stopping of pods go on.
import type { Context } from '../kernel/actor.ts';
import { planActions } from '../node/kubelet/action-plan.ts';
import { kubelet } from '../node/kubelet/kubelet.ts';
import { beginStart, createContainer } from '../node/kubelet/start.ts';
import { type KubeletState, type PodWorker, workerOf } from '../node/kubelet/state.ts';
import { queueStatus, refreshStatus } from '../node/kubelet/status-manager.ts';
import { advance, createSandbox, hasEnded, mountNow, requestSync } from '../node/kubelet/sync.ts';
import { writeVolumes } from '../node/kubelet/volume-files.ts';
import type { KubeletStep, SeatRequest } from '../wire/seat.ts';
import { receiverOf } from './seat.ts';

/** Returns the index of the container that should start next, or else that of the first main container. */
export function nextContainer(worker: Readonly<PodWorker>): number {
  return planActions(worker).start[0] ?? worker.containers.findIndex(({ kind }) => kind === 'container');
}

function beginContainer(worker: PodWorker, ctx: Context): void {
  worker.busy = true;
  worker.phase = 'startingContainers';
  beginStart(worker, [nextContainer(worker)], ctx.nowUs);
}

const STEPS: Readonly<Record<KubeletStep, (state: KubeletState, worker: PodWorker, ctx: Context) => void>> = {
  // The worker stays idle, so nothing follows the mount.
  mount(state, worker, ctx) {
    worker.phase = 'mountingVolumes';
    mountNow(state, worker, ctx);
  },
  sandbox(state, worker, ctx) {
    worker.busy = true;
    createSandbox(state, worker, planActions(worker).attempt, ctx);
  },
  pull(state, worker, ctx) {
    beginContainer(worker, ctx);
    advance(state, worker, ctx);
  },
  start(state, worker, ctx) {
    writeVolumes(state, worker, ctx);
    beginContainer(worker, ctx);
    createContainer(state, worker, nextContainer(worker), ctx);
    advance(state, worker, ctx);
  },
  report(state, worker, ctx) {
    refreshStatus(state, worker, ctx);
    state.statusQueue.set(worker.uid, ctx.cause);
    queueStatus(state, worker.uid, ctx);
  },
};

function runStep(state: KubeletState, { type, key }: SeatRequest, ctx: Context): void {
  const worker = state.pods.edit(workerOf(state, key)?.uid ?? '');
  if (!worker || hasEnded(worker) || !(type in STEPS)) return;
  // A pod worker makes one call to the runtime at a time.
  if (worker.busy && type !== 'report') return;

  worker.syncError = false;
  STEPS[type as KubeletStep](state, worker, ctx);
}

const workersOf = (state: KubeletState): readonly PodWorker[] => [...state.pods.keys()].flatMap((uid) => state.pods.edit(uid) ?? []);

export const receiveAsKubelet = receiverOf<KubeletState>({
  receive: (state, message, ctx) => kubelet.receive(state, message as never, ctx),
  watches: ['pods'],
  // Any other sync that is under way ends with its step. A volume may never come.
  stop(state) {
    for (const worker of workersOf(state)) if (worker.phase === 'mountingVolumes') worker.busy = false;
  },
  start(state, ctx) {
    for (const worker of workersOf(state)) {
      requestSync(state, worker, ctx);
      queueStatus(state, worker.uid, ctx);
    }
  },
  request: runStep,
});
