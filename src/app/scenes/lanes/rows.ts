// Chooses the rows: the most detailed set that fits the height.
import { groupBy } from '#lib/base/group-by.ts';
import type { Lanes, NodeLane, PodLanes, WorkloadLanes } from '#protocol/lanes.ts';
import type { PodSummary } from '#protocol/picture.ts';
import type { Versions } from '../diagram/revisions.ts';
import { type PodLine, countPods, isJobPod, lineOf, linesOf, mergeAlike, mergeLooping } from './pod-lines.ts';
import { type Detail, podRows } from './pod-rows.ts';
import { type BarsRow, type Row, leastHeight } from './row.ts';
import { type LanesText, isComplete } from './words.ts';

export interface RowOptions {
  readonly t: LanesText;
  readonly versions?: Versions;
  /** Leaves out the pods for which it is false. */
  readonly showsPod?: (pod: PodSummary) => boolean;
  /** Draws the pods as thin lines, in one band for each name that it returns, such as their node's. */
  readonly groupOf?: (pod: PodSummary) => string;
}

/**
 * `distinct` has one line for the replicas that are in the same loop, and `merged` one for any that look alike. `joined` also puts a
 * replacement on the line of the pod that it replaces.
 */
type Packing = 'distinct' | 'merged' | 'joined';

interface Workload {
  readonly key: string;
  readonly own: WorkloadLanes | undefined;
  readonly lines: readonly PodLine[];
  /** Has every pod, also the untouched ones, with each replacement on the line of the pod that it replaces. */
  readonly bandLines: readonly PodLine[];
  /** The counts of these lines and of a band's are in pods, also if the lanes are a sample. */
  readonly drawn: Readonly<Record<Packing, readonly PodLine[]>>;
  readonly isLooping: boolean;
}

/** Of a workload's lines that have the same details, only the first shows them, unless there are few lines and room for all. */
interface Level {
  readonly packing: Packing;
  readonly detail: Detail;
  /** A workload with more lines than this is a band. */
  readonly linesMax: number;
}

const ALL_DETAILS_LINES_MAX = 2;
const STRIP_FROM_HEIGHT = 130;

const LEVELS: readonly Level[] = [
  { packing: 'distinct', detail: 'all', linesMax: Infinity },
  { packing: 'distinct', detail: 'telling', linesMax: Infinity },
  { packing: 'distinct', detail: 'essential', linesMax: Infinity },
  { packing: 'merged', detail: 'essential', linesMax: Infinity },
  { packing: 'merged', detail: 'bracket', linesMax: Infinity },
  { packing: 'joined', detail: 'bracket', linesMax: Infinity },
  { packing: 'merged', detail: 'none', linesMax: Infinity },
  { packing: 'joined', detail: 'none', linesMax: Infinity },
  { packing: 'joined', detail: 'none', linesMax: 4 },
  { packing: 'joined', detail: 'none', linesMax: 1 },
];

const nameIn = (key: string): string => key.slice(key.lastIndexOf('/') + 1);
const isReplacedInKind = ({ life }: PodLanes): boolean =>
  life.marks.some((mark) => mark.type === 'removed' && mark.removal.type !== 'rollout');

function nodeRows(nodes: readonly NodeLane[], startUs: number, mergesAlike: boolean, t: LanesText): readonly Row[] {
  const lanes = nodes.map((node) => ({ ...node, marks: [], count: 1 }));
  return (mergesAlike ? mergeAlike(lanes, startUs, () => '') : lanes).map(({ name, intervals, count }) => ({
    type: 'bars',
    id: `node ${name}`,
    name: count > 1 ? t('row.nodes') : name,
    note: count > 1 ? `×${count}` : undefined,
    intervals,
    marks: [],
  }));
}

function visitorRows({ visitors }: Lanes, height: number, t: LanesText): readonly Row[] {
  return visitors.map(({ target, intervals, outages, earlierOutage }) => ({
    type: 'visitors',
    id: target,
    name: t('row.visitors'),
    note: visitors.length > 1 ? nameIn(target) : undefined,
    intervals,
    outages,
    wasDown: earlierOutage !== undefined && isComplete(earlierOutage),
    hasStrip: outages.length > 0 && height >= STRIP_FROM_HEIGHT,
  }));
}

function autoscalerRows({ key, own }: Workload, t: LanesText): readonly Row[] {
  if (!own?.autoscaler) return [];

  const { resource, load, replicas } = own.autoscaler;
  const note = t(resource === 'memory' ? 'row.memory' : 'row.cpu');
  return [
    { type: 'quantity', id: `${key} load`, name: nameIn(key), note, workload: key, quantity: load, bound: 'target', marks: [] },
    { type: 'bars', id: `${key} replicas`, name: t('row.autoscaler'), workload: key, intervals: replicas, marks: [] },
  ];
}

