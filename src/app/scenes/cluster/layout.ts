// Gives every part of the Cluster picture its place. From the top: workloads, routers, Services, machines and disks. The outside is at
// the left.
//
// The layout is a pure function of a scene and its room, so one picture serves a phone and a projector, and is tested without a browser.
// The outside is at the left and not on top, because the lanes below the picture make height scarce.
import type { Box } from '../diagram/curve.ts';
import { SHELF_GAP_PX, type Shelf, layOutDisks, shelfHeight, shelfRows, spreadOut } from './disk-layout.ts';
import { type Door, type Outsider, doorId } from './entrances.ts';
import type { Footprint } from './footprint.ts';
import { DOOR_DEPTH_PX, type MachineLayout, type PlacedMachine, type PlacedTile, layOutMachines } from './machine-layout.ts';
import { footprintOf } from './measure.ts';
import { type ClusterScene, NARROW_BELOW_PX, type Room } from './scene.ts';
import { type Sizes, sizesFor } from './sizes.ts';

export interface PlacedDoor {
  readonly id: string;
  readonly door: Door;
  readonly box: Box;
  readonly machine: PlacedMachine;
}

export interface WorkloadRows {
  readonly box: Box;
  readonly columns: number;
  readonly lineWidth: number;
  readonly lineHeight: number;
  /** The number of workloads that have a line. */
  readonly shown: number;
}

export interface ClusterLayout extends Omit<MachineLayout, 'height'>, Room {
  readonly sizes: Sizes;
  /** The wall around the cluster. Undefined if there is nothing outside. */
  readonly wall: Box | undefined;
  readonly outsiders: readonly { readonly outsider: Outsider; readonly box: Box }[];
  readonly workloads: WorkloadRows;
  readonly arriving: readonly PlacedTile[];
  /** The boxes of the routers and the Services, by their keys. */
  readonly bars: ReadonlyMap<string, Box>;
  readonly folded: Box | undefined;
  /** The space above the machines, in which the result of a request is written. */
  readonly gutter: Box;
  readonly doors: readonly PlacedDoor[];
  readonly shelves: readonly Shelf[];
}

export const WORKLOAD_GAP_PX = 6;
/** The height of the words in the gutter. */
export const NOTE_PX = 22;
/** The figure of a cause stands in the gutter, unless the picture is very low. */
const FIGURE_GUTTER_PX = 40;
const WORKLOAD_WIDTH = { least: 112, most: 640, mostInTwoLines: 560 };
const ARRIVING_WIDTH = { all: 0.1, least: 48, tile: 104 };
const OUTSIDE_WIDTH = { usual: 132, narrow: 84, lane: 18, label: 20 };
const OUTSIDER_HEIGHT = { most: 84, least: 34, gap: 14 };
/** The room below the routers for a rule's arrow and its label, in gaps between bars. */
const RULE_ROOM_GAPS = 3;
const DOOR_WIDTH_PX = 50;
const NAMED_TILE = { width: 48, height: 20 };
const LEGIBLE_TILE = { width: 60, height: 34 };
const WORKLOAD_ROW_PER_PX = 170;

function layOutWorkloads(scene: ClusterScene, area: Box, sizes: Sizes): WorkloadRows {
  const { workloads: count, openNodes, levels, arriving } = footprintOf(scene);
  const width = area.width - Math.max(ARRIVING_WIDTH.least, Math.round(area.width * ARRIVING_WIDTH.all));
  const columnsMax = Math.max(1, Math.floor((width + WORKLOAD_GAP_PX) / (WORKLOAD_WIDTH.least + WORKLOAD_GAP_PX)));
  const rowsMax = Math.max(1, Math.floor(area.height / WORKLOAD_ROW_PER_PX));
  const rows = Math.max(1, Math.min(rowsMax, Math.ceil(count / columnsMax)));

  const shown = scene.workloads.length > rows * columnsMax ? rows * columnsMax - 1 : scene.workloads.length;
  const columns = Math.min(columnsMax, Math.max(1, Math.ceil(count / rows)));
  const lineHeight = rows > 1 ? Math.min(sizes.workload, 28) : sizes.workload;
  const widest = lineHeight >= 38 ? WORKLOAD_WIDTH.mostInTwoLines : WORKLOAD_WIDTH.most;
  const lineWidth = Math.floor(Math.min(widest, (width + WORKLOAD_GAP_PX) / columns - WORKLOAD_GAP_PX));

  const usedWidth = count === 0 ? 0 : columns * (lineWidth + WORKLOAD_GAP_PX) - WORKLOAD_GAP_PX;
  // An empty row is kept for new pods, unless an opened pod or a level needs its height.
  const isDropped = openNodes.length + levels > 0 && count + arriving === 0;
  const height = isDropped ? 0 : rows * (lineHeight + WORKLOAD_GAP_PX) - WORKLOAD_GAP_PX;
  return { box: { x: area.x, y: area.y, width: usedWidth, height }, columns, lineWidth, lineHeight, shown };
}

