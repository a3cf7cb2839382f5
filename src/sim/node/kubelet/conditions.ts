// The conditions that the kubelet owns.
import type { ContainerStatus, PodCondition } from '../../api/generated/types.ts';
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
export const POD_COMPLETED: ConditionResult = { status: 'False', reason: 'PodCompleted' };
export const POD_FAILED: ConditionResult = { status: 'False', reason: 'PodFailed' };

/** A container of the pod with its status. */
export interface ContainerWithStatus {
  readonly name: string;
  readonly kind: ContainerKind;
  readonly status: ContainerStatus;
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
