// Finds places for the labels of messages.
import { endOf, lengthOf, pointAt, startOf } from '../diagram/curve.ts';
import type { Box, Curve, Point } from '../diagram/curve.ts';
import { podGridFor } from './density.ts';
import { MEMBERS } from './scene.ts';
import type { Scene } from './scene.ts';
import { inScene } from './tile.ts';

export interface LabelBox {
  readonly curve: Curve;
  readonly width: number;
  readonly height: number;
}
/** The position of a message label. If it does not fit by its line, `tie` is the point on the line that it is connected to. */
export interface PlacedLabel extends Point {
  readonly tie: Point | undefined;
}

/** Positions to try along the line, from the middle outwards. */
const LINE_POSITIONS = [0.5, 0.42, 0.58, 0.34, 0.66, 0.24, 0.76, 0.14, 0.86] as const;
/** The distance from a card's edge to its text. */
const PADDING = 7;
/** The cost of 1 px of overlap over the label's full height, in px of distance from the line. */
const OVERLAP_COST = 7;
/** The spacing of candidate positions, in label heights, and their number on each side. */
const STEP = 2 / 3;
const STEPS = 20;

/** The fraction of a label's height that is border and padding, which may overlap other labels. */
const BORDER_SHARE = 0.25;

/** Places labels beside their lines, inside `within` and clear of each other and of the text in `written`. Units are scene px. */
export function placeLabels(capsules: readonly LabelBox[], within: Box, written: readonly Box[]): readonly PlacedLabel[] {
  const taken: Box[] = [];
  return capsules.map((capsule) => {
    const place = freePlace(capsule, within, [...written, ...taken]) ?? nearLine(capsule, within, written, taken);
    taken.push(boxAround(place, capsule));
    return place;
  });
}

/** Returns the first free position beside the middle of the line or on the line. */
function freePlace(capsule: LabelBox, within: Box, full: readonly Box[]): PlacedLabel | undefined {
  for (const wanted of [...adjacentPositions(capsule), ...LINE_POSITIONS.map((t) => pointAt(capsule.curve, t))]) {
    const at = inside(wanted, capsule, within);
    if (!full.some((box) => overlapArea(boxAround(at, { ...capsule, height: capsule.height * (1 - BORDER_SHARE) }), box) > 0))
      return { ...at, tie: undefined };
  }
  return undefined;
}

/** Lists positions next to the middle of the line, best first. */
function adjacentPositions({ curve, width, height }: LabelBox): readonly Point[] {
  const [a, b, { x, y }] = [startOf(curve), endOf(curve), pointAt(curve, 0.5)];
  const gap = height / 3;
  const [across, up] = [width / 2 + gap, height / 2 + gap];
  if (Math.abs(b.y - a.y) > Math.abs(b.x - a.x))
    return [
      { x: x + across, y },
      { x: x - across, y },
    ];
  const aside = [
    { x, y: y - up },
    { x, y: y + up },
  ];
  if (a.y === b.y && Math.abs(b.x - a.x) > 1.5 * width) return [{ x, y }, ...aside];
  // A line between the parts of a node leaves room only at its two ends.
  return a.y === b.y ? [...aside, { x: Math.max(a.x, b.x) + across, y }, { x: Math.min(a.x, b.x) - across, y }] : aside;
}

/** For a line too short for its label: picks a position near the middle with little overlap, and connects it to the line. */
function nearLine(capsule: LabelBox, within: Box, written: readonly Box[], taken: readonly Box[]): PlacedLabel {
  const middle = pointAt(capsule.curve, 0.5);
  let best: Point | undefined;
  let least = Infinity;
  const step = capsule.height * STEP;
  for (let row = -STEPS; row <= STEPS; row++) {
    for (let column = -STEPS; column <= STEPS; column++) {
      const at = inside({ x: middle.x + column * step, y: middle.y + row * step }, capsule, within);
      const away = Math.hypot(at.x - middle.x, at.y - middle.y);
      if (away >= least) continue;
      const box = boxAround(at, capsule);
      if (taken.some((other) => overlapArea(box, other) > 0)) continue;
      const cost = away + (OVERLAP_COST / capsule.height) * written.reduce((sum, other) => sum + overlapArea(box, other), 0);
      if (cost >= least) continue;
      [best, least] = [at, cost];
    }
  }
  if (!best) return { ...inside(middle, capsule, within), tie: undefined };
  const touches = Math.hypot(best.x - middle.x, best.y - middle.y) < capsule.height || lengthOf(capsule.curve) === 0;
  return { ...best, tie: touches ? undefined : middle };
}

