// Reads one figure of a try from the cluster: from a command's output, or from the lanes.
//
// Figures about time come from the lanes, because a lesson's goal sees only one moment.
import { SECOND_US } from '#lib/base/time.ts';
import { outputIn, tryCommand } from '#app/lessons/goals/kind.ts';
import type { GoalQuantity } from '#app/scenes/lanes/goal-rows.ts';
import type { Model } from '#app/scenes/model.ts';
import type { WorldClient } from '#app/state/worker-client.ts';
import type { PodSummary } from '#protocol/index.ts';
import type { Interval, Lane, LaneState, Lanes, MarkEvent, PodLanes, Quantity } from '#protocol/lanes.ts';

/** The start of a state in the lanes, a mark, or the first failure of a series of probes. */
export type LaneEvent = LaneState | MarkEvent['type'] | 'probeFailed';

interface Timing {
  readonly after?: LaneEvent | undefined;
  /** A number of seconds to subtract. */
  readonly minus?: number | undefined;
  readonly of?: string | undefined;
}

/** `of` names a workload, a pod or a node. Without it, everything counts. */
export type Measure =
  | { readonly output: string; readonly match?: string | undefined }
  | { readonly printed: string }
  | ({ readonly first: LaneEvent } & Timing)
  | ({ readonly last: LaneEvent } & Timing)
  | { readonly count: LaneEvent; readonly of?: string | undefined }
  | { readonly least: 'ready' | 'pods'; readonly of: string }
  | { readonly most: 'ready' | 'pods'; readonly of: string }
  | { readonly failedVisits: true }
  | { readonly heartbeats: true };

export interface Bounds {
  readonly min?: number | undefined;
  readonly max?: number | undefined;
}

/** Undefined if the event has not happened, or the pattern does not match. */
export type Measured = string | number | undefined;

/** The cluster at the end of a try. */
export interface TryEnd {
  readonly cluster: Pick<WorldClient, 'query'>;
  readonly model: Model;
  readonly lanes: Lanes | undefined;
}

const LEAVING: ReadonlySet<LaneState> = new Set(['preStop', 'stopping', 'terminating']);

function isPodOf({ name, workload }: PodSummary, of: string | undefined): boolean {
  return of === undefined || [name, workload].includes(of) || workload === `default/${of}`;
}

function timesIn({ intervals, marks }: Lane, event: LaneEvent): readonly number[] {
  const starts = intervals.filter(({ state }) => state === event).map(({ fromUs }) => fromUs);
  return [...starts, ...marks.filter(({ type }) => type === event).map(({ atUs }) => atUs)];
}

function podTimes({ life, endpoint, containers }: PodLanes, event: LaneEvent): readonly number[] {
  if (event === 'probeFailed') {
    const series = containers.flatMap(({ probes }) => probes.flatMap((probe) => probe.series));
    return series.filter(({ hasPassed }) => !hasPassed).map(({ firstUs }) => firstUs);
  }

  // A pod's lane repeats the ends of its containers.
  const marks = [life, ...containers.map((container) => container.life)].flatMap((lane) => lane.marks);
  const hangs = containers.flatMap((container) => container.hangs);
  return [...new Set(timesIn({ intervals: [...life.intervals, ...endpoint, ...hangs], marks }, event))];
}

/** Lists the times of an event since the lanes began, in order. */
function eventTimes(lanes: Lanes | undefined, event: LaneEvent, of: string | undefined): readonly number[] {
  if (!lanes) return [];

  const pods = lanes.pods.filter(({ pod }) => isPodOf(pod, of));
  const nodes = lanes.nodes.filter(({ name }) => name === (of ?? name));
  const workloads = lanes.workloads.filter(({ workload }) => of === undefined || [of, `default/${of}`].includes(workload));
  const times = [
    ...pods.flatMap((pod) => podTimes(pod, event)),
    ...nodes.flatMap(({ intervals }) => timesIn({ intervals, marks: [] }, event)),
    ...workloads.flatMap(({ jobs }) => timesIn(jobs, event)),
  ];
  return times.filter((atUs) => atUs >= lanes.from.atUs).toSorted((a, b) => a - b);
}

type TimeMeasure = Extract<Measure, { first: unknown } | { last: unknown }>;

/** Returns the stretch from the start of the lanes, or from the first time of the event `after`, until the measure's event. */
function stretchOf(lanes: Lanes | undefined, measure: TimeMeasure): { fromUs: number; toUs: number | undefined } | undefined {
  const fromUs = measure.after ? eventTimes(lanes, measure.after, measure.of)[0] : lanes?.from.atUs;
  if (fromUs === undefined) return undefined;

  const isFirst = 'first' in measure;
  const times = eventTimes(lanes, isFirst ? measure.first : measure.last, measure.of).filter((atUs) => atUs >= fromUs);
  return { fromUs: fromUs + (measure.minus ?? 0) * SECOND_US, toUs: times.at(isFirst ? 0 : -1) };
}

