// Derives the lanes of the things that the current action has changed.
import { groupBy } from '#lib/base/group-by.ts';
import { workloadOf } from '#lib/kubernetes/workload.ts';
import type { ContainerLanes, LaneMark, Lanes, MarkEvent, PodLanes, Quantity, VisitorsLane, WorkloadLanes } from '#protocol/lanes.ts';
import type { Pod } from '#sim/api/generated/types.ts';
import { controllerOf } from '#sim/api/meta.ts';
import { behaviorOf, parseBehavior } from '#sim/node/process/behavior.ts';
import type { AutoscalerFact } from '#sim/wire/facts.ts';
import { summarisePod } from '../pod-summary.ts';
import type { ContainerLife } from './container-life.ts';
import { findLoops } from './loops.ts';
import { memoryQuantity } from './memory.ts';
import { replacementBracket, replacementsOf } from './replacements.ts';
import type { Scope, ScopedPod } from './scope.ts';
import type { Span, Timeline } from './timeline.ts';
import type { WorkloadLife } from './workload-life.ts';

const PODS_MAX = 400;
/** The kubelet forgets a container's failures after this long. */
const BACK_OFF_RESET_US = 600_000_000;
/** A container that keeps failing is ready for less than this at each start. */
const RECOVERED_US = 15_000_000;
/** A load that moves by less than this share of its target has not changed. */
const LOAD_TOLERANCE = 0.1;

const marksOf = (marks: Timeline<MarkEvent>, span: Span): readonly LaneMark[] =>
  marks.within(span).map(({ atUs, value }) => ({ ...value, atUs: Math.min(atUs, span.to.atUs) }));

function hasEditedContainers({ life, span, write }: ScopedPod): boolean {
  const before = life.versions.at(span.from.position)?.value.object.spec;
  const after = write.object.spec;
  return JSON.stringify([before?.initContainers, before?.containers]) !== JSON.stringify([after?.initContainers, after?.containers]);
}

/** A pod that was failing before the action, and only goes on doing so, is not the action's doing. */
function keepsFailing(pod: ScopedPod): boolean {
  const { life, span } = pod;
  const { from, to } = span;
  const endsBefore = life.containerEnds.countAt(from.position);
  const hadEndedRecently = from.atUs - (life.containerEnds.at(from.position)?.atUs ?? 0) < BACK_OFF_RESET_US;
  const wasFailing = (endsBefore >= 2 && hadEndedRecently) || life.phases.at(from.position)?.value?.state === 'pullBackOff';
  if (!wasFailing || life.removals.countWithin(span) > 0 || hasEditedContainers(pod)) return false;

  const now = life.phases.at(to.position);
  const state = now?.value?.state;
  const hasRecovered = state === 'ready' && to.atUs - (now?.atUs ?? 0) > RECOVERED_US;
  const hasLostNode = state === 'down' || state === 'dead' || state === 'tolerated';
  return !hasRecovered && !hasLostNode;
}

function hasChanged(pod: ScopedPod): boolean {
  const { life, span } = pod;
  if (keepsFailing(pod)) return false;
  if (life.phases.countWithin(span) + life.marks.countWithin(span) > 0) return true;

  const containers = [...life.containers.values()];
  const beginsToFail = ({ probes }: ContainerLife): boolean =>
    [...probes.values()].some((log) => log.series(span).some(({ hasPassed }) => !hasPassed));
  return life.phases.at(span.from.position)?.value?.state === 'ready' && containers.some(beginsToFail);
}

function containerLanes(name: string, life: ContainerLife, span: Span, pod: Pod): ContainerLanes {
  const { role, phases, marks, probes, brackets, memory } = life;
  return {
    startUpUs: parseBehavior(behaviorOf(pod.metadata.annotations, name, role === 'init')).readyAfterUs,
    name,
    isInit: role === 'init',
    life: { intervals: phases.intervals(span), marks: marksOf(marks, span) },
    probes: Array.from(probes, ([probe, log]) => ({ probe, series: log.series(span) })).filter(({ series }) => series.length > 0),
    hangs: brackets.hangs(span),
    memory: memoryQuantity(memory, span),
  };
}

function podLanes(pod: ScopedPod, replacement: string | undefined, replaced: ScopedPod | undefined): PodLanes {
  const { life, span, write, created } = pod;
  const ofContainers = [...life.containers.values()].flatMap(({ brackets }) => brackets.within(span));
  const ofReplacement = replaced ? replacementBracket(replaced, pod) : [];

  return {
    pod: summarisePod(write.object),
    createdUs: created.atUs,
    replacement,
    life: { intervals: life.phases.intervals(span), marks: marksOf(life.marks, span) },
    endpoint: life.endpoint.intervals(span),
    grace: life.grace.intervals(span),
    containers: Array.from(life.containers, ([name, container]) => containerLanes(name, container, span, write.object)),
    brackets: ofContainers.concat(ofReplacement).sort((a, b) => a.toUs - b.toUs),
  };
}

