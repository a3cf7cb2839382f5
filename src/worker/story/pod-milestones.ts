// Reads milestones from the difference between two stored versions of a pod.
import { workloadOf } from '../../base/workload.ts';
import { findCondition, isPodReady } from '../../sim/api/conditions.ts';
import type { ContainerStatus, Pod, Probe } from '../../sim/api/generated/types.ts';
import { controllerOf } from '../../sim/api/meta.ts';
import type { CaptionParams } from '../../protocol/index.ts';
import { finding, podKey } from './milestone.ts';
import type { Finding, MilestoneType } from './milestone.ts';
import { reasonOf } from './reasons.ts';

type Change = readonly [type: MilestoneType, params?: CaptionParams];

const PULL_FAILURES: ReadonlySet<string> = new Set(['ErrImagePull', 'ImagePullBackOff', 'InvalidImageName', 'ErrImageNeverPull']);

/** The scheduler's reasons that have a simplified caption. The first match is used. */
const REJECTIONS: readonly (readonly [why: string, pattern: RegExp])[] = [
  ['volumePlace', /PersistentVolume's node affinity/],
  ['claim', /persistentvolume|volume node affinity/i],
  ['cpu', /Insufficient cpu/],
  ['memory', /Insufficient memory/],
  ['room', /Insufficient |Too many pods/],
  ['ports', /free ports/],
  ['podAffinity', /pod (?:anti-)?affinity|pods anti-affinity/],
  ['spread', /topology spread/],
  ['labelsOrTaint', /node affinity.*taint|taint.*node affinity/],
  ['labels', /node affinity/],
  ['cordoned', /were unschedulable/],
  ['taint', /taint/],
  ['noNodes', /no nodes available/],
];

/** Returns why the scheduler found no node, as a code; undefined if it has not given up on the pod. */
export function rejectionOf(pod: Pod | undefined): string | undefined {
  const condition = findCondition(pod?.status?.conditions, 'PodScheduled');
  if (condition?.status !== 'False') return undefined;
  if (condition.reason === 'SchedulingGated') return 'gated';
  const [reasons = ''] = (condition.message ?? '').split('preemption:');
  return REJECTIONS.find(([, pattern]) => pattern.test(reasons))?.[0] ?? 'other';
}

export function containerStatusesOf(pod: Pod | undefined): readonly ContainerStatus[] {
  const { initContainerStatuses, containerStatuses = [] } = pod?.status ?? {};
  return initContainerStatuses ? [...initContainerStatuses, ...containerStatuses] : containerStatuses;
}

/** Describes a pod for a caption. */
export function podFinding(pod: Pod, type: MilestoneType, params: CaptionParams = {}): Finding {
  const { namespace, name = '' } = pod.metadata;
  const common = {
    pod: name,
    node: pod.spec?.nodeName ?? '',
    image: pod.spec?.containers[0]?.image ?? '',
    owner: controllerOf(pod)?.kind ?? '',
  };
  return finding(type, podKey(namespace, name), { ...common, ...params }, workloadOf(pod));
}

/** Returns the milestones in an update of a pod that neither starts nor ends its deletion. */
export function podUpdateFindings(before: Pod, after: Pod): readonly Finding[] {
  if (after.metadata.deletionTimestamp) return [];
  const earlier = containerStatusesOf(before);
  const changes = placementChanges(before, after).slice();
  for (const status of containerStatusesOf(after)) {
    const was = earlier.find(({ name }) => name === status.name);
    if (was !== status) changes.push(...containerChanges(after, was, status));
  }
  changes.push(...phaseChanges(before, after));
  return changes.map(([type, params]) => podFinding(after, type, params));
}

function placementChanges(before: Pod, after: Pod): readonly Change[] {
  const why = rejectionOf(after);
  if (why && why !== rejectionOf(before)) return [['unschedulable', { why }]];
  const was = controllerOf(before);
  const is = controllerOf(after);
  return is && !was ? [['adopt']] : was && !is ? [['release', { owner: was.kind }]] : [];
}

function phaseChanges(before: Pod, after: Pod): readonly Change[] {
  const { phase, reason, message } = after.status ?? {};
  if (phase !== before.status?.phase) {
    if (phase === 'Succeeded') return [['complete']];
    if (phase === 'Failed')
      return reason ? [['warning', { reason: 'PodFailed', variant: reason, ...reasonOf(message, 'stoppedForGood') }]] : [];
  }
  const isReady = isPodReady(after);
  if (isReady === isPodReady(before)) return [];
  const probed = after.spec?.containers.some(({ readinessProbe, startupProbe }) => readinessProbe ?? startupProbe) ? 1 : 0;
  return [[isReady ? 'ready' : 'notReady', { probed }]];
}

/** Counts the runs of a container that have ended. */
const endedRuns = (status: ContainerStatus | undefined): number =>
  status ? status.restartCount + (status.state?.terminated || (status.state?.waiting && status.lastState?.terminated) ? 1 : 0) : 0;

/** Counts the runs of a container that have begun. */
const begunRuns = (status: ContainerStatus | undefined): number => endedRuns(status) + (status?.state?.running ? 1 : 0);

/** Returns how long a pod's probes may take to pass for the first time; 0 if it has none. */
function probeSeconds({ spec }: Pod): number {
  const secondsOf = (probe: Probe | undefined): number => (probe ? (probe.initialDelaySeconds ?? 0) + 2 * (probe.periodSeconds ?? 0) : 0);
  return Math.max(
    0,
    ...(spec?.containers ?? []).map(({ startupProbe, readinessProbe }) => secondsOf(startupProbe) + secondsOf(readinessProbe)),
  );
}

function containerChanges(pod: Pod, before: ContainerStatus | undefined, after: ContainerStatus): readonly Change[] {
  const container = after.name;
  const { reason = '', message } = after.state?.waiting ?? {};
  const isNewReason = reason !== before?.state?.waiting?.reason;
  if (PULL_FAILURES.has(reason)) return isNewReason && reason !== 'ImagePullBackOff' ? [['pullFailed', { image: after.image }]] : [];
  if (reason === 'CreateContainerConfigError') return isNewReason ? [['warning', { reason, ...reasonOf(message, 'containerConfig') }]] : [];
  const isInit = pod.spec?.initContainers?.some(({ name }) => name === container) ?? false;
  const changes: Change[] = [];
  // A container that was running at the last report has been restarted without a back-off.
  const waited = before?.state?.running ? 0 : 1;
  const isRestart = after.restartCount > 0;
  if (begunRuns(after) > begunRuns(before) && (isRestart || !isInit))
    changes.push([
      isRestart ? 'restart' : 'start',
      { container, containers: pod.spec?.containers.length ?? 0, probeSeconds: probeSeconds(pod), waited },
    ]);
  if (endedRuns(after) > endedRuns(before)) {
    const { exitCode = 0, reason: ending = '' } = after.state?.terminated ?? after.lastState?.terminated ?? {};
    const isExpected = exitCode === 0 && (isInit || pod.spec?.restartPolicy !== 'Always');
    const params = { container, exitCode, ending, times: endedRuns(after), restarts: pod.spec?.restartPolicy === 'Never' ? 0 : 1 };
    if (!isExpected) changes.push([endedRuns(after) > 1 ? 'crashAgain' : 'crash', params]);
  }
  return changes;
}
