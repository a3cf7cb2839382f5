// Lays the lanes out in a given width and greatest height.
import { SECOND_US } from '#lib/base/time.ts';
import type { Interval, Lanes, Outage } from '#protocol/lanes.ts';
import { clamp } from '../diagram/curve.ts';
import { fittedPodName, shortPodName, siblingName } from '../diagram/names.ts';
import { ticksOf } from './axis.ts';
import { LOOKS, barForms, drawBars, openDeadlineUs, staysTerminating } from './bars.ts';
import { drawBrackets, drawDeadline } from './brackets.ts';
import { drawBand, drawQuantity, drawVisitors } from './details.ts';
import { chooseFold } from './fold.ts';
import type { RowFrame } from './frame.ts';
import { type GoalQuantity, goalRows } from './goal-rows.ts';
import { drawProbes } from './probes.ts';
import { type Range, labelWidth } from './room.ts';
import { type Row, heightRange, leastHeight } from './row.ts';
import { type RowOptions, chooseRows } from './rows.ts';
import { BREAK_WIDTH, type LanesScene, type SceneRow, type Shapes } from './scene.ts';
import { FOLD_WIDTH, type ScaleRequest, type Want, chooseScale, delayed, xAt } from './time-scale.ts';
import type { LanesText } from './words.ts';

export interface LayoutOptions extends RowOptions {
  readonly width: number;
  readonly maxHeight: number;
  /** A word for the action, in place of the one for its kind. */
  readonly actionName?: string | undefined;
  /** The lanes of an earlier try, which are drawn below on the same scale. */
  readonly earlier?: Lanes | undefined;
  /** The quantities that a goal limits, which are drawn below the present lanes. */
  readonly goal?: readonly GoalQuantity[] | undefined;
}

const AXIS_HEIGHT = 22;
const EARLIER_TITLE_HEIGHT = 26;
/** With less height, an earlier try is left out. */
const COMPARED_HEIGHT_MIN = 130;
/** The present try may take this share of the height, and an earlier one gets the rest. */
const PRESENT_TRY_SHARE = 0.62;
/** A goal's rows leave this much to the other rows. */
const HEIGHT_BESIDE_GOAL_MIN = 40;
const NAME = { widthMin: 84, share: 0.3, gap: 10, noteGap: 5 };
/** The room for the states before the action, and for those that still hold, as a share of the width and at most in px. */
const LEAD_IN = { share: 0.1, max: 88 };
const LEAD_OUT = { share: 0.26, max: 90 };
/** Either room grows this far for a label that says too little when it is shortened. */
const WIDE_LEAD = { share: 0.28, max: 176, padding: 12 };
const PROBE_PERIODS_AT_REST = 3;
/** The first few outages that are shorter than this shape the scale. A longer one is seen anyway. */
const BRIEF_OUTAGES = { us: 5 * SECOND_US, count: 3 };
const SHORTEST_US = SECOND_US / 10;
/** The width that a mark, or a bar without words, needs to be told from its neighbours. */
const UNLABELLED_WIDTH = 24;
/** A break stands this far before the end of its stretch, which leaves the rest to a label. */
const BREAK_INSET = 14;

const BACK_OFFS: ReadonlySet<Interval['state']> = new Set(['backOff', 'pullBackOff', 'jobBackOff']);
const SETTLED: ReadonlySet<Interval['state']> = new Set(['ready', 'nodeReady', 'cordoned', 'endpoint', 'visitors']);

function intervalsOf(row: Row): readonly Interval[] {
  if (row.type === 'band') return row.lines.flatMap(({ intervals }) => intervals);
  return row.type === 'bars' || row.type === 'visitors' ? row.intervals : [];
}

