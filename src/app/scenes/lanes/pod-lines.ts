// Puts pods on lines. Pods that follow each other share one, and lines that look alike can stand for each other.
import { groupBy } from '#lib/base/group-by.ts';
import { SECOND_US } from '#lib/base/time.ts';
import type { Interval, Lane, LaneState, Lanes, PodLanes } from '#protocol/lanes.ts';
import type { PodSummary } from '#protocol/picture.ts';
import { type Versions, revisionKey } from '../diagram/revisions.ts';

export interface PodInterval extends Interval {
  /** The version of its pod. See `versionOf`. */
  readonly version?: number | undefined;
}

export interface PodLine extends Lane {
  readonly pods: readonly PodLanes[];
  /** The last pod on the line. */
  readonly pod: PodSummary;
  readonly intervals: readonly PodInterval[];
  readonly isOlder: boolean;
  /** The number of lines that this one stands for. */
  readonly count: number;
}

/** An interval shorter than this joins a neighbour of its family. */
const BRIEF_US = SECOND_US;
/** Lines are alike if their events lie this close together: a fixed time, or a share of the time since the action. */
const ALIKE = { us: 1.5 * SECOND_US, share: 0.08 };

const FAMILIES: Readonly<Partial<Record<LaneState, string>>> = {
  pending: 'start',
  creating: 'start',
  pulling: 'start',
  starting: 'start',
  down: 'lost',
  tolerated: 'lost',
  terminating: 'stop',
  preStop: 'stop',
  stopping: 'stop',
};

const lengthOf = ({ fromUs, toUs }: Interval): number => toUs - fromUs;

export const countPods = (lines: readonly PodLine[]): number => lines.reduce((sum, { count }) => sum + count, 0);

export const isJobPod = ({ owner }: PodSummary): boolean => owner.startsWith('Job/');

/** Example: Pending for 10 ms, creating for 0.3 s and pulling for 2 s become one interval of pulling. */
export function withoutBriefSteps(intervals: readonly Interval[]): readonly Interval[] {
  const joined: Interval[] = [];
  for (const interval of intervals) {
    const last = joined.at(-1);
    const family = FAMILIES[interval.state];
    const continues = last && family !== undefined && FAMILIES[last.state] === family && last.toUs === interval.fromUs;
    const isBrief = last && (lengthOf(last) < BRIEF_US || (lengthOf(interval) < BRIEF_US && !interval.isOpen));
    if (!continues || !isBrief) {
      joined.push(interval);
      continue;
    }

    const main = interval.isOpen || lengthOf(interval) > lengthOf(last) ? interval : last;
    joined[joined.length - 1] = { ...main, fromUs: last.fromUs, toUs: interval.toUs, isOpen: interval.isOpen };
  }
  return joined;
}

/** Example: Ready from 30 s to 57 s, with a hang from 50 s, becomes Ready until 50 s, and then a hang with the detail `ready`. */
export function withHangs(intervals: readonly Interval[], hangs: readonly Interval[]): readonly Interval[] {
  return intervals.flatMap((interval) => {
    const { state, fromUs, toUs } = interval;
    const hang = hangs.find((each) => each.fromUs < toUs && each.toUs > fromUs);
    if (!hang || (state !== 'ready' && state !== 'notReady')) return interval;

    const hanging: Interval = { ...interval, state: 'hangs', detail: state, fromUs: Math.max(fromUs, hang.fromUs) };
    return hang.fromUs > fromUs ? [{ ...interval, toUs: hang.fromUs, isOpen: false }, hanging] : hanging;
  });
}

/** The revisions of one workload. */
export interface Revisions {
  /** The revision of its newest pod. */
  readonly newest: string;
  readonly versions: Versions;
}

export function lineOf(pods: readonly PodLanes[], { newest, versions }: Revisions): PodLine {
  const intervals = pods.flatMap(({ life, pod, containers }, index) => {
    // A pod that is still stopping gives way to the next one on its line.
    const endUs = pods[index + 1]?.createdUs ?? Infinity;
    const version = versions[revisionKey(pod)];
    const hangs = containers.flatMap((container) => container.hangs);
    return withHangs(withoutBriefSteps(life.intervals), hangs)
      .filter(({ fromUs }) => fromUs < endUs)
      .map((each) => ({ ...each, version, ...(endUs < Infinity && { toUs: Math.min(each.toUs, endUs), isOpen: false }) }));
  });

  const { pod } = pods.at(-1) as PodLanes;
  return { pods, pod, intervals, marks: pods.flatMap(({ life }) => life.marks), isOlder: pod.revisionName !== newest, count: 1 };
}

