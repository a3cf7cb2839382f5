// Finds a line of horizontal and vertical pieces from one box to another, around what is in its way. It searches a grid whose lines run
// between the edges of the obstacles.
import { groupBy } from '#lib/base/group-by.ts';
import { memoize } from '#lib/base/memoize.ts';
import type { Box, Point } from '../diagram/curve.ts';
import { withoutStraightPoints } from './paths.ts';

export interface Obstacles {
  /** A line keeps clear of these, such as pods and labels. */
  readonly solids: readonly Box[];
  /** A line may cross these from top to bottom, but not run inside them. */
  readonly bars: readonly Box[];
  /** The words on the bars. A line passes behind them only if the way around is far longer. */
  readonly barWords: readonly Box[];
  /** A line may enter these, such as machines, but not run along their borders. */
  readonly frames: readonly Box[];
  /** Standing connections and other arrows, as their straight pieces. */
  readonly wires: readonly Box[];
  readonly arrows: readonly Box[];
  readonly bounds: Box;
}

type Side = 'top' | 'right' | 'bottom' | 'left';

export interface LineEnd {
  readonly box: Box;
  readonly sides: readonly Side[];
  /** The place at which a line should meet its top or bottom. Without it, any place is as good as another. */
  readonly x?: number | undefined;
}

/** The least distance from the middle of a line to a border beside it. */
const CLEARANCE_PX = 4.5;
/** The distance that a line keeps where there is room. */
const COMFORT_PX = 16;
/** The length that a line's first and last pieces should have, for an arrow's head and the sign of a failure. */
const STUB_PX = 36;
const CORNER_INSET_PX = 14;

/** Costs are in px of length. */
const COST = { obstructed: 20_000, behindWords: 900, bend: 40, side: 24, offCentre: 0.4, perShortPx: 2.5 };
const CROSSING_COST = { frame: 6, bar: 30, wire: 14, arrow: 120 };
const COST_PER_PX_BESIDE = { border: 0.7, wire: 2, arrow: 2 };

const STEPS: Readonly<Record<Side, Point>> = { top: { x: 0, y: -1 }, right: { x: 1, y: 0 }, bottom: { x: 0, y: 1 }, left: { x: -1, y: 0 } };
const SIDES = Object.keys(STEPS) as readonly Side[];
const OPPOSITE: Readonly<Record<Side, Side>> = { top: 'bottom', right: 'left', bottom: 'top', left: 'right' };

/** Returns the box that two points span. That of a straight piece has no width or no height. */
const spanOf = (a: Point, b: Point): Box => ({
  x: Math.min(a.x, b.x),
  y: Math.min(a.y, b.y),
  width: Math.abs(a.x - b.x),
  height: Math.abs(a.y - b.y),
});

export const piecesOf = (points: readonly Point[]): readonly Box[] =>
  points.slice(1).map((point, index) => spanOf(points[index] ?? point, point));

export function bordersOf({ x, y, width, height }: Box): readonly Box[] {
  const [right, bottom] = [x + width, y + height];
  return piecesOf([
    { x, y },
    { x: right, y },
    { x: right, y: bottom },
    { x, y: bottom },
    { x, y },
  ]);
}

/** Returns the space between two boxes in each direction. It is negative where they overlap. */
export const gapsBetween = (a: Box, b: Box): Point => ({
  x: Math.max(a.x, b.x) - Math.min(a.x + a.width, b.x + b.width),
  y: Math.max(a.y, b.y) - Math.min(a.y + a.height, b.y + b.height),
});

/** A stretch of a grid line that costs extra. One without length is a crossing. */
interface Toll {
  readonly from: number;
  readonly to: number;
  readonly fixed: number;
  readonly perPx: number;
}

/** Lists the tolls on the vertical line at `x`. */
function tollsAt(x: number, { solids, barWords, bars, frames, wires, arrows }: Obstacles, isAcrossBars: boolean): readonly Toll[] {
  const tolls: Toll[] = [];
  const distanceTo = (box: Box): number => Math.max(box.x - x, x - box.x - box.width);
  const addBeside = (box: Box, tooClose: number, perPx: number): void => {
    const distance = Math.max(0, distanceTo(box));
    const fixed = distance < CLEARANCE_PX ? tooClose : 0;
    if (distance < COMFORT_PX && box.height > 0)
      tolls.push({ from: box.y, to: box.y + box.height, fixed, perPx: perPx * (1 - distance / COMFORT_PX) });
  };
  const addLines = (lines: readonly Box[], crossing: number, tooClose: number, perPx: number): void => {
    for (const line of lines) {
      if (line.width === 0) addBeside(line, tooClose, perPx);
      else if (distanceTo(line) <= 0) tolls.push({ from: line.y, to: line.y, fixed: crossing, perPx: 0 });
    }
  };

  for (const solid of solids) addBeside(solid, COST.obstructed, COST_PER_PX_BESIDE.border);
  for (const words of barWords) addBeside(words, COST.behindWords, 0);
  for (const bar of bars) {
    const fixed = isAcrossBars ? 0 : COST.obstructed;
    if (distanceTo(bar) <= 0) tolls.push({ from: bar.y, to: bar.y + bar.height, fixed, perPx: CROSSING_COST.bar / bar.height });
  }
  addLines(frames, CROSSING_COST.frame, COST.obstructed, COST_PER_PX_BESIDE.border);
  addLines(wires, CROSSING_COST.wire, COST.bend, COST_PER_PX_BESIDE.wire);
  addLines(arrows, CROSSING_COST.arrow, COST.obstructed, COST_PER_PX_BESIDE.arrow);
  return tolls;
}