/** Tells a line's revision from the workload's other one: by the image's tag, or else as old or new. A replacement is new too. */
function revisionNote({ lines, bandLines }: Workload, { pod, pods, isOlder }: PodLine, t: LanesText): string | undefined {
  const isReplacement = lines.some((line) => line.pod.uid !== pod.uid && line.pods.at(-1)?.replacement === pod.uid);
  const all = [...lines, ...bandLines];
  if (!all.some((line) => line.isOlder)) return isReplacement && pods.length === 1 ? t('row.new') : undefined;

  const hasTwin = all.some((line) => line.isOlder !== isOlder && line.pod.version === pod.version);
  return hasTwin || pod.version.length > 8 ? t(isOlder ? 'row.old' : 'row.new') : pod.version;
}

function ownRow(workload: Workload, line: PodLine, t: LanesText): BarsRow {
  const { pod, pods, intervals, marks, count } = line;
  const isSuccession = pods.some((each) => each.pod.name !== pod.name);
  const notes = [
    revisionNote(workload, line, t),
    count > 1 && `×${count}`,
    count === 1 && isSuccession && t('row.pods', { count: pods.length }),
  ];

  return {
    type: 'bars',
    id: pods[0]?.pod.uid ?? '',
    name: count > 1 || isSuccession ? nameIn(workload.key) : pod.name,
    note: notes.filter(Boolean).join(' ') || undefined,
    workload: workload.key,
    isLooping: workload.isLooping,
    isTask: isJobPod(pod),
    intervals,
    marks,
  };
}

/** Makes the counts of sampled lines count pods. */
const inPods = (lines: readonly PodLine[], podsPerLane: number): readonly PodLine[] =>
  lines.map((line) => ({ ...line, count: line.count * podsPerLane }));

function bandRow(id: string, name: string, lines: readonly PodLine[], revision?: string): Row {
  const note = [revision, `×${countPods(lines)}`].filter(Boolean).join(' ');
  return { type: 'band', id: `band ${id}`, name, note, lines };
}

function lineRows(workload: Workload, level: Level, t: LanesText): readonly Row[] {
  const lines = workload.drawn[level.packing];
  if (lines.length > level.linesMax)
    return Array.from(
      groupBy(workload.bandLines, ({ isOlder }) => isOlder),
      ([isOlder, band]) => bandRow(`${workload.key} ${isOlder}`, nameIn(workload.key), band, revisionNote(workload, band[0] as PodLine, t)),
    );

  const showsAll = level.detail === 'all' && lines.length <= ALL_DETAILS_LINES_MAX;
  const shownDetails = new Set<string>();
  return lines.flatMap((line) => {
    const own = ownRow(workload, line, t);
    const rows = podRows(own, line, level.detail === 'all' && !showsAll ? 'telling' : level.detail, t);
    const details = rows.map(({ id }) => id.slice(own.id.length)).join();
    const isRepeat = !showsAll && shownDetails.has(details);
    shownDetails.add(details);
    return isRepeat ? own : rows;
  });
}

/** A CronJob's schedule has a row above its pods. A Job's back-offs and result join its pods' row, if there is only one. */
function withJobs({ key, own, isLooping }: Workload, rows: readonly Row[]): readonly Row[] {
  const { intervals = [], marks = [] } = own?.jobs ?? {};
  if (intervals.length + marks.length === 0) return rows;

  const isCronJob = marks.some(({ type }) => type === 'scheduled' || type === 'skipped');
  const [only, ...others] = rows.filter((row) => (row.type === 'bars' || row.type === 'band') && !row.isDetail);
  if (!isCronJob && only?.type === 'bars' && others.length === 0) {
    const joined = { intervals: [...only.intervals, ...intervals].sort((a, b) => a.fromUs - b.fromUs), marks: [...only.marks, ...marks] };
    return rows.map((row) => (row === only ? { ...only, ...joined } : row));
  }

  const shownMarks = isCronJob ? marks.filter(({ type }) => type !== 'jobComplete') : marks;
  const heading = { id: `${key} jobs`, name: nameIn(key), note: isCronJob ? 'CronJob' : 'Job', workload: key, isLooping };
  return [{ type: 'bars', ...heading, intervals, marks: shownMarks }, ...rows];
}