/** New pods appear beside the workloads, so that nothing else moves for the moment that they have no node. */
function layOutArriving({ arriving }: ClusterScene, { box }: WorkloadRows, right: number, sizes: Sizes): readonly PlacedTile[] {
  const left = box.x + box.width + 2 * WORKLOAD_GAP_PX;
  const step = Math.floor(Math.min(ARRIVING_WIDTH.tile, (right - left) / Math.max(1, arriving.length)));
  const height = Math.min(box.height, sizes.workload);
  return arriving.map((tile, index) => ({ tile, depth: 0, gap: 4, box: { x: left + index * step, y: box.y, width: step - 4, height } }));
}

function layOutDoors({ doors }: ClusterScene, machines: readonly PlacedMachine[]): readonly PlacedDoor[] {
  return machines.flatMap((placed) => {
    const { machine, box } = placed;
    const isNode = machine.node !== undefined || machine.type === 'group';
    const own = doors.filter(({ node }) => (node === undefined ? isNode : node === machine.name));
    const inset = Math.min(14, Math.max(3, Math.round((box.width - DOOR_WIDTH_PX) / 8)));

    return own.slice(0, Math.max(1, Math.floor((box.width - inset) / (DOOR_WIDTH_PX + 4)))).map((door, index) => {
      const x = box.x + inset + index * (DOOR_WIDTH_PX + 4);
      const doorBox = { x, y: box.y - DOOR_DEPTH_PX - 1, width: DOOR_WIDTH_PX, height: 2 * DOOR_DEPTH_PX };
      return { id: doorId(machine.name, door.port), door, machine: placed, box: doorBox };
    });
  });
}

/** Clients begin at the top, and everything else stands as nearly as possible beside its bar. */
function layOutOutsiders({ outsiders }: ClusterScene, area: Box, bars: ClusterLayout['bars']): ClusterLayout['outsiders'] {
  const { most, least, gap } = OUTSIDER_HEIGHT;
  const shown = outsiders.slice(0, Math.max(1, Math.floor(area.height / (least + 4))));
  const step = Math.floor(Math.min(most + gap, area.height / shown.length));
  const height = Math.max(least, step - gap);

  const wanted = shown.map(({ type, bar }) => {
    const box = bars.get(bar ?? '');
    return type === 'client' || type === 'visitors' ? area.y : box ? box.y + (box.height - height) / 2 : area.y + area.height;
  });
  const places = spreadOut(wanted, step, area.y, area.y + area.height - height);
  return shown.map((outsider, index) => ({ outsider, box: { ...area, y: Math.round(places[index] ?? 0), height } }));
}

function gutterHeight({ note, doors, services, routers }: Footprint, sizes: Sizes): number {
  const forNote = note > 0 ? NOTE_PX + 12 : sizes.gutter / 2;
  const forFigure = Math.min(FIGURE_GUTTER_PX, 2 * sizes.gutter);
  const usual = Math.max(forFigure, services + routers > 0 ? sizes.gutter : 0);
  return Math.round(Math.max(usual, forNote + (doors > 0 ? DOOR_DEPTH_PX + 6 : 0)));
}

/** A row for which the scene has no bar stays empty. */
function layOutBars(scene: ClusterScene, area: Box, sizes: Sizes): Pick<ClusterLayout, 'bars' | 'folded'> & { readonly bottom: number } {
  const footprint = footprintOf(scene);
  const bars = new Map<string, Box>();
  let { y } = area;
  const next = (gap: number, key?: string): Box => {
    const box = { x: area.x, y: y + gap, width: area.width, height: sizes.bar };
    if (key !== undefined) bars.set(key, box);
    y = box.y + box.height;
    return box;
  };

  const folded = footprint.foldedServices > 0 ? next(sizes.barGap + 2) : undefined;
  for (let row = 0; row < footprint.routers; row++) next(sizes.barGap + (row > 0 ? 2 * sizes.barGap : 2), scene.routers[row]?.key);

  // A router's rules need room to lead down to the Services.
  const firstGap = sizes.barGap + (footprint.routers > 0 ? RULE_ROOM_GAPS * sizes.barGap : 2);
  for (let row = 0; row < footprint.services; row++) next(row > 0 ? sizes.barGap : firstGap, scene.services[row]?.key);
  return { bars, folded: scene.foldedServices.length > 0 ? folded : undefined, bottom: y };
}

