// Lists the places at which the words of a cause could stand, each with a cost that says how much worse it looks than the best one.
import type { Box } from '../../diagram/curve.ts';
import type { Size } from '../grid.ts';
import { bottomOf, rightOf } from '../layout.ts';

export interface Spot {
  readonly box: Box;
  readonly cost: number;
}

const GAP_PX = { name: 4, line: 7, detail: 3 };
const COST = { besideVertical: 8, belowLine: 6, perPxOffMiddle: 0.06, perPxOverhang: 0.12, awayFromLine: 70 };
/** The places along a line at which a label is tried. */
const SHARES = [0.5, 0.25, 0.75, 0, 1];

const spot = (x: number, y: number, { width, height }: Size, cost: number): Spot => ({
  box: { x: Math.round(x), y: Math.round(y), width, height },
  cost,
});

/** Returns the places below, right of, left of and above a box, from the best to the worst. */
function around(box: Box, size: Size, gap: number, [below, right, left, above]: readonly [number, number, number, number]): Spot[] {
  const xs = [box.x + (box.width - size.width) / 2, box.x, rightOf(box) - size.width];
  const middleY = box.y + (box.height - size.height) / 2;
  return [
    ...xs.map((x, index) => spot(x, bottomOf(box) + gap, size, below + 2 * index)),
    spot(rightOf(box) + 2 * gap, middleY, size, right),
    spot(box.x - 2 * gap - size.width, middleY, size, left),
    ...xs.map((x, index) => spot(x, box.y - gap - size.height, size, above + 2 * index)),
  ];
}

/** A name stands next to its figure, or else below the line that leaves the figure sideways. */
export function nameSpots(icon: Box, size: Size): readonly Spot[] {
  const belowLine = icon.y + icon.height / 2 + GAP_PX.line;
  const xs = [rightOf(icon) + GAP_PX.name, icon.x - GAP_PX.name - size.width];
  return [...around(icon, size, GAP_PX.name, [0, 1, 2, 6]), ...xs.map((x) => spot(x, belowLine, size, COST.awayFromLine))];
}

function alongHorizontal(line: Box, size: Size): readonly Spot[] {
  const spare = line.width - size.width;
  const overhang = Math.max(0, -spare) * COST.perPxOverhang;

  return [line.x + spare / 2, line.x + GAP_PX.line + 3, line.x + spare - GAP_PX.line - 3].flatMap((x, index) => [
    spot(x, line.y - GAP_PX.line - size.height, size, overhang + index),
    spot(x, line.y + GAP_PX.line, size, overhang + index + COST.belowLine),
  ]);
}

/** @param room the height of the label with its detail */
function alongVertical(line: Box, size: Size, room: number): readonly Spot[] {
  const tops = [...SHARES.map((share) => line.y + share * (line.height - room)), line.y + (line.height - size.height) / 2];

  return tops.flatMap((y) => {
    const cost = COST.besideVertical + Math.abs(y - (tops[0] ?? 0)) * COST.perPxOffMiddle;
    return [spot(line.x + GAP_PX.line + 4, y, size, cost), spot(line.x - GAP_PX.line - 4 - size.width, y, size, cost + 2)];
  });
}

/** A label stands beside its arrow, or else beside the figure. */
export function labelSpots(segments: readonly Box[], figure: Box, size: Size, detail: Size | undefined): readonly Spot[] {
  const room = size.height + (detail ? detail.height + GAP_PX.detail : 0);
  const { awayFromLine: away } = COST;

  return [
    ...segments.flatMap((line) => (line.height === 0 ? alongHorizontal(line, size) : alongVertical(line, size, room))),
    ...around(figure, size, GAP_PX.name, [away, away, away, away]),
  ];
}

/** A detail stands below its label, on the far side of the line if that runs there, or else next to the label. */
export function detailSpots(label: Box, size: Size): readonly Spot[] {
  const belowLine = bottomOf(label) + 2 * GAP_PX.line;
  const xs = [label.x + (label.width - size.width) / 2, label.x, rightOf(label) - size.width];
  return [...around(label, size, GAP_PX.detail, [0, 16, 34, 30]), ...xs.map((x, index) => spot(x, belowLine, size, 1 + 2 * index))];
}