function hasEndedBefore({ life }: PodLanes, atUs: number): boolean {
  const last = life.intervals.at(-1);
  return !last || (!last.isOpen && last.toUs <= atUs);
}

/**
 * Returns the lines of one workload's pods. A pod follows the one whose name it takes, any pod of its Job, or the one that it replaces
 * if `isContinued` holds for that.
 */
export function linesOf(pods: readonly PodLanes[], revisions: Revisions, isContinued: (pod: PodLanes) => boolean): readonly PodLine[] {
  const lines: PodLanes[][] = [];

  for (const next of pods) {
    const follows = (last: PodLanes): boolean => {
      if (isJobPod(next.pod)) return hasEndedBefore(last, next.createdUs);
      return last.pod.name === next.pod.name || (last.replacement === next.pod.uid && isContinued(last));
    };
    const line = lines.find((each) => follows(each.at(-1) as PodLanes));
    if (line) line.push(next);
    else lines.push([next]);
  }

  const firstChangeUs = ({ marks, intervals }: PodLine): number => marks[0]?.atUs ?? intervals.at(-1)?.fromUs ?? 0;
  const built = lines.map((line) => lineOf(line, revisions));
  const older = built.filter(({ isOlder }) => isOlder).sort((a, b) => firstChangeUs(a) - firstChangeUs(b));
  return [...older, ...built.filter(({ isOlder }) => !isOlder)];
}

/** Keeps the first of the lines that are in the same kind of loop. Their rounds drift apart, but tell the same. */
export function mergeLooping(lines: readonly PodLine[], loops: Lanes['loops']): readonly PodLine[] {
  const causes = new Map(loops.filter(({ event }) => event.type !== 'scheduled').map(({ pods, event }) => [pods[0], event.type]));
  const groups = groupBy(lines, ({ pod, pods, marks }) => {
    const cause = causes.get(pods[0]?.pod.uid);
    const isRemoved = cause !== 'removed' && marks.some(({ type }) => type === 'removed');
    return cause && !isRemoved ? `${pod.revisionName} ${cause}` : pod.uid;
  });
  return Array.from(groups.values(), (group) => ({ ...(group[0] as PodLine), count: group.length }));
}

/** Keeps one of each set of lanes that have the same events at about the same times, and counts the set. */
export function mergeAlike<L extends Lane & { readonly count: number }>(
  lanes: readonly L[],
  startUs: number,
  kindOf: (lane: L) => string,
): L[] {
  const eventsOf = ({ intervals, marks }: Lane): readonly (readonly [string, number])[] => [
    ...intervals.filter(({ state }) => FAMILIES[state] !== 'start').map(({ state, fromUs }) => [state, Math.max(fromUs, startUs)] as const),
    ...marks.map(({ type, atUs }) => [type, atUs] as const),
  ];
  const described = lanes.map((lane, index) => ({ lane, index, events: eventsOf(lane), count: lane.count }));
  const isClose = (a: number, b = 0): boolean => Math.abs(a - b) <= Math.max(ALIKE.us, ALIKE.share * (a - startUs));

  const kept: typeof described = [];
  const bySequence = groupBy(described, ({ lane, events }) =>
    [kindOf(lane), lane.intervals.at(-1)?.state, ...events.map(([name]) => name)].join(),
  );
  for (const similar of bySequence.values()) {
    const models: typeof described = [];
    for (const each of similar) {
      const model = models.find(({ events }) => events.every(([, atUs], index) => isClose(atUs, each.events[index]?.[1])));
      if (model) model.count += each.count;
      else models.push(each);
    }
    kept.push(...models);
  }
  return kept.sort((a, b) => a.index - b.index).map(({ lane, count }) => ({ ...lane, count }));
}
