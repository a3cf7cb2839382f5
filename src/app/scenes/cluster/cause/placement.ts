// Finds room for a cause in a picture that is already laid out, so that nothing moves when it appears.
//
// Each way to the aim gives the figure a place at its far end. The name, the label and the detail then take the cheapest free spots
// around them, and the cheapest whole wins. A crowded picture thus gets a smaller figure, loses the detail, and at last has no cause.
//
// The layout keeps no room for a cause, because room for every possible actor would be empty most of the time.
import type { CauseActor, CauseTarget, ClusterCause, DeedCode } from '#protocol/cluster-cause.ts';
import { type Box, type Point, centreOf, clamp } from '../../diagram/curve.ts';
import type { Size } from '../grid.ts';
import { type ClusterLayout, bottomOf, rightOf } from '../layout.ts';
import type { ClusterScene } from '../scene.ts';
import type { Wire } from '../wires.ts';
import { boxBetween, contains, grown, overlaps, segmentsOf } from './boxes.ts';
import { type Route, routesTo } from './routes.ts';
import { type Spot, detailSpots, labelSpots, nameSpots } from './spots.ts';
import { type Aim, type WorkloadBoxes, aimAt, obstaclesOf } from './surroundings.ts';

export interface CauseSizes {
  readonly name: Size;
  readonly label: Size;
  readonly detail: Size | undefined;
}

export interface PlacedCause {
  readonly aim: Aim;
  /** From the figure to the aim. */
  readonly points: readonly Point[];
  readonly icon: Box;
  readonly name: Box;
  readonly label: Box;
  readonly detail: Box | undefined;
  /** Those of the name and the detail that a border or a connection runs through, and that therefore need a background. */
  readonly backed: readonly Box[];
}

type Found = PlacedCause & { readonly cost: number };

interface Stand {
  readonly route: Route;
  readonly icon: Box;
  readonly cost: number;
}

interface Site {
  readonly layout: ClusterLayout;
  readonly aim: Aim;
  readonly obstacles: readonly Box[];
  /** The pieces of the connections, each with the cost of covering it. */
  readonly wires: readonly Spot[];
  /** The boxes whose borders are drawn. */
  readonly frames: readonly Box[];
  /** The machine in which the actor runs, if that is drawn. */
  readonly home: Box | undefined;
  readonly isOnNode: boolean;
}

const ON_NODE: ReadonlySet<CauseActor['type']> = new Set(['kubelet', 'kernel', 'runtime', 'docker']);

const ICONS = [
  { px: 34, cost: 0 },
  { px: 26, cost: 22 },
];
const ICON_GAP_PX = 3;
/** An arrow that is shorter than this is hard to see as one. */
const GOOD_LENGTH_PX = 64;
const COST = {
  perPx: 0.05,
  perPxTooShort: 0.7,
  bend: 7,
  throughGap: 110,
  onBorder: 45,
  onWire: 24,
  onTraffic: 150,
  outsideWall: 120,
  atWorkload: 70,
  awayFromHome: 40,
  onOtherMachine: 70,
  misplacedFigure: 130,
  withoutDetail: 170,
};
/** The search tries this many places for the figure, and more while it has found none with room for all words. */
const STANDS_MAX = { usual: 50, crowded: 250 };
/** For each of them, it tries to add the detail to this many places of the label. */
const LABELS_MAX = 4;

/** Returns the cost of the borders and the connections that run through a box. */
function linesCost(box: Box, { frames, wires }: Site): number {
  const isOnBorder = frames.some((frame) => overlaps(box, frame) && !contains(frame, box));
  return (isOnBorder ? COST.onBorder : 0) + wires.reduce((sum, wire) => sum + (overlaps(box, wire.box) ? wire.cost : 0), 0);
}

/** Returns what a box costs at its place, which is infinite where it covers words or leaves the picture. */
function costOf(box: Box, site: Site): number {
  const { layout, obstacles, home, isOnNode } = site;
  const padded = grown(box, 2);
  if (!contains({ x: 0, y: 0, width: layout.width, height: layout.height }, padded)) return Infinity;
  if (obstacles.some((obstacle) => overlaps(padded, obstacle))) return Infinity;

  const isOnOtherMachine = isOnNode && layout.machines.some((machine) => machine.box !== home && overlaps(padded, machine.box));
  const isOutOfHome = isOnNode && home !== undefined && !contains(home, box);
  const outsideWall = layout.wall && box.x < layout.wall.x ? COST.outsideWall : 0;
  return outsideWall + linesCost(padded, site) + (isOnOtherMachine ? COST.onOtherMachine : 0) + (isOutOfHome ? COST.awayFromHome : 0);
}