function workloadsOf(lanes: Lanes, { showsPod = () => true, versions = {} }: RowOptions): readonly Workload[] {
  const pods = groupBy(
    lanes.pods.filter(({ pod }) => showsPod(pod)),
    ({ pod }) => pod.workload,
  );

  return [...new Set([...lanes.workloads.map(({ workload }) => workload), ...pods.keys()])].map((key) => {
    const loops = lanes.loops.filter(({ workload }) => workload === key);
    const looping = new Set(loops.filter(({ event }) => event.type === 'removed').flatMap((loop) => loop.pods));
    const changed = pods.get(key) ?? [];
    const untouched = lanes.untouched.filter(({ sample: { pod } }) => pod.workload === key && showsPod(pod));
    const byAge = [...untouched.map(({ sample }) => sample), ...changed].sort((a, b) => a.createdUs - b.createdUs);
    const revisions = { newest: byAge.at(-1)?.pod.revisionName ?? '', versions };

    const lines = linesOf(changed, revisions, ({ pod }) => looping.has(pod.uid));
    const distinctLines = mergeLooping(lines, loops);
    const mergedLines = mergeAlike(distinctLines, lanes.from.atUs, ({ pod }) => pod.revisionName);
    const successions = linesOf(changed, revisions, isReplacedInKind);
    const joinedLines = mergeAlike(successions, lanes.from.atUs, ({ pod }) => pod.revisionName);

    const untouchedLines = untouched.map(({ sample, count }) => ({ ...lineOf([sample], revisions), count }));
    const counted = (sampled: readonly PodLine[], others: readonly PodLine[]): readonly PodLine[] =>
      [...inPods(sampled, lanes.podsPerLane), ...others].sort((a, b) => Number(b.isOlder) - Number(a.isOlder));
    const bandLines = counted(successions, untouchedLines);

    // Untouched pods get rows of their own only in a rollout, where they are the old pods that still serve.
    const serving = untouchedLines.filter(({ isOlder }) => isOlder);
    const own = lanes.workloads.find(({ workload }) => workload === key);
    return {
      key,
      own,
      lines,
      bandLines,
      drawn: { distinct: counted(distinctLines, serving), merged: counted(mergedLines, serving), joined: counted(joinedLines, serving) },
      isLooping: loops.length > 0,
    };
  });
}

/** Keeps the first workloads that fit, and joins the pods of the rest in one band. As a last resort, the rows that do not fit are left out. */
function squeezed(lanes: Lanes, workloads: readonly Workload[], height: number, t: LanesText): readonly Row[] {
  const level = LEVELS.at(-1) as Level;
  const [nodes, visitors] = [nodeRows(lanes.nodes, lanes.from.atUs, true, t).slice(0, 2), visitorRows(lanes, height, t).slice(0, 1)];
  const restOf = (from: number): readonly Row[] => {
    const lines = workloads.slice(from).flatMap(({ bandLines }) => bandLines);
    return lines.length > 0 ? [bandRow('others', t(from === 0 ? 'row.all' : 'row.others'), lines)] : [];
  };

  let rows: readonly Row[] = nodes;
  let shown = 0;
  for (const workload of workloads) {
    const more = [...rows, ...autoscalerRows(workload, t), ...withJobs(workload, lineRows(workload, level, t))];
    if (leastHeight([...more, ...restOf(shown + 1), ...visitors]) > height) break;
    rows = more;
    shown++;
  }

  const all = [...rows, ...restOf(shown), ...visitors];
  return all.filter((_, index) => index === 0 || leastHeight(all.slice(0, index + 1)) <= height);
}

export function chooseRows(lanes: Lanes, height: number, options: RowOptions): readonly Row[] {
  const { t, groupOf } = options;
  const workloads = workloadsOf(lanes, options);
  const groups =
    groupOf &&
    groupBy(
      workloads.flatMap(({ lines }) => lines),
      ({ pod }) => groupOf(pod),
    );
  const bands = groups && Array.from(groups, ([name, lines]) => bandRow(name, name, inPods(lines, lanes.podsPerLane)));

  // Where pods are removed, the probes of those that start as usual are beside the point.
  const hasRemovals = lanes.pods.some(({ life }) => life.marks.some(({ type }) => type === 'removed'));
  const levels = LEVELS.filter(({ detail }) => !hasRemovals || (detail !== 'all' && detail !== 'telling'));

  for (const level of levels) {
    const ofWorkload = (workload: Workload): readonly Row[] => [
      ...autoscalerRows(workload, t),
      ...withJobs(workload, lineRows(workload, level, t)),
    ];
    const nodes = nodeRows(lanes.nodes, lanes.from.atUs, level.packing !== 'distinct', t);
    const rows = [...nodes, ...(bands ?? workloads.flatMap(ofWorkload)), ...visitorRows(lanes, height, t)];
    if (leastHeight(rows) <= height) return rows;
  }
  return squeezed(lanes, workloads, height, t);
}
