// Draws a row of intervals and marks.
import { SECOND_US } from '#lib/base/time.ts';
import type { Interval, LaneMark, LaneState } from '#protocol/lanes.ts';
import { type RowFrame, boxPath, checkPath, crossPath, dotPath, isFolded } from './frame.ts';
import { type Placed, type Range, freeParts, placeLabel, rangeOf } from './room.ts';
import type { BarsRow } from './row.ts';
import { type Bar, type BarLook, type Figure, type Label, MARK_WIDTH, type Shapes, type Tone } from './scene.ts';
import { xAt } from './time-scale.ts';
import { type Forms, type LanesText, intervalForms, markForms } from './words.ts';

export const LOOKS: Readonly<Record<LaneState, BarLook>> = {
  nodeReady: 'machine',
  poweredOff: 'muted',
  silent: 'muted',
  nodeNotReady: 'bad',
  cordoned: 'wait',
  pressure: 'bad',
  pending: 'pending',
  creating: 'starting',
  pulling: 'starting',
  pullBackOff: 'wait',
  blocked: 'bad',
  init: 'starting',
  starting: 'starting',
  ready: 'ready',
  notReady: 'starting',
  hangs: 'down',
  backOff: 'wait',
  preStop: 'pending',
  stopping: 'wait',
  dead: 'down',
  down: 'down',
  tolerated: 'wait',
  terminating: 'ghost',
  endpoint: 'soft',
  noEndpoint: 'muted',
  grace: 'wait',
  jobBackOff: 'wait',
  replicas: 'soft',
  window: 'wait',
  visitors: 'visitors',
};

const BAR = { heightMax: 28, widthMin: 3, gap: 1.5, padding: 7 };
/** A stop that is narrower than this would lie under the mark that begins it. */
const QUICK_STOP_WIDTH = 16;
const LABELLED_HOOK_WIDTH = 64;
const GLYPH_RADIUS = 4;
/** A label may stand this far from its mark, behind the bars of a pod that is stopping. */
const LABEL_REACH = 24;
/** A kubelet that is running removes a stopped pod sooner than this. */
const STAYS_FROM_US = 3 * SECOND_US;
/** A pod that has not got to its containers after this long is waiting for something, such as its disk. */
const SLOW_CREATION_US = 20 * SECOND_US;

export const barHeightIn = (rowHeight: number): number => Math.min(BAR.heightMax, Math.round(rowHeight * 0.55 + 6));

/** Returns the deadline of a wait that is still running. */
export const openDeadlineUs = ({ isOpen, deadlineUs = 0, toUs, state }: Interval): number | undefined =>
  isOpen && deadlineUs > toUs && state !== 'preStop' ? deadlineUs : undefined;

export const staysTerminating = ({ state, isOpen, fromUs, toUs }: Interval): boolean =>
  state === 'terminating' && isOpen && toUs - fromUs >= STAYS_FROM_US;

/** Returns the room that a bar may take. `drawnWidth` tells how much of it is drawn. */
export function barRange(interval: Interval, { scale, startUs, left, right }: RowFrame): Range {
  const from = interval.fromUs < startUs ? left : xAt(scale, interval.fromUs);
  const deadlineUs = openDeadlineUs(interval);
  if (deadlineUs !== undefined) return [from, xAt(scale, deadlineUs)];
  return [from, interval.isOpen ? right : xAt(scale, interval.toUs)];
}

/** A state that still holds ends at the present, and passes it only as far as its label needs. */
export function drawnWidth(interval: Interval, [x, end]: Range, label: Placed | undefined, { scale }: RowFrame): number {
  if (!interval.isOpen || openDeadlineUs(interval) !== undefined) return end - x;

  const labelEnd = label ? label.x + label.width + BAR.padding : x;
  return Math.min(end, Math.max(xAt(scale, interval.toUs), labelEnd, x + BAR.widthMin)) - x;
}

