// Finds a free place for a label beside its line.
import type { Box, Point } from '../diagram/curve.ts';
import type { Size } from './grid.ts';
import { type Obstacles, bordersOf, gapsBetween } from './line-routing.ts';

/** The space between a label and its line, and the least between a label and anything else. */
const GAP_PX = { line: 9, solid: 2, arrow: 6 };
const STEP_PX = 6;

/** Costs are in px of distance from the wanted place. */
const COST = { border: 70, wire: 90, detachedPerPx: 4 };
/** A label that is further from its line than this no longer reads as that line's. */
const DETACHED_PX = [0, 14, 32];

const lengthOf = (a: Point, b: Point): number => Math.abs(a.x - b.x) + Math.abs(a.y - b.y);

export const lineLength = (points: readonly Point[]): number =>
  points.reduce((sum, point, index) => sum + lengthOf(points[index - 1] ?? point, point), 0);

/** Divides a line at a distance from its start. Both parts have the point at which they meet. */
export function splitLine(points: readonly Point[], distance: number): readonly [readonly Point[], readonly Point[]] {
  let left = Math.max(0, distance);
  for (const [index, to] of points.entries()) {
    const from = points[index - 1] ?? to;
    const length = lengthOf(from, to);
    if (length > left) {
      const at = { x: from.x + Math.sign(to.x - from.x) * left, y: from.y + Math.sign(to.y - from.y) * left };
      return [
        [...points.slice(0, index), at],
        [at, ...points.slice(index)],
      ];
    }
    left -= length;
  }
  return [points, []];
}

const isWithin = (a: Box, b: Box, gap: number): boolean =>
  a.x < b.x + b.width + gap && b.x < a.x + a.width + gap && a.y < b.y + b.height + gap && b.y < a.y + a.height + gap;

function isFree(box: Box, { solids, bars, arrows, bounds }: Obstacles): boolean {
  const isInside =
    box.x >= bounds.x &&
    box.y >= bounds.y &&
    box.x + box.width <= bounds.x + bounds.width &&
    box.y + box.height <= bounds.y + bounds.height;
  const isNearSolid = (solid: Box): boolean => isWithin(box, solid, GAP_PX.solid);
  return isInside && !solids.some(isNearSolid) && !bars.some(isNearSolid) && !arrows.some((arrow) => isWithin(box, arrow, GAP_PX.arrow));
}

export interface Candidate {
  readonly box: Box;
  readonly cost: number;
}

/** Returns the cheapest of the free places. To hide a border or a standing connection costs extra. */
export function bestPlace(candidates: readonly Candidate[], obstacles: Obstacles): Box | undefined {
  const borders = obstacles.frames.flatMap(bordersOf);
  let best: Candidate | undefined;

  for (const { box, cost: ownCost } of candidates.toSorted((a, b) => a.cost - b.cost)) {
    if (best && ownCost >= best.cost) break;
    if (!isFree(box, obstacles)) continue;

    const count = (lines: readonly Box[]): number => lines.filter((line) => isWithin(box, line, GAP_PX.solid + 1)).length;
    const cost = ownCost + count(borders) * COST.border + count(obstacles.wires) * COST.wire;
    if (!best || cost < best.cost) best = { box, cost };
  }
  return best?.box;
}

/** Lists the boxes on both sides of a point of a line. */
function boxesBeside({ x, y }: Point, isVertical: boolean, { width, height }: Size, gap: number): readonly Box[] {
  if (isVertical) return [x + gap, x - gap - width].map((left) => ({ x: left, y: y - height / 2, width, height }));
  return [y - gap - height, y + gap].map((top) => ({ x: x - width / 2, y: top, width, height }));
}

/** @param share the wanted place along the line, from 0 at its start to 1 at its end */
export function placeBeside(points: readonly Point[], share: number, size: Size, obstacles: Obstacles): Box | undefined {
  const total = lineLength(points);
  const candidates: Candidate[] = [];

  for (let distance = total % STEP_PX; distance <= total; distance += STEP_PX) {
    const [head] = splitLine(points, distance);
    const [before, at] = head.slice(-2);
    if (!before || !at) continue;

    for (const detached of DETACHED_PX) {
      const cost = Math.abs(distance - share * total) * 0.5 + detached * COST.detachedPerPx;
      const boxes = boxesBeside(at, before.x === at.x, size, GAP_PX.line + detached);
      candidates.push(...boxes.map((box) => ({ box, cost })));
    }
  }
  return bestPlace(candidates, obstacles);
}

/** Returns the free place that is nearest to a point, anywhere in the picture. */
export function placeNear(point: Point, size: Size, obstacles: Obstacles): Box | undefined {
  const { bounds } = obstacles;
  const candidates: Candidate[] = [];

  for (let y = bounds.y; y + size.height <= bounds.y + bounds.height; y += STEP_PX / 2)
    for (let x = bounds.x; x + size.width <= bounds.x + bounds.width; x += 4 * STEP_PX) {
      const box = { x, y, width: size.width, height: size.height };
      if (!isFree(box, obstacles)) continue;

      const gaps = gapsBetween(box, { x: point.x, y: point.y, width: 0, height: 0 });
      candidates.push({ box, cost: Math.max(0, gaps.x) + Math.max(0, gaps.y) });
    }
  return bestPlace(candidates, obstacles);
}
