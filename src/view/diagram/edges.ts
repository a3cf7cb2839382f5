// The curves of edges between two boxes.
import { type Box, type Curve, sideways, vertical } from './curve.ts';

/** `across` joins the left and right sides, `down` the top and bottom, and `branch` hangs a child below and to the right of its parent. */
export type Route = 'across' | 'down' | 'branch';

const BRANCH_INSET = 10;
const middleOf = ({ y, height }: Box): number => y + height / 2;

/** Connects two boxes. Without a route it goes across, unless one is above the other. */
export function connect(a: Box, b: Box, route?: Route): Curve {
  if (route === 'branch') {
    const corner = { x: a.x + BRANCH_INSET, y: middleOf(b) };
    return { pieces: [{ start: { x: corner.x, y: a.y + a.height }, control1: corner, control2: corner, end: { x: b.x, y: corner.y } }] };
  }
  const sharesColumn = Math.min(a.x + a.width, b.x + b.width) > Math.max(a.x, b.x);
  if (route === 'down' || (route === undefined && sharesColumn)) return vertical(a, b);
  const isRightwards = b.x > a.x;
  const [start, end] = isRightwards ? [a.x + a.width, b.x] : [a.x, b.x + b.width];
  return { pieces: [sideways({ x: start, y: middleOf(a) }, { x: end, y: middleOf(b) })] };
}