export function barForms({ isTask, marks }: BarsRow, interval: Interval, t: LanesText): Forms {
  // This bar reaches a deadline that the container may never meet, so its words name the deadline.
  if (interval.state === 'stopping' && openDeadlineUs(interval) !== undefined) return intervalForms(interval, t, 'stoppingInGrace');

  if (interval.state === 'creating' && interval.toUs - interval.fromUs >= SLOW_CREATION_US) return intervalForms(interval, t, 'notStarted');

  const isWork = isTask === true && (interval.state === 'ready' || interval.state === 'init');
  const forms = intervalForms(interval, t, isWork ? 'running' : interval.state);

  // A pod that stays Terminating has no room beside it for the reason of its removal.
  const removal = interval.state === 'terminating' ? marks.findLast(({ type }) => type === 'removed') : undefined;
  if (!removal) return forms;
  const reasons = markForms(removal, t);
  const both = `${reasons[0]} · ${forms[0]}`;
  if (!staysTerminating(interval)) return [both, ...reasons];
  return [t('staysTerminating', { reason: reasons.at(-1) }), both, ...forms, ...reasons];
}

function toneOf(mark: LaneMark): Tone {
  if (mark.type === 'scheduled') return 'identity';
  if (mark.type === 'skipped') return 'warn';
  if (mark.type === 'jobComplete' || (mark.type === 'exited' && mark.exitCode === 0)) return 'good';

  const isPlanned = mark.type === 'removed' && ['rollout', 'scaleDown', 'ownerGone'].includes(mark.removal.type);
  return isPlanned ? 'soft' : 'bad';
}

/** A container's failure is a post at the end of its bar. Any other mark is a glyph after it. */
function glyphOf(mark: LaneMark, x: number, middle: number, barHeight: number): { readonly figure: Figure; readonly range: Range } {
  const tone = toneOf(mark);
  const isPost = mark.type === 'killed' || mark.type === 'outOfMemory' || (mark.type === 'exited' && mark.exitCode !== 0);
  if (isPost)
    return {
      figure: { path: boxPath(x - 1.5, middle - barHeight / 2 - 3, 3, barHeight + 4), paint: 'fill', tone },
      range: [x - 1.5, x + 1.5],
    };

  const isMoment = mark.type === 'scheduled' || mark.type === 'skipped';
  const centre = isMoment ? x : x + GLYPH_RADIUS + 5;
  const range: Range = [centre - GLYPH_RADIUS - 2, centre + GLYPH_RADIUS + 1];
  if (mark.type === 'scheduled') return { figure: { path: dotPath(centre, middle, GLYPH_RADIUS + 1), paint: 'fill', tone }, range };

  let path = crossPath(centre, middle, GLYPH_RADIUS);
  if (mark.type === 'skipped') path = `${dotPath(centre, middle, GLYPH_RADIUS + 1)}m1.5 3.5l7 -7`;
  if (tone === 'good') path = checkPath(centre, middle);
  return { figure: { path, paint: 'stroke', tone }, range };
}

function barsOf(row: BarsRow, frame: RowFrame, taken: readonly Range[]): readonly Bar[] {
  const height = barHeightIn(frame.height);
  const y = frame.y + (frame.height - height) / 2;

  return row.intervals.flatMap((interval, index) => {
    if (isFolded(frame, interval.fromUs, interval.toUs)) return [];

    const [x, end] = barRange(interval, frame);
    const isQuickStop = (interval.state === 'stopping' || interval.state === 'terminating') && end - x < QUICK_STOP_WIDTH;
    if (isQuickStop && !interval.isOpen) return [];

    const room: Range = [x, Math.max(x + BAR.widthMin, end - BAR.gap)];
    const look = LOOKS[interval.state];
    const version = look === 'ready' ? interval.version : undefined;
    const labelRoom: Range = version ? [Math.min(x + MARK_WIDTH, room[1]), room[1]] : room;
    const label = placeLabel(barForms(row, interval, frame.t), freeParts(labelRoom, taken), BAR.padding);
    const width = drawnWidth(interval, room, label, frame);
    const bar: Bar = { id: String(index), x, y, width, height, look, version, hasMark: width >= MARK_WIDTH + BAR.padding };
    const labelled = { ...bar, label: label && { ...label, x: label.x - x } };
    if (openDeadlineUs(interval) === undefined) return labelled;

    // The part of a wait that has passed is filled, and the rest is an outline.
    const passed = { ...bar, id: `${index} passed`, width: Math.min(width, xAt(frame.scale, interval.toUs) - x) };
    return [passed, { ...labelled, look: 'remaining' }];
  });
}