/** A part of a node stands in its machine, or else on its top. Any other stands above the machines, best above its own. */
function figureCost(icon: Box, { layout, home, isOnNode }: Site): number {
  const middle = centreOf(icon);
  if (home && contains(home, icon)) return 0;

  if (isOnNode) {
    const isOnTop = home && middle.x > home.x && middle.x < rightOf(home) && icon.y < home.y && bottomOf(icon) > home.y - icon.height;
    return isOnTop ? COST.misplacedFigure : Infinity;
  }

  const top = layout.machines[0]?.box.y ?? Infinity;
  const isAway = home !== undefined && (middle.x < home.x || middle.x > rightOf(home));
  if (bottomOf(icon) <= top) return isAway ? 2 * COST.awayFromHome : 0;
  return icon.y < top ? COST.misplacedFigure : Infinity;
}

function routeCost({ points, isThroughGap }: Route, { wires, frames }: Site): number {
  const segments = segmentsOf(points);
  const length = segments.reduce((sum, { width, height }) => sum + width + height, 0);
  const isAlongLine = (line: Box): boolean =>
    wires.some((wire) => wire.box.height > wire.box.width && overlaps(grown(line, 3), wire.box)) ||
    frames.some((frame) => overlaps(grown(line, 4), frame) && [frame.x, rightOf(frame)].some((x) => Math.abs(x - line.x) < 4));
  const alongLines = segments.filter((line) => line.width === 0 && isAlongLine(line)).length;
  const tooShort = Math.max(0, GOOD_LENGTH_PX - length);
  const detours = (segments.length - 1) * COST.bend + (isThroughGap ? COST.throughGap : 0);
  return length * COST.perPx + tooShort * COST.perPxTooShort + detours + alongLines * COST.onBorder;
}

/** Lists the places for the figure, the cheapest first, without looking at what is there. */
function standsOf(site: Site, { label }: CauseSizes): readonly Stand[] {
  const { aim, layout, obstacles, home } = site;
  const legsPx = (bend: Point, direction: Point): readonly number[] => {
    const toHome = home ? (centreOf(home).x - bend.x) * direction.x : 0;
    return [label.width + 28, 130, 72, 24, ...(toHome > 0 ? [toHome] : [])];
  };

  const stands: Stand[] = [];
  for (const route of routesTo(aim, layout, obstacles, legsPx)) {
    const [start = centreOf(aim.box)] = route.points;
    for (const { px, cost } of ICONS) {
      const reach = px / 2 + ICON_GAP_PX;
      const [x, y] = [start.x + route.direction.x * reach - px / 2, start.y + route.direction.y * reach - px / 2];
      const icon = { x, y, width: px, height: px };

      const asFigure = figureCost(icon, site);
      if (asFigure < Infinity) stands.push({ route, icon, cost: cost + asFigure + routeCost(route, site) });
    }
  }
  return stands.sort((a, b) => a.cost - b.cost);
}

/** Returns the free spots that cost less than `budget`, the cheapest first. One that would leave the picture at a side is moved into it. */
function freeSpots(spots: readonly Spot[], taken: readonly Box[], site: Site, budget: number): readonly Spot[] {
  const free: Spot[] = [];
  for (const spot of spots) {
    const { x, y, width, height } = spot.box;
    const box = { x: clamp(x, 3, site.layout.width - width - 3), y, width, height };
    if (spot.cost >= budget || taken.some((other) => overlaps(box, other))) continue;

    const cost = spot.cost + costOf(box, site);
    if (cost < budget) free.push({ box, cost });
  }
  return free.sort((a, b) => a.cost - b.cost);
}

/** Places the words around a figure, if that can be done for less than `budget`. */
function withWords(stand: Stand, sizes: CauseSizes, site: Site, budget: number): Found | undefined {
  const { route, icon } = stand;
  const segments = segmentsOf(route.points);
  const lines = segments.map((line) => grown(line, 5));
  let best: Found | undefined;

  for (const name of freeSpots(nameSpots(icon, sizes.name), [icon, ...lines], site, budget - stand.cost).slice(0, 2)) {
    const [left, top] = [Math.min(icon.x, name.box.x), Math.min(icon.y, name.box.y)];
    const figure = boxBetween(
      { x: left, y: top },
      { x: Math.max(rightOf(icon), rightOf(name.box)), y: Math.max(bottomOf(icon), bottomOf(name.box)) },
    );
    const taken = [grown(icon, 2), grown(name.box, 2), ...lines];
    if (stand.cost + name.cost >= (best?.cost ?? budget)) break;

    const labels = freeSpots(
      labelSpots(segments, figure, sizes.label, sizes.detail),
      taken,
      site,
      (best?.cost ?? budget) - stand.cost - name.cost,
    );
    for (const label of labels.slice(0, LABELS_MAX)) {
      const soFar = stand.cost + name.cost + label.cost;
      if (soFar >= (best?.cost ?? budget)) break;

      const [detail] = sizes.detail ? freeSpots(detailSpots(label.box, sizes.detail), [...taken, label.box], site, COST.withoutDetail) : [];
      const cost = soFar + (detail?.cost ?? (sizes.detail ? COST.withoutDetail : 0));
      if (cost >= (best?.cost ?? budget)) continue;

      const backed = [name.box, ...(detail ? [detail.box] : [])].filter((box) => linesCost(box, site) > 0);
      best = { aim: site.aim, points: route.points, icon, name: name.box, label: label.box, detail: detail?.box, backed, cost };
    }
  }
  return best;
}

