// Tells whether time is the point of what has happened, in which case the lanes open by themselves.
import type { LaneState, Lanes, PodLanes } from '#protocol/lanes.ts';

/** The states in which a pod waits for a period to end. Every pod is pending, pulls and starts, which needs no timeline. */
const WAITS: ReadonlySet<LaneState> = new Set(['backOff', 'pullBackOff', 'preStop', 'tolerated', 'init']);

function hasWaitedOrFailed({ life, containers }: PodLanes): boolean {
  const lanes = [life, ...containers.map((container) => container.life)];
  const hasWaited = lanes.some(({ intervals }) => intervals.some(({ state }) => WAITS.has(state)));
  const wasKilled = lanes.some(({ marks }) => marks.some(({ type }) => type === 'graceOver' || type === 'outOfMemory'));
  const hasFailedProbe = containers.some(({ probes }) =>
    probes.some(({ series }) => series.some(({ hasPassed, count }) => !hasPassed && count > 1)),
  );
  return hasWaited || wasKilled || hasFailedProbe;
}

function isRollout(pods: readonly PodLanes[]): boolean {
  const revisions = new Map<string, string>();
  return pods.some(({ pod: { workload, revisionName } }) => {
    const first = revisions.get(workload) ?? revisionName;
    revisions.set(workload, first);
    return first !== revisionName;
  });
}

export function isAboutTime({ action, workloads, pods, visitors, loops }: Lanes): boolean {
  const hasSchedule = workloads.some(({ jobs, autoscaler }) => autoscaler !== undefined || jobs.marks.length > 0);
  const hasOutage = visitors.some(({ outages }) => outages.length > 0);
  return action === 'powerOff' || hasSchedule || hasOutage || loops.length > 0 || isRollout(pods) || pods.some(hasWaitedOrFailed);
}
