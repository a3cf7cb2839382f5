// Lists the ways that an arrow could take to its aim. They run at right angles, and are found backwards, from the aim.
import type { Box, Point } from '../../diagram/curve.ts';
import { type ClusterLayout, bottomOf, rightOf } from '../layout.ts';
import { boxBetween, grown, overlaps } from './boxes.ts';
import type { Aim } from './surroundings.ts';

/** The points of a way from the aim outwards, and the direction in which it goes on from the last one. */
interface Approach {
  readonly points: readonly Point[];
  readonly direction: Point;
}

export interface Route {
  /** From the figure to the aim. */
  readonly points: readonly Point[];
  /** The direction in which the figure lies beyond the first point. */
  readonly direction: Point;
  /** It has to squeeze between two parts. */
  readonly isThroughGap: boolean;
}

const [UP, DOWN, LEFT, RIGHT] = [
  { x: 0, y: -1 },
  { x: 0, y: 1 },
  { x: -1, y: 0 },
  { x: 1, y: 0 },
] as const;

/** The head stops short of its aim, which may have a ring. */
const TIP_GAP_PX = 7;
/** A line keeps this far from every obstacle, unless it has to squeeze through a gap. */
const CLEARANCE_PX = { usual: 8, inGap: 2 };
/** A way may bend or end at each of these steps along its ray, and first after `first`. */
const RAY_PX = { first: 18, step: 12, longest: 420 };
/** The middle of a pod's top is left to its Service. */
const TOP_SHARES = [0.22, 0.78];

const moved = ({ x, y }: Point, direction: Point, px: number): Point => ({ x: x + direction.x * px, y: y + direction.y * px });

/** A pod with others above it is reached through the gap beside it. */
function besideApproaches({ box, gap }: Aim): readonly Approach[] {
  const y = box.y + box.height / 2;
  return [
    [box.x + 3, box.x - gap / 2],
    [rightOf(box) - 3, rightOf(box) + gap / 2],
  ].map(([from = 0, to = 0]) => ({ points: [from, to].map((x) => ({ x, y })), direction: UP }));
}

/** A machine in a lower row is reached through the gap between those above it. */
function aroundUpperRows({ points }: Approach, { box }: NonNullable<Aim['machine']>, { sizes }: ClusterLayout): readonly Approach[] {
  const turn = { x: points.at(-1)?.x ?? 0, y: box.y + 3 };
  return [box.x - sizes.machineGap / 2, rightOf(box) + sizes.machineGap / 2].map((x) => ({
    points: [...points, turn, { x, y: turn.y }],
    direction: UP,
  }));
}

/** A line above the machines that has neighbours on all sides is reached through the gap above or below its row. */
function alongRow({ box, gap }: Aim): readonly Approach[] {
  const x = rightOf(box) - Math.min(24, box.width / 2);
  const through = (...heights: readonly number[]): Approach => ({ points: heights.map((y) => ({ x, y })), direction: RIGHT });
  return [through(box.y + 3, box.y - 9), through(bottomOf(box) - 5, bottomOf(box) + gap / 2)];
}

function approachesTo(aim: Aim, layout: ClusterLayout): readonly Approach[] {
  const { box, machine, gap } = aim;
  const middleY = Math.round(box.y + box.height / 2);
  const across = (y: number, direction: Point): readonly Approach[] =>
    TOP_SHARES.map((share) => ({ points: [{ x: Math.round(box.x + box.width * share), y }], direction }));

  const fromAbove = across(box.y - TIP_GAP_PX, UP);
  const fromSides = [
    { points: [{ x: box.x - TIP_GAP_PX, y: middleY }], direction: LEFT },
    { points: [{ x: rightOf(box) + TIP_GAP_PX, y: middleY }], direction: RIGHT },
  ];
  if (!machine) return [...fromSides, ...fromAbove, ...across(bottomOf(box) + TIP_GAP_PX, DOWN), ...alongRow(aim)];

  const upwards = [...fromAbove, ...(gap > 0 ? besideApproaches(aim) : [])];
  const detours = machine.row > 0 ? upwards.flatMap((approach) => aroundUpperRows(approach, machine, layout)) : [];
  return [...upwards, ...(box === machine.box ? [] : fromSides), ...detours];
}

/** Lists the distances along a ray at which a way may bend or end. One of them stands the figure just above the machines. */
function stepsAlong(start: Point, direction: Point, { machines }: ClusterLayout): readonly number[] {
  const { first, step, longest } = RAY_PX;
  const steps = Array.from({ length: Math.floor((longest - first) / step) }, (_, index) => first + index * step);
  const toTop = direction === UP ? start.y - (machines[0]?.box.y ?? 0) : 0;
  return toTop >= first ? [...steps, toTop].sort((a, b) => a - b) : steps;
}

/** @param legsPx returns the lengths that are worth trying for the piece at the figure, which begins at a point */
export function routesTo(
  aim: Aim,
  layout: ClusterLayout,
  obstacles: readonly Box[],
  legsPx: (bend: Point, direction: Point) => readonly number[],
): readonly Route[] {
  const others = obstacles.filter((box) => box !== aim.box);
  const hasClearance = (a: Point, b: Point, px: number): boolean => {
    const line = grown(boxBetween(a, b), px);
    const isInPicture = b.x > 0 && b.y > 0 && b.x < layout.width && b.y < layout.height;
    return isInPicture && !others.some((box) => overlaps(line, box));
  };

  const routes: Route[] = [];
  for (const { points, direction } of approachesTo(aim, layout)) {
    const isThroughGap = points.length > 1;
    const isClear = (a: Point, b: Point): boolean => hasClearance(a, b, CLEARANCE_PX[isThroughGap ? 'inGap' : 'usual']);
    const start = points.at(-1);
    if (!start || !points.every((point, index) => isClear(points[index - 1] ?? point, point))) continue;

    const rest = points.toReversed();
    const turns = direction.x === 0 ? [LEFT, RIGHT] : [UP];
    for (const px of stepsAlong(start, direction, layout)) {
      const bend = moved(start, direction, px);
      if (!isClear(start, bend)) break;

      routes.push({ points: [bend, ...rest], direction, isThroughGap });
      for (const turn of turns) {
        const ends = legsPx(bend, turn).map((leg) => moved(bend, turn, leg));
        for (const end of ends) if (isClear(bend, end)) routes.push({ points: [end, bend, ...rest], direction: turn, isThroughGap });
      }
    }
  }
  return routes;
}