/** Lists the moments that the scale must reach, although they may lie ahead. */
function deadlinesOf(row: Row): readonly number[] {
  if (row.type === 'brackets') return row.brackets.flatMap(({ isDeadline, toUs }) => (isDeadline ? toUs : []));
  return row.type === 'deadline' ? [row.allowed.toUs] : intervalsOf(row).flatMap((interval) => openDeadlineUs(interval) ?? []);
}

function briefOutageEnds(outages: readonly Outage[]): readonly number[] {
  const brief = outages.filter(({ fromUs, toUs }) => toUs - fromUs < BRIEF_OUTAGES.us);
  return brief.slice(0, BRIEF_OUTAGES.count).flatMap(({ fromUs, toUs }) => [fromUs, toUs]);
}

function eventsOf(row: Row): readonly number[] {
  if (row.type === 'deadline') return [row.allowed.fromUs, row.allowed.toUs];

  const ends = intervalsOf(row).flatMap(({ fromUs, toUs, isOpen }) => (isOpen ? fromUs : [fromUs, toUs]));
  if (row.type === 'visitors') return [...ends, ...briefOutageEnds(row.outages)];
  return row.type === 'bars' ? [...ends, ...row.marks.map(({ atUs }) => atUs)] : ends;
}

/** A state that lasts into the room before or after the scale has its label there. */
function wantsOf(row: Row, startUs: number, t: LanesText): readonly Want[] {
  const isWithin = (interval: Interval): boolean =>
    interval.fromUs >= startUs && (!interval.isOpen || openDeadlineUs(interval) !== undefined);
  const wanted = (interval: Interval, width: number): Want => ({
    fromUs: interval.fromUs,
    toUs: openDeadlineUs(interval) ?? interval.toUs,
    width,
  });

  if (row.type === 'band') return (row.lines[0]?.intervals ?? []).filter(isWithin).map((interval) => wanted(interval, UNLABELLED_WIDTH));
  if (row.type !== 'bars') return [];

  return row.intervals.filter(isWithin).map((interval) => {
    const forms = barForms(row, interval, t);
    // The length of a back-off says more than its words, so it asks only for the room of its number.
    if (BACK_OFFS.has(interval.state)) return wanted(interval, labelWidth(forms.at(-1) ?? '') + BREAK_WIDTH);

    const isRoutine =
      interval.state === 'pulling' || interval.state === 'creating' || (interval.toUs - interval.fromUs < SECOND_US && !interval.isOpen);
    return wanted(interval, isRoutine ? UNLABELLED_WIDTH : labelWidth(forms[1] ?? forms[0] ?? '') + 2 * BREAK_INSET);
  });
}

/** Returns the room before and after the scale. A wait from before the action keeps its reason, and a pod says that it stays Terminating. */
function leadsOf(runs: readonly Run[], width: number, t: LanesText): readonly [number, number] {
  const rows = runs.flatMap((run) => run.rows.map((row) => ({ row, startUs: run.startUs })));
  const hasEarlierState = rows.some(({ row, startUs }) => intervalsOf(row).some(({ fromUs }) => fromUs < startUs));
  let before = hasEarlierState ? Math.min(LEAD_IN.max, width * LEAD_IN.share) : 0;
  let after = Math.min(LEAD_OUT.max, width * LEAD_OUT.share);
  const roomFor = (text = ''): number => Math.min(labelWidth(text) + WIDE_LEAD.padding, WIDE_LEAD.max, width * WIDE_LEAD.share);

  for (const { row, startUs } of rows) {
    if (row.type !== 'bars') continue;

    for (const interval of row.intervals) {
      const isEarlierWait = interval.fromUs < startUs && LOOKS[interval.state] === 'wait' && interval.lengthUs !== undefined;
      if (isEarlierWait) before = Math.max(before, roomFor(barForms(row, interval, t)[0]));
      if (staysTerminating(interval)) after = Math.max(after, roomFor(barForms(row, interval, t)[0]));
    }
  }
  return [before, after];
}

