// The conditions that the kubelet owns (models pkg/kubelet/status generate.go), with its reasons and messages.
import type { ContainerStatus, Pod, PodCondition, PodStatus } from '../../api/generated/types.ts';
import type { ContainerKind } from './state.ts';

export type ConditionResult = Pick<PodCondition, 'status' | 'reason' | 'message'>;

/** These conditions are present only while they are true. */
export const RESIZE_CONDITIONS: readonly string[] = ['PodResizePending', 'PodResizeInProgress'];
export const KUBELET_CONDITIONS: ReadonlySet<string> = new Set([
  'PodScheduled',
  'Ready',
  'Initialized',
  'ContainersReady',
  'PodReadyToStartContainers',
  'AllContainersRestarting',
  ...RESIZE_CONDITIONS,
]);

export const TRUE: ConditionResult = { status: 'True' };
export const FALSE: ConditionResult = { status: 'False' };

/** Formats a list as Go's %s formats a []string. */
function goList(names: readonly string[]): string {
  return `[${names.join(' ')}]`;
}

function falseBecause(reason: string, message?: string): ConditionResult {
  return message === undefined ? { status: 'False', reason } : { status: 'False', reason, message };
}

/** A container of the pod with its status. */
export interface ContainerWithStatus {
  readonly name: string;
  readonly kind: ContainerKind;
  readonly status: ContainerStatus;
}

const UNREADY: readonly string[] = [];

/** Returns the names of the containers that fail a check, in spec order. */
function namesWhere(list: readonly ContainerWithStatus[], fails: (each: ContainerWithStatus) => boolean): readonly string[] {
  let names: string[] | undefined;
  for (const each of list) if (fails(each)) (names ??= []).push(each.name);
  return names ?? UNREADY;
}

const isUnready = ({ kind, status }: ContainerWithStatus): boolean => (kind === 'container' || kind === 'sidecar') && !status.ready;
const isIncomplete = ({ kind, status }: ContainerWithStatus): boolean =>
  kind === 'sidecar' ? status.started !== true : kind === 'init' && !status.ready;

export function containersReady(list: readonly ContainerWithStatus[], phase: PodStatus['phase']): ConditionResult {
  if (phase === 'Succeeded') return falseBecause('PodCompleted');
  if (phase === 'Failed') return falseBecause('PodFailed');
  const unready = namesWhere(list, isUnready);
  return unready.length === 0 ? TRUE : falseBecause('ContainersNotReady', `containers with unready status: ${goList(unready)}`);
}

/** A pod is Ready when ContainersReady and all its readiness gates are true. */
export function podReady(pod: Pod, containers: ConditionResult, conditions: readonly PodCondition[]): ConditionResult {
  if (containers.status !== 'True') return containers;
  const missing: string[] = [];
  for (const gate of pod.spec?.readinessGates ?? []) {
    const condition = conditions.find((each) => each.type === gate.conditionType);
    if (!condition) missing.push(`corresponding condition of pod readiness gate "${gate.conditionType}" does not exist.`);
    else if (condition.status !== 'True')
      missing.push(`the status of pod readiness gate "${gate.conditionType}" is not "True", but ${condition.status}`);
  }
  return missing.length === 0 ? TRUE : falseBecause('ReadinessGatesNotReady', missing.join(', '));
}

const COMPLETED: ConditionResult = { status: 'True', reason: 'PodCompleted' };

export function initialized(
  list: readonly ContainerWithStatus[],
  phase: PodStatus['phase'],
  old: PodCondition | undefined,
): ConditionResult {
  if (phase === 'Succeeded') return COMPLETED;
  const incomplete = namesWhere(list, isIncomplete);
  // Once initialized a pod stays so, even if its init containers run again.
  if (incomplete.length === 0 || old?.status === 'True') return TRUE;
  const started = list.some(
    ({ kind, status }) => kind === 'container' && (status.state?.running !== undefined || status.state?.terminated !== undefined),
  );
  return started ? TRUE : falseBecause('ContainersNotInitialized', `containers with incomplete status: ${goList(incomplete)}`);
}

/** Builds a condition, keeping the transition time unless the status changes. `now` is in RFC 3339 format. */
export function condition(
  type: string,
  verdict: ConditionResult,
  old: PodCondition | undefined,
  generation: number | undefined,
  now: string,
): PodCondition {
  const lastTransitionTime = old?.status === verdict.status ? (old.lastTransitionTime ?? now) : now;
  const { status, reason, message } = verdict;
  if (
    old &&
    old.status === status &&
    old.lastTransitionTime === lastTransitionTime &&
    old.observedGeneration === generation &&
    (old.reason ?? '') === (reason ?? '') &&
    (old.message ?? '') === (message ?? '')
  )
    return old;
  const made: { -readonly [K in keyof PodCondition]: PodCondition[K] } = { type, status, lastTransitionTime };
  if (generation !== undefined) made.observedGeneration = generation;
  if (reason !== undefined) made.reason = reason;
  if (message !== undefined) made.message = message;
  return made;
}

/** Builds a resize condition, keeping the transition time unless the reason changes. */
export function resizeCondition(
  type: 'PodResizePending' | 'PodResizeInProgress',
  reason: string,
  message: string,
  old: PodCondition | undefined,
  observedGeneration: number,
  now: string,
): PodCondition {
  if (old && (old.reason ?? '') === reason && (old.message ?? '') === message && old.observedGeneration === observedGeneration) return old;
  const lastTransitionTime = old && (old.reason ?? '') === reason ? (old.lastTransitionTime ?? now) : now;
  return {
    type,
    status: 'True',
    lastProbeTime: now,
    lastTransitionTime,
    observedGeneration,
    ...(reason !== '' && { reason }),
    ...(message !== '' && { message }),
  };
}