/** The autoscaler gives a quantity of memory in thousandths of a byte. */
function loadUnit({ isUtilization, resource }: AutoscalerFact): { readonly unit: Quantity['unit']; readonly divisor: number } {
  if (isUtilization) return { unit: 'percent', divisor: 1 };
  return resource === 'memory' ? { unit: 'bytes', divisor: 1000 } : { unit: 'millicores', divisor: 1 };
}

function autoscalerLanes({ decisions, replicas }: WorkloadLife, span: Span): WorkloadLanes['autoscaler'] {
  const entries = decisions.throughout(span);
  const [first, last] = [entries[0]?.value, entries.at(-1)?.value];
  if (!first || !last) return undefined;

  const hasLoadChanged = entries.some(({ value }) => Math.abs(value.load - first.load) > LOAD_TOLERANCE * last.target);
  if (!hasLoadChanged && replicas.countWithin(span) === 0) return undefined;

  // A measurement holds until the next one.
  const { unit, divisor } = loadUnit(last);
  const points = entries.flatMap(({ atUs, value }, index) =>
    [Math.max(atUs, span.from.atUs), entries[index + 1]?.atUs ?? span.to.atUs].map((each) => ({ atUs: each, value: value.load / divisor })),
  );
  return { resource: last.resource, load: { unit, limit: last.target / divisor, points }, replicas: replicas.intervals(span) };
}

function workloadLanes(workload: string, life: WorkloadLife, span: Span): WorkloadLanes | [] {
  const hasJobEvents = life.marks.countWithin(span) + life.backOffs.countWithin(span) > 0;
  const autoscaler = autoscalerLanes(life, span);
  if (!hasJobEvents && !autoscaler) return [];
  return { workload, jobs: { intervals: life.backOffs.intervals(span), marks: marksOf(life.marks, span) }, autoscaler };
}

/** A CronJob that the action has not touched runs on by itself. */
const isOlderCronJob = ({ cronJobEdits }: WorkloadLife, span: Span): boolean =>
  cronJobEdits.countAt(span.from.position) > 0 && cronJobEdits.countWithin(span) === 0;

function visitorsLanes({ subjects, span }: Scope): readonly VisitorsLane[] {
  const lanes = Array.from(subjects.visitors, ([target, { life }]) => ({
    target,
    intervals: life.rates.intervals(span),
    outages: life.outages(span),
    earlierOutage: life.outageAt(span.from),
  }));
  return lanes.filter(({ intervals }) => intervals.length > 0);
}

function untouchedPods(all: readonly ScopedPod[], changed: readonly ScopedPod[]): Lanes['untouched'] {
  const changedUids = new Set(changed.map(({ uid }) => uid));
  const workloads = new Set(changed.map(({ write }) => workloadOf(write.object)));
  const stateOf = ({ life, span }: ScopedPod): string | undefined => life.phases.at(span.to.position)?.value?.state;

  const others = all.filter(
    (pod) => !changedUids.has(pod.uid) && workloads.has(workloadOf(pod.write.object)) && stateOf(pod) !== undefined,
  );
  const groups = groupBy(others, (pod) => {
    const { object } = pod.write;
    const revision = object.metadata.labels?.['controller-revision-hash'] ?? controllerOf(object)?.uid;
    return `${workloadOf(object)} ${revision} ${stateOf(pod)}`;
  });
  return Array.from(groups.values(), (group) => ({
    sample: { ...podLanes(group.at(-1) as ScopedPod, undefined, undefined), containers: [], brackets: [] },
    count: group.length,
  }));
}

/** Returns undefined if there is nothing to show. */
export function deriveLanes(scope: Scope): Lanes | undefined {
  const { span, subjects } = scope;
  const olderCronJobs = new Set([...subjects.workloads].filter(([, { life }]) => isOlderCronJob(life, span)).map(([workload]) => workload));
  const workloads = [...subjects.workloads].flatMap(([workload, { life }]) =>
    olderCronJobs.has(workload) ? [] : workloadLanes(workload, life, span),
  );

  const all = scope.pods();
  const changed = all.filter((pod) => hasChanged(pod) && !olderCronJobs.has(workloadOf(pod.write.object)));
  const replacements = replacementsOf(changed);
  const replacedBy = new Map(changed.map((pod) => [replacements.get(pod.uid), pod]));
  const podsPerLane = Math.max(1, Math.ceil(changed.length / PODS_MAX));
  const pods = changed
    .filter((_, index) => index % podsPerLane === 0)
    .map((pod) => podLanes(pod, replacements.get(pod.uid), replacedBy.get(pod.uid)));

  const changedNodes = scope.nodes().filter((node) => node.life.phases.countWithin(node.span) > 0);
  const nodes = changedNodes.map((node) => ({ name: node.name, intervals: node.life.phases.intervals(node.span) }));

  const visitors = visitorsLanes(scope);
  const hasOutage = visitors.some(({ outages }) => outages.length > 0);
  if (nodes.length + pods.length + workloads.length === 0 && !hasOutage) return undefined;

  const untouched = untouchedPods(all, changed);
  return { action: scope.action, ...span, nodes, workloads, pods, podsPerLane, untouched, visitors, loops: findLoops(pods, workloads) };
}