function secondsUntil(lanes: Lanes | undefined, measure: TimeMeasure): number | undefined {
  const stretch = stretchOf(lanes, measure);
  return stretch?.toUs === undefined ? undefined : Math.round((stretch.toUs - stretch.fromUs) / SECOND_US);
}

/** Lists how many of a workload's pods were ready, or existed without being deleted, after each change. */
function podCounts({ lanes, model }: TryEnd, counted: 'ready' | 'pods', of: string): Quantity['points'] {
  const changed = lanes?.pods.filter(({ pod }) => isPodOf(pod, of)) ?? [];
  const unchanged = [...model.pods.values()].filter((pod) => isPodOf(pod, of) && !changed.some((each) => each.pod.uid === pod.uid));
  const steady = unchanged.filter(({ phase }) => (counted === 'ready' ? phase === 'Running' : phase !== 'Terminating')).length;
  if (!lanes) return [{ atUs: model.nowUs, value: steady }];

  const isCounted = ({ state }: Interval): boolean => (counted === 'ready' ? state === 'ready' : !LEAVING.has(state));
  const intervals = changed.flatMap(({ life }) => life.intervals).filter(isCounted);
  const changesUs = intervals.flatMap(({ fromUs, toUs }) => [fromUs, toUs]).filter((atUs) => atUs > lanes.from.atUs);
  const countAt = (atUs: number): number =>
    intervals.filter(({ fromUs, toUs, isOpen }) => fromUs <= atUs && (isOpen || atUs < toUs)).length;
  return [lanes.from.atUs, ...changesUs.toSorted((a, b) => a - b)].map((atUs) => ({ atUs, value: steady + countAt(atUs) }));
}

/** Returns the course of a time or a number of pods that a goal limits, for the lanes. The lanes show any other measure by themselves. */
export function goalQuantity(wanted: Measure, { min, max }: Bounds, end: TryEnd): GoalQuantity | [] {
  if ('least' in wanted || 'most' in wanted) {
    const [counted, bound, limit] = 'least' in wanted ? ([wanted.least, 'atLeast', min] as const) : ([wanted.most, 'atMost', max] as const);
    const workload = end.lanes?.pods.find(({ pod }) => isPodOf(pod, wanted.of))?.pod.workload ?? `default/${wanted.of}`;
    return limit === undefined ? [] : { type: 'count', counted, workload, changes: podCounts(end, counted, wanted.of), bound, limit };
  }
  if (max === undefined || !('first' in wanted || 'last' in wanted)) return [];

  const stretch = stretchOf(end.lanes, wanted);
  const seconds = secondsUntil(end.lanes, wanted) ?? Infinity;
  const isMet = seconds >= (min ?? 0) && seconds <= max;
  return stretch ? { type: 'time', ...stretch, minUs: (min ?? 0) * SECOND_US, maxUs: max * SECOND_US, isMet } : [];
}

/** Returns the first group of a pattern, or else its whole match. */
function matchIn(text: string, pattern: string | undefined): Measured {
  if (pattern === undefined) return text.trim() || undefined;

  const [whole, group = whole] = new RegExp(pattern, 'm').exec(text) ?? [];
  return group;
}

export async function measure(wanted: Measure, end: TryEnd): Promise<Measured> {
  const { cluster, model, lanes } = end;
  if ('output' in wanted) {
    const output = outputIn([await cluster.query(tryCommand(wanted.output))]);
    return matchIn(output?.stdout ?? '', wanted.match);
  }
  if ('printed' in wanted) {
    const output = model.outputs.find(({ inputIndex }) => inputIndex === model.inputs.length - 1);
    return output && matchIn(output.stdout + output.stderr, wanted.printed);
  }

  if ('count' in wanted) return eventTimes(lanes, wanted.count, wanted.of).length;
  if ('least' in wanted) return Math.min(...podCounts(end, wanted.least, wanted.of).map(({ value }) => value));
  if ('most' in wanted) return Math.max(...podCounts(end, wanted.most, wanted.of).map(({ value }) => value));
  if ('failedVisits' in wanted) {
    const outages = lanes?.visitors.flatMap((visitors) => visitors.outages) ?? [];
    return Math.round(outages.reduce((sum, { failed }) => sum + failed, 0));
  }
  if ('heartbeats' in wanted) {
    const { servers } = await cluster.query({ type: 'apiLoad' });
    return servers.reduce((sum, { nodes }) => sum + nodes.heartbeat, 0);
  }
  return secondsUntil(lanes, wanted);
}
