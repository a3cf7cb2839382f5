// The routes that messages take through the scene.
import { arc, between, centreOf, clamp, endOf, reversed, sideways, startOf, through, vertical } from '../diagram/curve.ts';
import type { Box, Curve, Point } from '../diagram/curve.ts';
import { PASSAGE } from './layout.ts';
import { anchorOf } from './scene.ts';
import type { Anchor, Scene } from './scene.ts';
import { instanceOf } from '#lib/kubernetes/actor-id.ts';
import { API_LOAD_BALANCER, isOnMachine } from '#lib/kubernetes/control-plane.ts';
import { curveOnMachines, dropTo, partOf } from './machines.ts';
import type { MachinesLayout } from './machines.ts';

/** Returns the route between two actors, or undefined if one of them is not in the scene. */
export function curveBetween(scene: Scene, from: string, to: string): Curve | undefined {
  if (scene.plane && (isOnMachine(from) || isOnMachine(to))) return withMachine(scene, scene.plane, from, to);
  const [a, b] = [anchorOf(scene, from), anchorOf(scene, to)];
  if (!a || !b) return undefined;
  if (scene.open && a.tile && a.tile === b.tile && areNeighbours(a.box, b.box)) return between(a.box, b.box);
  if (a.tile && a.tile === b.tile) return arc(a.box, a.box.x === b.box.x ? a.box : b.box, 1 / scene.nearness);
  if (a.role === b.role && a.role !== undefined) return arc(a.box, b.box, 1);
  if (a.role === 'api') return fromApiServer(scene, a.box, b);
  if (b.role === 'api') return reversed(fromApiServer(scene, b.box, a));
  return isOutside(a) && isOutside(b) ? between(a.box, b.box) : alongGutter(scene, a, b);
}

/** Routes a message that has an end on a control-plane machine. A client elsewhere is reached through the load balancer. */
function withMachine(scene: Scene, plane: MachinesLayout, from: string, to: string): Curve | undefined {
  if (!isOnMachine(to)) {
    const back = withMachine(scene, plane, to, from);
    return back && reversed(back);
  }
  const target = partOf(plane, to);
  // A link fault may name only the kind of the component that is on the same machine.
  const source = partOf(plane, from) ?? partOf(plane, `${from}/${instanceOf(to)}`);
  if (!target) return undefined;
  if (source) return curveOnMachines(plane, source, target);
  if (from === API_LOAD_BALANCER) return dropTo(scene.slots.api, target.box);
  const outer = curveBetween(scene, from, API_LOAD_BALANCER);
  if (!outer) return undefined;
  const entry = endOf(outer);
  const inner = dropTo(scene.slots.api, target.box, entry.x);
  return { pieces: [...outer.pieces, ...through(entry, startOf(inner)).pieces, ...inner.pieces] };
}

/** Whether two cards of an open node have no third between them. */
const areNeighbours = (a: Box, b: Box): boolean => a.y !== b.y || (a.x !== b.x && Math.abs(a.x - b.x) < a.width + b.width);
const isOutside = ({ role }: Anchor): boolean => role === 'client' || role === 'external';
const rightOf = (box: Box): Point => ({ x: box.x + box.width, y: centreOf(box).y });
const bottomOf = (box: Box): Point => ({ x: centreOf(box).x, y: box.y + box.height });
const gutterOf = ({ controlPlane, workers, isStacked }: Scene): number =>
  ((isStacked ? 0 : controlPlane.x + controlPlane.width) + workers.x) / 2;
/** Returns the y at which routes cross between stacked zones. */
const laneOf = ({ controlPlane, workers }: Scene): number => (controlPlane.y + controlPlane.height + workers.y) / 2;
/** Returns the part of the API server from which routes run down to stacked workers. They pass to the left of three machines. */
const exitOf = ({ plane }: Pick<Scene, 'plane'>, api: Box): Box =>
  plane ? { ...api, x: api.x - 4, width: 2 } : { ...api, width: PASSAGE };

function fromApiServer(scene: Scene, api: Box, to: Anchor): Curve {
  switch (to.role) {
    case 'client':
    case 'external':
      return isAbovePlane(scene, to.box) ? aroundFirstRow(scene, api, to.box) : between(api, to.box);
    case 'control':
      return vertical(api, to.box);
    case 'store':
      return toStore(scene, api, to.box);
    case 'addon':
    case 'occasional':
      if (scene.plane) return toChip(api, to.box);
      if (to.box.y < api.y) return toChipInTitle(scene, api, to);
      return scene.open ? vertical(api, to.box) : toChip(api, to.box);
    case undefined:
      return scene.isStacked ? alongGutter(scene, { box: api, role: 'api' }, to) : toNode(scene, rightOf(api), to);
    default:
      return alongGutter(scene, { box: api, role: 'api' }, to);
  }
}

const ELBOW = 24;