/** Returns a function that prices the stretch between two places of a vertical line. */
function pricesOf(obstacles: Obstacles, isAcrossBars: boolean): (line: number, a: number, b: number) => number {
  const tollsOn = memoize((x: number) => tollsAt(x, obstacles, isAcrossBars));

  return (line, a, b) => {
    const [low, high] = [Math.min(a, b), Math.max(a, b)];
    let cost = high - low;
    for (const { from, to, fixed, perPx } of tollsOn(line)) {
      const length = Math.min(high, to) - Math.max(low, from);
      if (length > 0 || (length === 0 && from === to)) cost += fixed + length * perPx;
    }
    return cost;
  };
}

/** Swaps x and y, so that horizontal lines can be priced as vertical ones. */
function transposed({ solids, barWords, bars, frames, wires, arrows, bounds }: Obstacles): Obstacles {
  const swap = (boxes: readonly Box[]): readonly Box[] =>
    boxes.map(({ x, y, width, height }) => ({ x: y, y: x, width: height, height: width }));
  return {
    solids: swap(solids),
    barWords: swap(barWords),
    bars: swap(bars),
    frames: swap(frames),
    wires: swap(wires),
    arrows: swap(arrows),
    bounds,
  };
}

/** Lists the grid's lines in one direction: the middle between each two edges, and in a wide space also one near each. */
function gridLines(edges: readonly number[], wanted: readonly number[], from: number, to: number): readonly number[] {
  const sorted = [...new Set([from, to, ...edges.filter((edge) => edge > from && edge < to)])].sort((a, b) => a - b);
  const lines = sorted.slice(1).flatMap((high, index) => {
    const low = sorted[index] ?? high;
    if (high - low < 4) return [];
    return high - low > 3 * COMFORT_PX ? [low + COMFORT_PX, (low + high) / 2, high - COMFORT_PX] : (low + high) / 2;
  });
  return [...new Set([...lines, ...wanted].map((line) => Math.round(line * 2) / 2))].sort((a, b) => a - b);
}

/** A straight piece from the border of an end to a crossing of the grid. */
interface Stub {
  readonly border: Point;
  readonly column: number;
  readonly row: number;
  readonly side: Side;
  readonly cost: number;
}

/** A crossing of the grid, reached while heading to one side. */
interface Visit {
  readonly column: number;
  readonly row: number;
  readonly heading: Side;
  readonly cost: number;
  /** `cost` and the least that the rest can cost. */
  readonly estimate: number;
  readonly previous: Visit | Point;
}

class Search {
  private readonly target: Box;
  private readonly costMax: number;
  private readonly xs: readonly number[];
  private readonly ys: readonly number[];
  private readonly verticalCost: ReturnType<typeof pricesOf>;
  private readonly horizontalCost: ReturnType<typeof pricesOf>;
  /** Sorted so that the most promising is the last. */
  private readonly open: Visit[] = [];
  private readonly leastCosts: Float64Array;

  constructor(ends: readonly [LineEnd, LineEnd], obstacles: Obstacles, costMax: number) {
    const { bars, barWords, frames, wires, arrows, bounds } = obstacles;
    const solids = [...obstacles.solids, ...ends.map(({ box }) => box)];
    const priced = { ...obstacles, solids, frames: [...frames, ...bars].flatMap(bordersOf) };
    this.verticalCost = pricesOf(priced, true);
    this.horizontalCost = pricesOf(transposed(priced), false);
    this.costMax = costMax;
    this.target = ends[1].box;

    const boxes = [...solids, ...bars, ...barWords, ...frames, ...wires, ...arrows];
    const ownXs = ends.flatMap(({ box, x }) => [x ?? box.x, ...[0.2, 0.5, 0.8].map((share) => box.x + share * box.width)]);
    const ownYs = ends.flatMap(({ box }) => [box.y + box.height / 2, box.y - STUB_PX]).filter((y) => y > bounds.y);
    const [xEdges, yEdges] = [boxes.flatMap(({ x, width }) => [x, x + width]), boxes.flatMap(({ y, height }) => [y, y + height])];
    this.xs = gridLines(xEdges, ownXs, bounds.x, bounds.x + bounds.width);
    this.ys = gridLines(yEdges, ownYs, bounds.y, bounds.y + bounds.height);
    this.leastCosts = new Float64Array(this.xs.length * this.ys.length * SIDES.length).fill(costMax);
  }

  private pointAt(column: number, row: number): Point {
    return { x: this.xs[column] ?? NaN, y: this.ys[row] ?? NaN };
  }

