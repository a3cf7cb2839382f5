// RestartAllContainers: a container's exit restarts all of the pod's containers in the same sandbox.
import type { Container, ContainerState, ContainerStatus, Pod, PodStatus } from '../../api/generated/types.ts';
import type { Context } from '../../kernel/actor.ts';
import { FALSE, POD_COMPLETED, POD_FAILED } from './conditions.ts';
import type { ConditionResult } from './conditions.ts';
import { removeContainer } from './calls.ts';
import { matchingRule } from '../../api/restart-rules.ts';
import { isExited, setView, specOf } from './containers.ts';
import type { ReadonlyWorker } from './containers.ts';
import { killContainer } from './kill.ts';
import type { ContainerView, KubeletState, PodWorker } from './state.ts';
import { isConditionTrue } from '../../api/conditions.ts';

const RESET = { reason: 'RestartingAllContainers', message: 'The container is removed because RestartAllContainers in place' };
const WAITING: ContainerState = { waiting: RESET };
const REMOVED: ContainerState = { terminated: { ...RESET, exitCode: 137 } };
const STARTED: ConditionResult = {
  status: 'True',
  reason: 'RestartAllContainersStarted',
  message: 'container exited with restart policy rule',
};

const ACTION = 'RestartAllContainers';
const ENDED: Readonly<Record<string, ConditionResult | undefined>> = { Failed: POD_FAILED, Succeeded: POD_COMPLETED };

const hasRule = ({ restartPolicyRules }: Container): boolean => restartPolicyRules?.some(({ action }) => action === ACTION) ?? false;

export function hasRestartAllRule({ spec }: Pod): boolean {
  return (spec?.containers?.some(hasRule) || spec?.initContainers?.some(hasRule)) ?? false;
}

/** The exit codes that the runtime and the given status know for a container. */
function exitCodesOf({ name, current }: ContainerView, status: PodStatus): readonly number[] {
  const reported = [...(status.containerStatuses ?? []), ...(status.initContainerStatuses ?? [])].find((each) => each.name === name);
  return [isExited(current) ? current : undefined, reported?.state?.terminated].flatMap((exit) => (exit ? [exit.exitCode] : []));
}

function isRestartAllTriggered({ pod, containers }: ReadonlyWorker, status: PodStatus): boolean {
  return containers.some((view) => exitCodesOf(view, status).some((code) => matchingRule(specOf(pod, view), code)?.action === ACTION));
}

/** The AllContainersRestarting condition. It holds from the exit that triggers the restart until the last container is removed. */
export function restartAllCondition(worker: ReadonlyWorker, phase: PodStatus['phase'], old: PodStatus): ConditionResult {
  const isUnderWay = worker.containers.some(({ current }) => current) && isRestartAllTriggered(worker, old);
  return ENDED[phase ?? ''] ?? (isUnderWay ? STARTED : FALSE);
}

export function isRestartingAll({ status }: ReadonlyWorker): boolean {
  return isConditionTrue(status?.conditions, 'AllContainersRestarting');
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
    for (const container of [current, previous]) if (container) removeContainer(state, ctx, worker.uid, index, container.id);
    setView(worker, index, { current: undefined, previous: undefined, waiting: undefined });
  });
}