function search(site: Site, sizes: CauseSizes): Found | undefined {
  let best: Found | undefined;
  let tried = 0;

  for (const stand of standsOf(site, sizes)) {
    const budget = best?.cost ?? Infinity;
    const hasAllWords = best !== undefined && (best.detail !== undefined || !sizes.detail);
    if (stand.cost >= budget || tried >= STANDS_MAX[hasAllWords ? 'usual' : 'crowded']) break;

    const cost = stand.cost + costOf(stand.icon, site);
    if (cost >= budget) continue;

    tried++;
    best = withWords({ ...stand, cost }, sizes, site, budget) ?? best;
  }
  return best;
}

/** The parts of a drawn picture that a cause must find room among. */
export interface Picture {
  readonly scene: ClusterScene;
  readonly layout: ClusterLayout;
  readonly wires: readonly Wire[];
  readonly workloads: WorkloadBoxes;
}

function siteOf({ type }: CauseActor, target: CauseTarget, { scene, layout, wires, workloads }: Picture): Site | undefined {
  const aim = aimAt(target, scene, layout, workloads);
  if (!aim) return undefined;

  // Of several control-plane machines, the cause does not say which one acted.
  const planes = layout.machines.filter(({ machine }) => machine.type === 'controlPlane');
  const controlPlane = type === 'client' || type === 'operator' || planes.length > 1 ? undefined : planes[0];
  const isOnNode = ON_NODE.has(type);
  const piecesOf = (wire: Wire): readonly Spot[] =>
    segmentsOf(wire.points).map((line) => ({ box: grown(line, 2), cost: wire.type === 'traffic' ? COST.onTraffic : COST.onWire }));

  return {
    layout,
    aim,
    obstacles: [...obstaclesOf(scene, layout, workloads), ...(target.type === 'refusedPod' ? [aim.box] : [])],
    frames: [...[...layout.machines, ...layout.bands].map(({ box }) => box), ...(layout.wall ? [layout.wall] : [])],
    wires: wires.flatMap(piecesOf),
    home: (isOnNode ? aim.machine : controlPlane)?.box,
    isOnNode,
  };
}

/** The deeds on pods whose words are also true of the pods' workload. */
const COUNTED_DEEDS: ReadonlySet<DeedCode> = new Set(['create', 'createNew', 'replace', 'deleteSpare', 'deleteOld']);

/** Where the way to a pod is crowded, its controller points at its workload instead. */
function searchWithFallback({ actor, target, deed }: ClusterCause, sizes: CauseSizes, site: Site, picture: Picture): Found | undefined {
  const direct = search(site, sizes);
  const directCost = direct?.cost ?? Infinity;
  if (target.type !== 'pod' || !COUNTED_DEEDS.has(deed.code) || directCost < COST.atWorkload) return direct;

  const atWorkload = siteOf(actor, { type: 'workload', workload: target.workload }, picture);
  const other = atWorkload && search(atWorkload, sizes);
  return other && other.cost + COST.atWorkload < directCost ? other : direct;
}

let lastSearch: { readonly key: string; readonly found: PlacedCause | undefined } | undefined;

/** Returns undefined if the target is not drawn, or there is no room. */
export function placeCause(cause: ClusterCause, sizes: CauseSizes, picture: Picture): PlacedCause | undefined {
  const site = siteOf(cause.actor, cause.target, picture);
  if (!site) return undefined;

  // Most moments of a playback change no box, so the last result is used again.
  const { layout, aim, ...boxes } = site;
  const key = JSON.stringify([cause.deed.code, sizes, aim.box, aim.gap, aim.tileId, layout.width, layout.height, boxes]);
  if (key !== lastSearch?.key) lastSearch = { key, found: searchWithFallback(cause, sizes, site, picture) };
  return lastSearch.found;
}
