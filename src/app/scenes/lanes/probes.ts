// Draws a row of probes. Their failures lead to a kill, so the number that is drawn must be the true one.
import type { ProbeSeries } from '#protocol/lanes.ts';
import { clamp } from '../diagram/curve.ts';
import { type RowFrame, crossPath, dotPath, isFolded } from './frame.ts';
import { type Range, freeParts, labelWidth, placeLabel } from './room.ts';
import type { ProbesRow } from './row.ts';
import { type Bar, type Shapes, TEXT_HEIGHT } from './scene.ts';
import { timeAt, xAt } from './time-scale.ts';

const DOT = { spacing: 10, spacingMax: 60, radius: 3 };
const CROSS = { spacing: 8, radius: 3 };
/** The glyphs of a row of this height are half as large again, if they are this far apart. */
const LARGE = { rowHeight: 22, spacing: 14, factor: 1.5 };
/** Crosses move to the left by at most this much to make room for each other. If that is not enough, their number is written. */
const CROSS_SHIFT_MAX = 3 * CROSS.spacing;
const COUNT_PADDING = 5;

/** Lists the times of the failures, in runs that a pass or the fold ends. */
function failureRuns(series: readonly ProbeSeries[], frame: RowFrame): readonly (readonly number[])[] {
  const runs: number[][] = [[]];
  for (const { hasPassed, firstUs, lastUs, count } of series) {
    if (hasPassed) runs.push([]);

    for (let index = 0; !hasPassed && index < count; index++) {
      const atUs = firstUs + (index * (lastUs - firstUs)) / Math.max(1, count - 1);
      if (!isFolded(frame, atUs)) runs.at(-1)?.push(atUs);
      else if (runs.at(-1)?.length) runs.push([]);
    }
  }
  return runs.filter((run) => run.length > 0);
}

/** Returns the places of the failures. Runs with no room for a dot between them, as of a probe that comes and goes, count as one. */
function joinedWhereCrowded(runs: readonly (readonly number[])[], { scale }: RowFrame): readonly (readonly number[])[] {
  const joined: number[][] = [];
  for (const run of runs) {
    const xs = run.map((atUs) => xAt(scale, atUs));
    const isCrowded = (xs[0] ?? 0) - (joined.at(-1)?.at(-1) ?? -Infinity) < 2 * CROSS.spacing;
    joined.push(isCrowded ? (joined.pop() ?? []).concat(xs) : xs);
  }
  return joined;
}

/** Keeps the last cross in its place, because it decides. Returns undefined if the crosses do not fit. */
function spreadCrosses(xs: readonly number[], endX: number): readonly number[] | undefined {
  const spread: number[] = [];
  for (const x of xs.toReversed()) {
    const moved = Math.min(x, (spread.at(-1) ?? endX) - CROSS.spacing);
    if (x - moved > CROSS_SHIFT_MAX) return undefined;
    spread.push(moved);
  }
  return spread;
}

function countBar(xs: readonly number[], endX: number, { t, y, height }: RowFrame): Bar {
  const [first = 0, last = 0] = [xs[0], xs.at(-1)];
  const right = Math.min(last + CROSS.radius, endX - CROSS.radius - 1);
  const words = t('probes.failed', { count: xs.length });
  const text = labelWidth(words) + 2 * COUNT_PADDING <= right - first ? words : `×${xs.length}`;

  const x = Math.min(first - CROSS.radius, right - labelWidth(text) - 2 * COUNT_PADDING);
  const box = { x, y: y + (height - TEXT_HEIGHT) / 2, width: right - x, height: TEXT_HEIGHT };
  return { id: `failures ${x}`, ...box, look: 'bad', label: { text, x: COUNT_PADDING, width: labelWidth(text) } };
}

/** Passes that are closer than their dots are thinned out. In a shortened stretch they keep their spacing, so as not to seem faster. */
function passXs(series: readonly ProbeSeries[], frame: RowFrame): readonly number[] {
  const even = frame.scale.find(({ kind }) => kind === 'even');
  const widthPerUs = even ? even.width / (even.toUs - even.fromUs) : 0;
  const xs: number[] = [];
  let nextX = Infinity;

  for (const { firstUs, lastUs, count } of series.filter(({ hasPassed }) => hasPassed).toReversed()) {
    const periodUs = count > 1 ? (lastUs - firstUs) / (count - 1) : Infinity;
    const spacing = clamp(0.8 * widthPerUs * (count > 1 ? periodUs : 0), DOT.spacing, DOT.spacingMax);
    for (let index = count - 1; index >= 0;) {
      const atUs = index === 0 ? firstUs : firstUs + index * periodUs;
      const x = xAt(frame.scale, atUs);
      if (nextX - x >= spacing && !isFolded(frame, atUs)) xs.push((nextX = x));
      index = Math.min(index - 1, Math.floor((timeAt(frame.scale, Math.min(x, nextX - spacing)) - firstUs) / periodUs));
    }
  }
  return xs;
}

export function drawProbes({ series, isStartup }: ProbesRow, frame: RowFrame): Shapes {
  const middle = frame.y + frame.height / 2;
  const [crosses, bars, taken]: [number[], Bar[], Range[]] = [[], [], []];

  for (const xs of joinedWhereCrowded(failureRuns(series, frame), frame).toReversed()) {
    const endX = taken.at(-1)?.[0] ?? Infinity;
    const spread = spreadCrosses(xs, endX);
    const bar = spread ? undefined : countBar(xs, endX, frame);

    crosses.push(...(spread ?? []));
    if (bar) bars.push(bar);
    taken.push(bar ? [bar.x, bar.x + bar.width] : [spread?.at(-1) ?? 0, spread?.[0] ?? 0]);
  }

  const isClear = (x: number): boolean => taken.every(([from, to]) => x <= from - CROSS.spacing || x >= to + CROSS.spacing);
  const dots = passXs(series, frame).filter(isClear);
  const places = [...dots, ...crosses].sort((a, b) => a - b);
  const isLarge = frame.height >= LARGE.rowHeight && places.every((x, index) => x - (places[index - 1] ?? -Infinity) >= LARGE.spacing);
  const size = isLarge ? LARGE.factor : 1;

  const last = series.at(-1);
  const after = isStartup && last?.hasPassed ? freeParts([xAt(frame.scale, last.lastUs) + DOT.spacing, frame.right], frame.obstacles) : [];
  const label = placeLabel(frame.t('startupOver').split('|'), after.slice(0, 1), COUNT_PADDING);
  return {
    bars,
    labels: label ? [{ ...label, y: middle, tone: 'soft' }] : [],
    figures: [
      { path: dots.map((x) => dotPath(x, middle, size * DOT.radius)).join(''), paint: 'fill', tone: 'good' },
      { path: crosses.map((x) => crossPath(x, middle, size * CROSS.radius)).join(''), paint: 'stroke', tone: 'bad' },
    ],
  };
}