/** A running wait whose bar has room only for its length, or for nothing, is named after the bar. */
function waitLabel(row: BarsRow, last: Bar | undefined, frame: RowFrame, taken: readonly Range[]): Label | undefined {
  const interval = row.intervals.at(-1);
  if (!interval || last?.look !== 'remaining') return undefined;

  const withReason = barForms(row, interval, frame.t).slice(0, -1);
  if (last.label && withReason.includes(last.label.text)) return undefined;

  const end = last.x + last.width;
  const near = freeParts([end, frame.right], taken).filter(([from]) => from - end < LABEL_REACH);
  const label = placeLabel(withReason, near, 4);
  return label && { ...label, y: frame.y + frame.height / 2, tone: 'warn' };
}

/** A cross at the start of a preStop hook's bar would say that the hook has failed. */
function beginsLongHook({ type, atUs }: LaneMark, { intervals }: BarsRow, frame: RowFrame): boolean {
  const hook = type === 'removed' && intervals.find(({ state, fromUs }) => state === 'preStop' && Math.abs(fromUs - atUs) < SECOND_US);
  if (!hook) return false;

  const [from, to] = barRange(hook, frame);
  return to - from >= LABELLED_HOOK_WIDTH;
}

export function drawBars(row: BarsRow, frame: RowFrame): Shapes {
  const middle = frame.y + frame.height / 2;
  const placed = row.marks
    .filter((mark) => !isFolded(frame, mark.atUs) && !beginsLongHook(mark, row, frame))
    .map((mark) => ({ mark, ...glyphOf(mark, xAt(frame.scale, mark.atUs), middle, barHeightIn(frame.height)) }));

  // Of two marks in one place, the later says more: a Job's result follows its last pod's exit.
  const glyphs = placed.filter(
    ({ range, figure }, index) => figure.paint === 'fill' || range[1] <= (placed[index + 1]?.range[0] ?? Infinity),
  );
  const taken = [...frame.obstacles, ...glyphs.map(({ range }) => range)];
  const bars = barsOf(row, frame, taken);
  taken.push(...bars.map(rangeOf));

  const wait = waitLabel(row, bars.at(-1), frame, taken);
  const labels: Label[] = wait ? [wait] : [];
  taken.push(...labels.map(rangeOf));

  for (const { mark, range, figure } of glyphs.toReversed()) {
    const isNamedBelow = row.hasNamedEnds === true && (mark.type === 'exited' || mark.type === 'killed' || mark.type === 'outOfMemory');
    const isNamedInBar = mark.type === 'removed' && bars.some(({ look, label }) => look === 'ghost' && label);
    if (isNamedBelow || isNamedInBar) continue;

    const nextMarkX = glyphs.find((other) => other.range[0] >= range[1])?.range[0] ?? frame.right;
    const near = freeParts([range[1], nextMarkX], taken).filter(([from]) => from - range[1] < LABEL_REACH);
    const label = placeLabel(markForms(mark, frame.t), near, 4);
    if (!label) continue;

    labels.push({ ...label, y: middle, tone: figure.tone });
    taken.push(rangeOf(label));
  }

  const shownBars = wait ? bars.map((bar) => (bar === bars.at(-1) ? { ...bar, label: undefined } : bar)) : bars;
  return { bars: shownBars, labels, figures: glyphs.map(({ figure }) => figure) };
}