function isAtRest(row: Row): boolean {
  if (row.type === 'probes') return row.series.at(-1)?.hasPassed === true;
  // A number of pods changes only with the events of other rows, and a process that has ended uses nothing.
  if (row.type === 'quantity') return row.quantity.unit === 'pods' || row.quantity.points.at(-1)?.value === 0;
  return intervalsOf(row).every(({ isOpen, state }) => !isOpen || SETTLED.has(state));
}

/** Where pods have only started, their probes are the subject, and get the room for a few periods. */
function probingRestUs(rows: readonly Row[]): number {
  const hasEvents = rows.some((row) => row.type === 'visitors' || (row.type === 'bars' && row.marks.length > 0));
  const repeated = rows.flatMap((row) => (row.type === 'probes' ? row.series : [])).filter(({ count }) => count > 1);
  const periodUs = repeated.reduce((least, { firstUs, lastUs, count }) => Math.min(least, (lastUs - firstUs) / (count - 1)), Infinity);
  return hasEvents || repeated.length === 0 ? 0 : PROBE_PERIODS_AT_REST * periodUs;
}

/** Gives each row its least height, and the same share of what it could use beyond that. */
function heightsOf(rows: readonly Row[], room: number): readonly number[] {
  const ranges = rows.map(heightRange);
  const least = ranges.reduce((sum, [low]) => sum + low, 0);
  const most = ranges.reduce((sum, [, high]) => sum + high, 0);
  const share = clamp((room - least) / (most - least || 1), 0, 1);
  return ranges.map(([low, high]) => Math.floor(low + share * (high - low)));
}

const noteWidth = (note: string | undefined): number => (note ? labelWidth(note) + NAME.noteGap : 0);

const hasHash = (name: string): boolean => shortPodName(name) !== name;

/** A name that does not fit gives up its note's version first, and is then shortened. */
function headingOf({ name, note }: Row, room: number): Pick<SceneRow, 'name' | 'note'> {
  const notes = [note, note?.split(' ').find((word) => word.startsWith('×'))];
  const leastName = Math.min(labelWidth(shortPodName(name)), room * 0.6);
  const kept = notes.find((each) => noteWidth(each) + leastName <= room);
  return { name: fittedPodName(name, (text) => !hasHash(text) && labelWidth(text) + noteWidth(kept) <= room), note: kept };
}

function draw(row: Row, frame: RowFrame): Shapes {
  switch (row.type) {
    case 'bars':
      return drawBars(row, frame);
    case 'probes':
      return drawProbes(row, frame);
    case 'brackets':
      return drawBrackets(row, frame);
    case 'deadline':
      return drawDeadline(row, frame);
    case 'quantity':
      return drawQuantity(row, frame);
    case 'band':
      return drawBand(row, frame);
    case 'visitors':
      return drawVisitors(row, frame);
  }
}

/** A loop is folded by the times of a pod that has a row of its own, if there is one. */
function shownLoops({ loops }: Lanes, rows: readonly Row[]): Lanes['loops'] {
  const shown = loops.filter(({ pods }) => rows.some(({ id }) => pods.includes(id)));
  return shown.length > 0 ? shown : loops;
}

/** Returns the breaks that cut through a row's bars or areas. */
function cutsOf(row: Row, { bars }: Shapes, breaks: readonly number[]): readonly number[] {
  if (row.type === 'band' || row.type === 'quantity') return breaks;
  return breaks.filter((x) => bars.some((bar) => bar.x < x && x < bar.x + bar.width));
}

/** A break that cuts no bar is drawn in the first row. */
function withEveryBreak(rows: readonly SceneRow[], breaks: readonly number[]): readonly SceneRow[] {
  const undrawn = breaks.filter((x) => rows.every((row) => !row.breaks.includes(x)));
  return rows.map((row, index) => (index === 0 ? { ...row, breaks: [...row.breaks, ...undrawn] } : row));
}