export const bottomOf = ({ y, height }: Box): number => y + height;
export const rightOf = ({ x, width }: Box): number => x + width;

function layOutFrom(scene: ClusterScene, room: Room, sizes: Sizes, spare: number): ClusterLayout & { readonly spare: number } {
  const footprint = footprintOf(scene);
  const hasOutside = footprint.outside > 0;
  const outsideWidth = hasOutside ? OUTSIDE_WIDTH[room.width < NARROW_BELOW_PX ? 'narrow' : 'usual'] : 0;
  const edge = hasOutside ? Math.ceil(sizes.margin / 2) + 1 : 0;
  const inset = edge + (hasOutside ? Math.max(5, Math.round(sizes.margin * 0.7)) : sizes.margin);
  const inner = { x: outsideWidth + inset, y: inset, width: room.width - outsideWidth - 2 * inset, height: room.height - 2 * inset };

  // Spare height widens the gutter a little, and the rest lies above and below the picture.
  const wider = footprint.services > 0 ? Math.min(footprint.note > 0 ? 44 : 24, Math.floor(spare / 3)) : 0;
  const shift = Math.floor((spare - wider) / 2);
  const workloads = layOutWorkloads(scene, { ...inner, y: inner.y + shift }, sizes);
  const { bars, folded, bottom: barsBottom } = layOutBars(scene, { ...inner, y: bottomOf(workloads.box) }, sizes);
  const gutter = { ...inner, y: barsBottom, height: gutterHeight(footprint, sizes) + wider };

  const freeHeight = bottomOf(inner) - (spare - wider - shift) - bottomOf(gutter);
  const shelfStep = shelfHeight(sizes.disk) + SHELF_GAP_PX;
  const fit = (shelves: number): MachineLayout =>
    layOutMachines(scene, { ...inner, y: bottomOf(gutter), height: freeHeight - shelves * shelfStep }, sizes);
  const first = fit(footprint.shelves);
  const shelfCount = Math.max(footprint.shelves, shelfRows(scene.disks, first.machines).length);
  const { height: machinesHeight, ...machines } = shelfCount > footprint.shelves ? fit(shelfCount) : first;
  const shelves = layOutDisks(scene, machines.machines, bottomOf(gutter) + machinesHeight, sizes.disk);

  const bottom = bottomOf(gutter) + machinesHeight + shelfCount * shelfStep;
  const wall = {
    x: outsideWidth + edge,
    y: edge + shift,
    width: room.width - outsideWidth - 2 * edge,
    height: bottom + inset - 2 * edge - shift,
  };
  const { lane, label } = OUTSIDE_WIDTH;
  const outside = { x: edge, y: wall.y + label, width: outsideWidth - lane, height: wall.height - label };
  return {
    ...machines,
    width: room.width,
    height: Math.max(room.height, bottom + inset),
    spare: Math.max(0, bottomOf(inner) - bottom),
    sizes,
    wall: hasOutside ? wall : undefined,
    outsiders: scene.outsiders.length > 0 ? layOutOutsiders(scene, outside, bars) : [],
    workloads,
    arriving: layOutArriving(scene, workloads, rightOf(inner), sizes),
    bars,
    folded,
    gutter,
    doors: layOutDoors(scene, machines.machines),
    shelves,
  };
}

/** Returns the height that a scene needs in order not to scroll, and to name its pods if they are wide enough for that. */
export function leastHeight(scene: ClusterScene, width: number): number {
  const room = { width, height: 0 };
  const { height, tile } = layOutFrom(scene, room, sizesFor(scene, room), 0);
  return height + (tile.width >= NAMED_TILE.width ? Math.max(0, NAMED_TILE.height - tile.height) : 0);
}

function layOutCentred(scene: ClusterScene, room: Room): ClusterLayout {
  const sizes = sizesFor(scene, room);
  const atTop = layOutFrom(scene, room, sizes, 0);
  return atTop.spare < 2 ? atTop : layOutFrom(scene, room, sizes, atTop.spare);
}

/**
 * Fits a scene into its room. Only a room that is far too low gets a taller picture, which then scrolls.
 *
 * The room for other scenes is given up if it would make the picture scroll, or leave the pods too small for their words.
 */
export function layOut(scene: ClusterScene, room: Room): ClusterLayout {
  const isLegible = ({ height, tile }: ClusterLayout): boolean =>
    height <= room.height && tile.width >= LEGIBLE_TILE.width && tile.height >= LEGIBLE_TILE.height;

  const layout = layOutCentred(scene, room);
  if (!scene.kept || isLegible(layout)) return layout;

  const alone = layOutCentred({ ...scene, kept: undefined }, room);
  return isLegible(alone) || alone.height < layout.height ? alone : layout;
}
