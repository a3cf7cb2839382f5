// Maps time to width. Time runs evenly, except that a long stretch without events is shortened, and the middle of a loop is folded.
import { SECOND_US } from '#lib/base/time.ts';

export interface Stretch {
  readonly fromUs: number;
  readonly toUs: number;
}

export interface Fold extends Stretch {
  /** The number of rounds that it hides. */
  readonly rounds: number;
}

export interface Segment extends Stretch {
  readonly x: number;
  readonly width: number;
  readonly kind: 'even' | 'shortened' | 'folded';
}

/** A stretch that needs some width for its label. */
export interface Want extends Stretch {
  readonly width: number;
}

export interface ScaleRequest extends Stretch {
  readonly x: number;
  readonly width: number;
  readonly eventsUs: readonly number[];
  readonly wants: readonly Want[];
  readonly fold: Fold | undefined;
  /** The last stretch shows only that all is well. */
  readonly isSettled: boolean;
  /** The least time for which that stretch counts, such as a few periods of a probe. */
  readonly restUs?: number;
}

/** The segments follow each other without a gap. There is at least one. */
export type TimeScale = readonly Segment[];

export const FOLD_WIDTH = 60;
/** The lengths beyond which a stretch may be shortened, from the mildest choice to the strongest. */
const EVEN_LIMITS_US = [Infinity, 1200, 600, 300, 150, 80, 40, 20, 10, 5].map((seconds) => seconds * SECOND_US);
/** A stretch is shortened only if it is this many times as long as the limit, so that each break saves room. */
const BREAK_FROM = 1.5;
/** Each doubling of a shortened stretch adds this share of the limit, so that a longer wait is still drawn longer. */
const GROWTH_PER_DOUBLING = 0.45;
/** A break must make this many labels readable to be worth it. On a narrower scale than `fullWidth` it costs less. */
const BREAK_COST = { labels: 0.25, fullWidth: 700 };
/** A stretch shorter than this counts less, because it rarely matters. */
const BRIEF = { us: SECOND_US, weight: 0.4 };

/**
 * The rest after events that took at least `afterUs` gets at most this share of their width. It always counts as `leastUs`, so that a
 * routine start of half a second does not fill the scale.
 */
const REST = { afterUs: SECOND_US / 10, share: 0.2, leastUs: 1.2 * SECOND_US };

function segmentAt(scale: TimeScale, isBefore: (segment: Segment) => boolean): Segment {
  let [low, high] = [0, scale.length - 1];
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (isBefore(scale[middle] as Segment)) low = middle + 1;
    else high = middle;
  }
  return scale[low] as Segment;
}

const share = (part: number, whole: number): number => (whole > 0 ? Math.min(1, Math.max(0, part / whole)) : 0);

/** A time outside the scale is at its nearer end. */
export function xAt(scale: TimeScale, atUs: number): number {
  const { x, width, fromUs, toUs } = segmentAt(scale, (segment) => segment.toUs < atUs);
  return x + width * share(atUs - fromUs, toUs - fromUs);
}

export function timeAt(scale: TimeScale, atX: number): number {
  const { x, width, fromUs, toUs } = segmentAt(scale, (segment) => segment.x + segment.width < atX);
  return Math.round(fromUs + (toUs - fromUs) * share(atX - x, width));
}

/** Returns the same scale for a run whose events all come later by some time. */
export const delayed = (scale: TimeScale, delayUs: number): TimeScale =>
  scale.map((segment) => ({ ...segment, fromUs: segment.fromUs + delayUs, toUs: segment.toUs + delayUs }));

type Weighted = Omit<Segment, 'x' | 'width'> & { readonly weight: number };

/** Keeps the rest after the last event from taking the room of the events. */
function shortenRest(weighted: Weighted[], restUs = 0): void {
  const rest = weighted.at(-1) as Weighted;
  const before = weighted.reduce((sum, { weight }) => sum + weight, 0) - rest.weight;
  const isLong = rest.kind === 'shortened' || rest.weight > before;
  const weight = Math.max(before * REST.share, REST.leastUs, restUs);
  if (isLong && before > REST.afterUs && weight < rest.weight) weighted.splice(-1, 1, { ...rest, kind: 'shortened', weight });
}

function scaleWith(stretches: readonly Stretch[], { x, width, fold, isSettled, restUs }: ScaleRequest, evenLimitUs: number): TimeScale {
  const weighted = stretches.map(({ fromUs, toUs }): Weighted => {
    const lengthUs = toUs - fromUs;
    if (fromUs === fold?.fromUs) return { fromUs, toUs, kind: 'folded', weight: 0 };
    if (lengthUs <= BREAK_FROM * evenLimitUs) return { fromUs, toUs, kind: 'even', weight: lengthUs };

    const weight = evenLimitUs * (BREAK_FROM + GROWTH_PER_DOUBLING * Math.log2(lengthUs / evenLimitUs / BREAK_FROM));
    return { fromUs, toUs, kind: 'shortened', weight };
  });

  if (isSettled) shortenRest(weighted, restUs);

  const total = weighted.reduce((sum, { weight }) => sum + weight, 0) || 1;
  const room = width - (fold ? FOLD_WIDTH : 0);
  let nextX = x;
  return weighted.map(({ weight, ...segment }) => {
    const placed = { ...segment, x: nextX, width: segment.kind === 'folded' ? FOLD_WIDTH : (room * weight) / total };
    nextX += placed.width;
    return placed;
  });
}

function readability(scale: TimeScale, wants: readonly Want[], breakCost: number): number {
  const labels = wants.reduce((sum, { fromUs, toUs, width }) => {
    const weight = toUs - fromUs < BRIEF.us ? BRIEF.weight : 1;
    return sum + weight * share(xAt(scale, toUs) - xAt(scale, fromUs), width);
  }, 0);
  return labels - breakCost * scale.filter(({ kind }) => kind === 'shortened').length;
}

/**
 * Tries each limit, and takes the one with which most labels fit.
 *
 * Example: waits of 50 s and 300 s before a start of 2 s. Evenly, the start gets 4 of 700 px. With a limit of 5 s, the waits count as
 * 14 s and 19 s, and the start gets 40 px.
 */
export function chooseScale(request: ScaleRequest): TimeScale {
  const { fromUs, toUs, fold } = request;
  const isUnfolded = (atUs: number): boolean => !fold || atUs <= fold.fromUs || atUs >= fold.toUs;
  const inner = [...request.eventsUs, ...(fold ? [fold.fromUs, fold.toUs] : [])].filter((atUs) => atUs > fromUs && atUs < toUs);
  const timesUs = [fromUs, ...[...new Set(inner.filter(isUnfolded))].sort((a, b) => a - b), toUs];
  const stretches = timesUs.slice(1).map((endUs, index) => ({ fromUs: timesUs[index] ?? fromUs, toUs: endUs }));
  const wants = request.wants.filter((want) => isUnfolded(want.fromUs) || isUnfolded(want.toUs));

  const scales = EVEN_LIMITS_US.map((limitUs) => scaleWith(stretches, request, limitUs));
  const breakCost = BREAK_COST.labels * share(request.width, BREAK_COST.fullWidth);
  const scores = scales.map((scale) => readability(scale, wants, breakCost));
  return scales[scores.indexOf(Math.max(...scores))] as TimeScale;
}