/** The rows of one run of the action. Two tries of a knob may begin at different times. */
interface Run {
  readonly rows: readonly Row[];
  readonly startUs: number;
  readonly endUs: number;
}

interface Runs {
  readonly own: Run;
  /** It shapes the scale even where there is no height to draw it. */
  readonly earlier: Run | undefined;
  readonly drawn: readonly Run[];
  /** The height that the rows share. */
  readonly room: number;
}

const runOf = ({ from, to }: Lanes, rows: readonly Row[]): Run => ({ rows, startUs: from.atUs, endUs: to.atUs });

/** Chooses the rows of the present lanes, of their goal, and of an earlier try. Returns undefined if a filter has left no row. */
function runsOf(lanes: Lanes, options: LayoutOptions): Runs | undefined {
  const { maxHeight, goal = [], t } = options;
  const fitsGoal = (_: Row, index: number, rows: readonly Row[]): boolean =>
    leastHeight(rows.slice(0, index + 1)) <= maxHeight - AXIS_HEIGHT - HEIGHT_BESIDE_GOAL_MIN;
  const ofGoal = goalRows(goal, lanes.to.atUs, t).filter(fitsGoal);

  const isCompared = options.earlier !== undefined && maxHeight - leastHeight(ofGoal) >= COMPARED_HEIGHT_MIN;
  const room = maxHeight - AXIS_HEIGHT - (isCompared ? EARLIER_TITLE_HEIGHT : 0);
  const roomOfTries = room - leastHeight(ofGoal);

  const ownRows = chooseRows(lanes, roomOfTries * (isCompared ? PRESENT_TRY_SHARE : 1), options);
  if (ownRows.length === 0) return undefined;

  const own = runOf(lanes, [...ownRows, ...ofGoal]);
  const earlierRoom = roomOfTries - (isCompared ? leastHeight(ownRows) : 0);
  const earlier = options.earlier && runOf(options.earlier, chooseRows(options.earlier, earlierRoom, options));
  return { own, earlier, drawn: earlier && isCompared ? [own, earlier] : [own], room };
}

/** Returns what the runs ask of the scale, in the times of the present one. */
function demandsOf({ own, earlier }: Runs, t: LanesText): Pick<ScaleRequest, 'eventsUs' | 'wants' | 'toUs' | 'isSettled' | 'restUs'> {
  const runs = (earlier ? [own, earlier] : [own]).map((run) => ({ ...run, shiftUs: own.startUs - run.startUs }));
  const endsUs = runs.map(({ rows, endUs, shiftUs }) => rows.flatMap(deadlinesOf).reduce((a, b) => Math.max(a, b), endUs) + shiftUs);

  return {
    eventsUs: runs.flatMap(({ rows, shiftUs }) => rows.flatMap(eventsOf).map((atUs) => atUs + shiftUs)),
    wants: runs.flatMap(({ rows, startUs, shiftUs }) =>
      rows
        .flatMap((row) => wantsOf(row, startUs, t))
        .map((want) => ({ ...want, fromUs: want.fromUs + shiftUs, toUs: want.toUs + shiftUs })),
    ),
    toUs: Math.max(...endsUs, own.startUs + SHORTEST_US),
    isSettled: runs.every(({ rows }) => rows.every(isAtRest)),
    restUs: probingRestUs(own.rows),
  };
}

interface Placing {
  readonly shared: Omit<RowFrame, 'startUs' | 'endUs' | 'obstacles' | 'y' | 'height'>;
  readonly nameWidth: number;
  readonly breaks: readonly number[];
  /** The fold and the resting playhead. */
  readonly uprights: readonly Range[];
}