function inside({ x, y }: Point, { width, height }: LabelBox, within: Box): Point {
  return {
    x: Math.min(within.x + within.width - width / 2, Math.max(within.x + width / 2, x)),
    y: Math.min(within.y + within.height - height / 2, Math.max(within.y + height / 2, y)),
  };
}

function boxAround({ x, y }: Point, { width, height }: LabelBox): Box {
  return { x: x - width / 2, y: y - height / 2, width, height };
}

/** The area that two boxes share. */
function overlapArea(a: Box, b: Box): number {
  const width = Math.min(a.x + a.width, b.x + b.width) - Math.max(a.x, b.x);
  const height = Math.min(a.y + a.height, b.y + b.height) - Math.max(a.y, b.y);
  return width > 0 && height > 0 ? width * height : 0;
}

/** Returns the boxes with text or pods, which labels should not cover. Nodes drawn as dots have none, so a label may sit on them. */
export function textAreas(scene: Scene, podCount: (node: string) => number): readonly Box[] {
  const cards = scene.cards
    .flatMap(({ role, box }) => (role === 'store' && scene.members.length > 0 ? besideMemberLane(box) : [box]))
    .concat(scene.plane ? [scene.plane.balancer, scene.plane.leases, ...scene.plane.machines.map(({ box }) => box)] : [])
    .map((box) => ({ ...box, x: box.x + PADDING, width: box.width - 2 * PADDING }));
  const titleWidth = hasZoneJobs(scene) ? ZONE_JOB_WIDTH : ZONE_TITLE_WIDTH;
  const titles = [scene.controlPlane, scene.workers].map((zone) => ({ ...zone, width: titleWidth, height: scene.titleHeight }));
  if (scene.shown === 'dots') return [...cards, ...titles];
  if (scene.open) return [...cards, ...titles, scene.slots.occasional, ...scene.tiles.map(({ box }) => box)];
  const { head, pods } = scene.tile;
  const tiles = scene.tiles.flatMap(({ node, box }) => {
    const grid = podGridFor(podCount(node), pods);
    const used = { ...pods, width: grid.usedWidth, height: grid.usedHeight };
    return [head, used].map((part) => inScene(part, box, scene.nearness));
  });
  return [...cards, ...titles, ...tiles];
}

/** Returns the boxes of the components that are drawn only because they send or receive one of these messages. */
export function involvedAreas(scene: Scene, messages: readonly { readonly from: string; readonly to: string }[]): readonly Box[] {
  return scene.transient.filter(({ id }) => messages.some(({ from, to }) => from === id || to === id)).map(({ box }) => box);
}

export const ZONE_TITLE_WIDTH = 130;
const ZONE_JOB_WIDTH = 230;

/** In a low scene, the control plane's title shares its line with two small components. */
const LOW_JOBS_FROM_WIDTH = 400;

/** Whether the titles of the zones have room to say what each zone does. */
export function hasZoneJobs({ open, variant, isStacked, controlPlane }: Scene): boolean {
  const isCrowded = variant === 'low' && !isStacked && controlPlane.width < LOW_JOBS_FROM_WIDTH;
  return !open && !isCrowded;
}

/** Returns the parts of the etcd card above and below the lane for messages between members. */
function besideMemberLane(etcd: Box): readonly Box[] {
  const top = MEMBERS.top + MEMBERS.height;
  const bottom = top + MEMBERS.lane;
  return [
    { ...etcd, height: top - 4 },
    { ...etcd, y: etcd.y + bottom + 4, height: etcd.height - bottom - 4 },
  ];
}
