// Whether a pod is initialized and ready, and if not, what holds it back.
import { findCondition } from '../../api/conditions.ts';
import type { Pod, PodCondition } from '../../api/generated/types.ts';
import { TRUE, POD_COMPLETED, POD_FAILED } from './conditions.ts';
import type { ConditionResult, ContainerWithStatus } from './conditions.ts';
import type { Phase } from './pod-phase.ts';

type Readiness = Readonly<Record<'Initialized' | 'ContainersReady' | 'Ready', ConditionResult>>;

const ALL_TRUE: Readiness = { Initialized: TRUE, ContainersReady: TRUE, Ready: TRUE };

/** The verdicts that a phase settles, whatever the state of the containers. */
const SETTLED: Readonly<Partial<Record<Phase, Partial<Readiness>>>> = {
  Succeeded: { Initialized: { status: 'True', reason: 'PodCompleted' }, ContainersReady: POD_COMPLETED, Ready: POD_COMPLETED },
  Failed: { ContainersReady: POD_FAILED, Ready: POD_FAILED },
};

const NO_GATES: readonly never[] = [];

/** In `names`, every name follows a space. Unlike a list, such a text costs no allocation while it is empty. */
const heldBy = (names: string, reason: string, adjective: string): ConditionResult | undefined =>
  names === '' ? undefined : { status: 'False', reason, message: `containers with ${adjective} status: [${names.slice(1)}]` };

/** @param others the conditions that readiness gates can refer to */
export function readinessOf(
  pod: Pod,
  containers: readonly ContainerWithStatus[],
  phase: Phase,
  wasInitialized: boolean,
  others: readonly PodCondition[],
): Readiness {
  let isPastInit = wasInitialized;
  let incomplete = '';
  let unready = '';
  let gates = '';
  for (const { name, kind, status } of containers) {
    if (kind === 'container' && (status.state?.running ?? status.state?.terminated)) isPastInit = true;
    if (kind === 'init' ? !status.ready : kind === 'sidecar' && status.started !== true) incomplete += ` ${name}`;
    if ((kind === 'container' || kind === 'sidecar') && !status.ready) unready += ` ${name}`;
  }
  for (const { conditionType } of pod.spec?.readinessGates ?? NO_GATES) {
    const status = findCondition(others, conditionType)?.status;
    if (status === 'True') continue;
    const gate = `pod readiness gate ${JSON.stringify(conditionType)}`;
    gates +=
      status === undefined
        ? `, corresponding condition of ${gate} does not exist.`
        : `, the status of ${gate} is not "True", but ${status}`;
  }
  const byInit = isPastInit ? undefined : heldBy(incomplete, 'ContainersNotInitialized', 'incomplete');
  const byContainers = heldBy(unready, 'ContainersNotReady', 'unready');
  const byGates: ConditionResult | undefined =
    gates === '' ? undefined : { status: 'False', reason: 'ReadinessGatesNotReady', message: gates.slice(2) };
  const settled = SETTLED[phase];
  if (!byInit && !byContainers && !byGates && !settled) return ALL_TRUE;
  return { Initialized: byInit ?? TRUE, ContainersReady: byContainers ?? TRUE, Ready: byContainers ?? byGates ?? TRUE, ...settled };
}