/** Draws the rows from top to bottom. */
function placeRows({ own, drawn, room }: Runs, { shared, nameWidth, breaks, uprights }: Placing): readonly SceneRow[] {
  const cuts = breaks.map((x): Range => [x - BREAK_WIDTH / 2, x + BREAK_WIDTH / 2]);
  const rows = drawn.flatMap((run) => run.rows.map((row) => ({ row, run })));
  const heights = heightsOf(
    drawn.flatMap((run) => run.rows),
    room,
  );

  let nextY = AXIS_HEIGHT;
  return rows.map(({ row, run }, index): SceneRow => {
    const height = heights[index] ?? 0;
    const y = index === own.rows.length ? nextY + EARLIER_TITLE_HEIGHT : nextY;
    nextY = y + height;

    const { startUs, endUs } = run;
    const isEarlier = run !== own;
    const scale = isEarlier ? delayed(shared.scale, startUs - own.startUs) : shared.scale;
    const obstacles = row.type === 'brackets' ? uprights : [...cuts, ...uprights];
    const shapes = draw(row, { ...shared, scale, startUs, endUs, obstacles, y, height });

    const { workload, isDetail = false } = row;
    const id = isEarlier ? `earlier ${row.id}` : row.id;
    return {
      id,
      workload,
      isDetail,
      conclusion: row.type === 'brackets' ? 'row' : row.type === 'band' ? 'note' : undefined,
      isEarlier,
      y,
      height,
      ...headingOf(row, nameWidth),
      ...shapes,
      breaks: cutsOf(row, shapes, breaks),
    };
  });
}

/** Returns undefined if a filter has left no row. */
export function layOutLanes(lanes: Lanes, options: LayoutOptions): LanesScene | undefined {
  const { width, t } = options;
  const runs = runsOf(lanes, options);
  if (!runs) return undefined;

  const { startUs, endUs } = runs.own;
  const rows = runs.drawn.flatMap((run) => run.rows);
  const widestName = Math.max(...rows.map(({ name, note }) => labelWidth(shortPodName(siblingName(name))) + noteWidth(note)));
  const nameWidth = Math.max(NAME.widthMin, Math.min(widestName, width * NAME.share));
  const left = nameWidth + NAME.gap;
  const [leadIn, leadOut] = leadsOf(runs.drawn, width - left, t);
  const scaleWidth = width - left - leadIn - leadOut;

  const demands = demandsOf(runs, t);
  const otherEventsUs = rows.filter((row) => row.type === 'bars' && !row.isLooping).flatMap(eventsOf);
  const fold = runs.earlier ? undefined : chooseFold(shownLoops(lanes, rows), otherEventsUs, scaleWidth);
  const scale = chooseScale({ ...demands, x: left + leadIn, width: scaleWidth, fromUs: startUs, fold });

  const breaks = scale
    .filter(({ kind }) => kind === 'shortened')
    .map((each) => each.x + each.width - Math.min(BREAK_INSET, each.width / 2));
  const folded = fold && { x: xAt(scale, fold.fromUs) + 3, width: FOLD_WIDTH - 4, text: t('folded', { count: fold.rounds }) };
  const endX = xAt(scale, endUs);
  const uprights: readonly Range[] = [...(folded ? [[folded.x, folded.x + folded.width] as const] : []), [endX - 1, endX + 1]];

  const shared = { t, scale, fold, left, right: width };
  const placed = placeRows(runs, { shared, nameWidth, breaks, uprights });
  const last = placed.at(-1) as SceneRow;

  const ticks = ticksOf(scale, options.actionName ?? t(`action.${lanes.action}`), [left, width], t);
  const stopsUs = [...new Set([startUs, ...demands.eventsUs.filter((atUs) => atUs > startUs), endUs])].sort((a, b) => a - b);
  const firstEarlier = placed[runs.own.rows.length];
  const title = firstEarlier && { y: firstEarlier.y - EARLIER_TITLE_HEIGHT, text: t('lastTry') };
  return {
    width,
    earlier: title,
    height: last.y + last.height,
    nameWidth,
    top: AXIS_HEIGHT,
    scale,
    rows: withEveryBreak(placed, breaks),
    ticks,
    fold: folded,
    stopsUs,
  };
}
