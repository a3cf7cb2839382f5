// A pod's phase. Each container implies a phase, and the pod has the one with the highest precedence.
//
// Example: with restartPolicy Never, one container has failed and another runs. The pod is Running, and Failed once the second has ended.
import type { ContainerStatus, PodStatus } from '../../api/generated/types.ts';
import type { ContainerWithStatus } from './conditions.ts';
import { isKilledToRestart, restartsAfter } from './containers.ts';
import type { ReadonlyWorker } from './containers.ts';
import { isRemoved } from './restart-all.ts';
import type { ContainerView } from './state.ts';

export type Phase = NonNullable<PodStatus['phase']>;

/** A container that does not affect the phase implies Succeeded, which has the lowest precedence. */
const PRECEDENCE = { Succeeded: 0, Failed: 1, Running: 2, Pending: 3, InitFailed: 4 } as const;
type ImpliedPhase = keyof typeof PRECEDENCE;

const hasMainInSandbox = ({ containers, sandbox }: ReadonlyWorker): boolean =>
  containers.some(({ kind, current }) => kind === 'container' && current !== undefined && current.sandboxId === sandbox?.id);

function phaseImpliedBy(worker: ReadonlyWorker, view: ContainerView, status: ContainerStatus, podIsTerminal: boolean): ImpliedPhase {
  const { state, lastState } = status;
  if (view.kind === 'ephemeral') return 'Succeeded';
  if (view.kind === 'sidecar') {
    if (state?.running) return status.started || hasMainInSandbox(worker) ? 'Running' : 'Pending';
    return state?.terminated || lastState?.terminated ? 'Succeeded' : 'Pending';
  }
  const ending = state?.waiting ? lastState?.terminated : state?.terminated;
  if (!ending) return view.kind === 'container' && state?.running ? 'Running' : 'Pending';
  const willRestart = isRemoved(ending.reason) || restartsAfter(worker.pod, view, ending.exitCode) || isKilledToRestart(worker, view);
  if (view.kind === 'init') return ending.exitCode === 0 || willRestart ? 'Succeeded' : 'InitFailed';
  if (willRestart && !podIsTerminal) return 'Running';
  return state?.terminated?.exitCode === 0 ? 'Succeeded' : 'Failed';
}

/** `list[i]` is the status of `worker.containers[i]`. */
export function phaseOf(worker: ReadonlyWorker, list: readonly ContainerWithStatus[], podIsTerminal: boolean): Phase {
  const highest = list.reduce<ImpliedPhase>((best, { status }, index) => {
    const implied = phaseImpliedBy(worker, worker.containers[index] as ContainerView, status, podIsTerminal);
    return PRECEDENCE[implied] > PRECEDENCE[best] ? implied : best;
  }, 'Succeeded');
  return highest === 'InitFailed' ? 'Failed' : highest;
}