/** Routes a message to an etcd member. It ends at the edge of the card and avoids the add-ons' chips. */
function toStore({ slots: { store, addon }, variant, open }: Scene, api: Box, member: Box): Curve {
  const clear = variant === 'low' || open ? 0 : addon.x + addon.width + ELBOW + 12;
  const x = clamp(clear, centreOf(member).x, member.x + member.width - 8);
  return vertical(api, { ...store, x: x - 1, width: 2 });
}

/** Routes a message to a chip beside a low control plane's title: an add-on past the scheduler, and any other between the two cards. */
function toChipInTitle({ slots: { control } }: Scene, api: Box, { box, role }: Anchor): Curve {
  const x = role === 'addon' ? api.x + api.width - PASSAGE / 2 : centreOf(control).x;
  return through({ x, y: api.y }, { x, y: box.y + box.height });
}

const isAbovePlane = ({ variant, isStacked, plane, controlPlane }: Scene, box: Box): boolean =>
  variant === 'low' && !isStacked && !plane && box.y < controlPlane.y;

/** Routes a message from the API server's left end to a client above a low control plane. */
function aroundFirstRow({ controlPlane }: Scene, api: Box, client: Box): Curve {
  const [x, y] = [controlPlane.x - PASSAGE, centreOf(api).y];
  const end =
    client.x < x
      ? [{ x, y: client.y + client.height }]
      : [{ x, y: controlPlane.y - 3 }, { x: centreOf(client).x, y: controlPlane.y - 3 }, bottomOf(client)];
  return through({ x: api.x, y }, { x, y }, ...end);
}

/** Routes a message to a chip. The chip is too close for a straight line, so the route curves into its inner side. */
function toChip(api: Box, chip: Box): Curve {
  const { x, y } = centreOf(chip);
  const [side, bend] = x < centreOf(api).x - chip.width / 2 ? [chip.x + chip.width, ELBOW] : [chip.x, -ELBOW];
  return through({ x: side + bend, y: y > api.y ? api.y + api.height : api.y }, { x: side + bend, y }, { x: side, y });
}

function toNode(scene: Scene, start: Point, to: Anchor): Curve {
  const [first = start, ...rest] = entryOf(scene, to);
  return { pieces: [sideways(start, first), ...(rest.length > 0 ? through(first, ...rest).pieces : [])] };
}

/** The points from the edge of the workers' zone to an actor on a node. Tiles behind the first column are reached along the gaps. */
function entryOf({ nodeArea, gap, tile: layout, open, nearness }: Scene, { box, tile = box }: Anchor): readonly Point[] {
  const { parts, style } = open ?? layout;
  const isFirstPart = style !== 'inline' && box.x <= tile.x + (parts[0]?.box.x ?? 0) / nearness;
  const end = { x: isFirstPart ? box.x : tile.x, y: centreOf(box).y };
  if (tile.x === nodeArea.x) return [end];
  const turn = { x: tile.x - gap / 2, y: tile.y - gap / 2 };
  return [{ x: nodeArea.x - gap, y: turn.y }, turn, { x: turn.x, y: end.y }, end];
}

/** Routes a message that bypasses the API server along the gutter between the zones. */
function alongGutter(scene: Scene, a: Anchor, b: Anchor): Curve {
  const [first = centreOf(a.box), ...rest] = [...toGutter(scene, a), ...toGutter(scene, b).toReversed()];
  return through(first, ...rest);
}

function toGutter(scene: Scene, anchor: Anchor): readonly Point[] {
  const { controlPlane, variant } = scene;
  if (scene.isStacked && !anchor.tile) {
    const start = bottomOf(anchor.role === 'api' ? exitOf(scene, anchor.box) : anchor.box);
    const y = laneOf(scene);
    return [start, { x: start.x, y }, { x: gutterOf(scene), y }];
  }
  const points = anchor.tile ? entryOf(scene, anchor).toReversed() : [rightOf(anchor.box)];
  if (isOutside(anchor) && variant !== 'narrow') {
    // Route around the top of the control plane.
    const x = controlPlane.x - 8;
    points.push({ x, y: centreOf(anchor.box).y }, { x, y: controlPlane.y / 2 });
  }
  return [...points, { x: gutterOf(scene), y: points.at(-1)?.y ?? 0 }];
}

/** Returns a single line from the API server to the edge of the workers' zone, which replaces the routes to many nodes. */
export function trunkOf({ slots, workers, isStacked, plane }: Scene): Curve {
  if (isStacked) return vertical(exitOf({ plane }, slots.api), workers);
  const start = rightOf(slots.api);
  return through(start, { x: workers.x, y: start.y });
}

/** Returns the path of a newly bound pod's record, from the API server to its place on the node. */
export function podRoute({ slots: { api }, isStacked }: Scene, to: Point): Curve {
  if (isStacked) return through(centreOf(api), { x: api.x + PASSAGE / 2, y: centreOf(api).y }, to);
  return { pieces: [sideways(rightOf(api), to)] };
}