  private costOf(from: Point, to: Point): number {
    return from.x === to.x ? this.verticalCost(from.x, from.y, to.y) : this.horizontalCost(from.y, from.x, to.x);
  }

  /** Lists the stubs that leave one side of an end, up to the first that is long enough for an arrow's head. */
  private stubsAt({ box, x: wantedX }: LineEnd, side: Side): readonly Stub[] {
    const isVertical = STEPS[side].x === 0;
    const [along, across] = isVertical ? [this.xs, this.ys] : [this.ys, this.xs];
    const [start, length] = isVertical ? [box.x, box.width] : [box.y, box.height];
    const edge = { top: box.y, bottom: box.y + box.height, left: box.x, right: box.x + box.width }[side];
    const inset = Math.min(CORNER_INSET_PX, length / 6);

    const outwards = across
      .map((line, index) => ({ index, distance: (line - edge) * (STEPS[side].x + STEPS[side].y) }))
      .filter(({ distance }) => distance > 0)
      .sort((a, b) => a.distance - b.distance);
    const reached = outwards.filter((_, index) => (outwards[index - 1]?.distance ?? 0) < STUB_PX);

    return along.flatMap((line, lineIndex) => {
      if (line < start + inset || line > start + length - inset) return [];

      const border = isVertical ? { x: line, y: edge } : { x: edge, y: line };
      const offCentre = Math.abs(line - (isVertical ? (wantedX ?? line) : start + length / 2));
      return reached.map(({ index, distance }): Stub => {
        const crossing = isVertical ? { column: lineIndex, row: index } : { column: index, row: lineIndex };
        const placeCost = offCentre * COST.offCentre + (isVertical ? 0 : COST.side) + Math.max(0, STUB_PX - distance) * COST.perShortPx;
        return { ...crossing, border, side, cost: placeCost + this.costOf(border, this.pointAt(crossing.column, crossing.row)) };
      });
    });
  }

  private keyOf(column: number, row: number, heading: Side = 'top'): number {
    return (row * this.xs.length + column) * SIDES.length + SIDES.indexOf(heading);
  }

  private offer(column: number, row: number, heading: Side, cost: number, previous: Visit | Point): void {
    const key = this.keyOf(column, row, heading);
    if (cost >= (this.leastCosts[key] ?? 0)) return;
    this.leastCosts[key] = cost;

    const { x, y } = this.pointAt(column, row);
    const gaps = gapsBetween({ x, y, width: 0, height: 0 }, this.target);
    const estimate = cost + Math.max(0, gaps.x) + Math.max(0, gaps.y);
    let low = 0;
    for (let high = this.open.length; low < high;) {
      const middle = (low + high) >> 1;
      if ((this.open[middle]?.estimate ?? 0) >= estimate) low = middle + 1;
      else high = middle;
    }
    this.open.splice(low, 0, { column, row, heading, cost, estimate, previous });
  }

  private expand(visit: Visit): void {
    const from = this.pointAt(visit.column, visit.row);
    for (const heading of SIDES) {
      const column = visit.column + STEPS[heading].x;
      const row = visit.row + STEPS[heading].y;
      const to = this.pointAt(column, row);
      if (heading === OPPOSITE[visit.heading] || Number.isNaN(to.x + to.y)) continue;

      this.offer(column, row, heading, visit.cost + this.costOf(from, to) + (heading === visit.heading ? 0 : COST.bend), visit);
    }
  }

  private pointsTo(last: Visit | Point): readonly Point[] {
    return 'previous' in last ? [...this.pointsTo(last.previous), this.pointAt(last.column, last.row)] : [last];
  }

  find(from: LineEnd, to: LineEnd): readonly Point[] {
    const lastPieces = to.sides.flatMap((side) => this.stubsAt(to, side)).filter(({ cost }) => cost < this.costMax);
    if (lastPieces.length === 0) return [];

    const arrivals = groupBy(lastPieces, ({ column, row }) => this.keyOf(column, row));
    for (const { column, row, side, cost, border } of from.sides.flatMap((each) => this.stubsAt(from, each)))
      this.offer(column, row, side, cost, border);

    let best = { cost: this.costMax, points: [] as readonly Point[] };
    for (let visit = this.open.pop(); visit && visit.estimate < best.cost; visit = this.open.pop()) {
      const { column, row, heading } = visit;
      if (visit.cost > (this.leastCosts[this.keyOf(column, row, heading)] ?? 0)) continue;

      for (const { side, border, cost: stubCost } of arrivals.get(this.keyOf(column, row)) ?? []) {
        const cost = visit.cost + stubCost + (heading === OPPOSITE[side] ? 0 : COST.bend);
        if (heading !== side && cost < best.cost) best = { cost, points: [...this.pointsTo(visit), border] };
      }
      this.expand(visit);
    }
    return withoutStraightPoints(best.points);
  }
}

/** Returns no points if every way would cross a solid or follow a border, unless the line `isForced`. */
export function routeLine(from: LineEnd, to: LineEnd, obstacles: Obstacles, isForced = false): readonly Point[] {
  return new Search([from, to], obstacles, isForced ? Infinity : COST.obstructed).find(from, to);
}
