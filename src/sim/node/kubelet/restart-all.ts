// RestartAllContainers: a container's exit restarts all of the pod's containers in the same sandbox.
import type { ContainerState, ContainerStatus, Pod, PodStatus } from '../../api/generated/types.ts';
import type { Context } from '../../kernel/actor.ts';
import { FALSE } from './conditions.ts';
import type { ConditionResult } from './conditions.ts';
import { newCall, toRuntime } from './calls.ts';
import { matchingRule } from '../../api/restart-rules.ts';
import { isExited, setView, specOf } from './containers.ts';
import type { ReadonlyWorker } from './containers.ts';
import { killContainer } from './kill.ts';
import type { KubeletState, PodWorker } from './state.ts';

const RESET = { reason: 'RestartingAllContainers', message: 'The container is removed because RestartAllContainers in place' };
const WAITING: ContainerState = { waiting: RESET };
const REMOVED: ContainerState = { terminated: { ...RESET, exitCode: 137 } };
const STARTED: ConditionResult = {
  status: 'True',
  reason: 'RestartAllContainersStarted',
  message: 'container exited with restart policy rule',
};

const NO_CONTAINERS: readonly never[] = [];

/** Whether the pod has a RestartAllContainers rule. Only such pods get the AllContainersRestarting condition. */
export function hasRestartAllRule({ spec }: Pod): boolean {
  for (const list of [spec?.containers, spec?.initContainers])
    for (const { restartPolicyRules } of list ?? NO_CONTAINERS)
      if (restartPolicyRules?.some(({ action }) => action === 'RestartAllContainers')) return true;
  return false;
}

/** Whether a container's exit code, in the runtime or in the last status, matches a RestartAllContainers rule. */
function isRestartAllTriggered({ pod, containers }: ReadonlyWorker, { containerStatuses, initContainerStatuses }: PodStatus): boolean {
  return containers.some((view) => {
    const last = [containerStatuses, initContainerStatuses].flatMap((list) => list ?? []).find(({ name }) => name === view.name);
    const codes = [isExited(view.current) ? view.current.exitCode : undefined, last?.state?.terminated?.exitCode];
    return codes.some((code) => code !== undefined && matchingRule(specOf(pod, view), code)?.action === 'RestartAllContainers');
  });
}

export function restartAllCondition(worker: ReadonlyWorker, phase: PodStatus['phase'], old: PodStatus): ConditionResult {
  if (phase === 'Succeeded') return { status: 'False', reason: 'PodCompleted' };
  if (phase === 'Failed') return { status: 'False', reason: 'PodFailed' };
  return worker.containers.some(({ current }) => current) && isRestartAllTriggered(worker, old) ? STARTED : FALSE;
}

export function isRestartingAll({ status }: ReadonlyWorker): boolean {
  return status?.conditions?.some((each) => each.type === 'AllContainersRestarting' && each.status === 'True') ?? false;
}

/** Returns the status of a container removed by RestartAllContainers, or undefined for any other container. */
export function removedStatus(worker: ReadonlyWorker, old: ContainerStatus | undefined): Partial<ContainerStatus> | undefined {
  if (!old || old.state?.waiting || !hasRestartAllRule(worker.pod) || !isRestartAllTriggered(worker, worker.status ?? {})) return undefined;
  return { state: WAITING, lastState: REMOVED, restartCount: old.restartCount + 1 };
}

/** A container removed by RestartAllContainers is restarted regardless of its restart policy. */
export const isRemoved = (reason: string | undefined): boolean => reason === RESET.reason;

/** Step 1: kills all containers. */
export function killForRestartAll(state: KubeletState, worker: PodWorker, ctx: Context): void {
  worker.containers.forEach((_, view) => killContainer(state, worker, { view, message: 'killing', reason: 'RestartAllContainers' }, ctx));
}

/** Step 2: removes all containers, including their previous instances. */
export function removeForRestartAll(state: KubeletState, worker: PodWorker, ctx: Context): void {
  worker.containers.forEach(({ current, previous }, index) => {
    for (const container of [current, previous]) {
      if (!container) continue;
      const requestId = newCall(state, ctx, 'remove', worker.uid, index);
      toRuntime(state, ctx, { type: 'cri-remove-container', requestId, containerId: container.id });
    }
    setView(worker, index, { current: undefined, previous: undefined, waiting: undefined });
  });
}
