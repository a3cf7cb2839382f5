// The room that a scene takes, as counts. A picture that keeps the room of several scenes can show each without moving anything.
import { drawnResources, flagsOf } from './footer.ts';
import type { Machine } from './machines.ts';
import { type ClusterScene, areaOf, hasBands } from './scene.ts';
import { slotKey } from './slots.ts';
import { type Tile, nameParts } from './tiles.ts';

/** A count of something that is either there or not is 1 or 0. */
const NO_COUNTS = {
  workloads: 0,
  arriving: 0,
  routers: 0,
  services: 0,
  foldedServices: 0,
  outside: 0,
  doors: 0,
  /** The words in the gutter. */
  note: 0,
  controlPlanes: 0,
  nodes: 0,
  waiting: 0,
  zones: 0,
  /** The slots of the fullest node, and those of its fullest band. */
  slots: 0,
  bandSlots: 0,
  /** The lines of a healthy pod below its name, and the letters of the longest name. */
  lines: 0,
  letters: 0,
  /** The flags of a machine, without and with its state. */
  flags: 0,
  flagsWithState: 0,
  requestBars: 0,
  /** The tiles on the machine of the opened pod. */
  besideOpened: 0,
  shelves: 0,
};

type Counts = Readonly<typeof NO_COUNTS>;

export interface Footprint extends Counts {
  /** The names of the nodes on which a pod is opened. */
  readonly openNodes: readonly string[];
}

const COUNT_NAMES = Object.keys(NO_COUNTS) as readonly (keyof Counts)[];

/** Returns the room in which each of the footprints fits. */
export function mergeFootprints(footprints: readonly Partial<Footprint>[]): Footprint {
  const counts = { ...NO_COUNTS };
  for (const name of COUNT_NAMES) counts[name] = Math.max(0, ...footprints.map((each) => each[name] ?? 0));
  return { ...counts, openNodes: [...new Set(footprints.flatMap(({ openNodes = [] }) => openNodes))] };
}

export function slotOf(scene: ClusterScene, machine: Machine, { id, namespace }: Tile): number {
  return scene.slots.get(slotKey(areaOf(machine, namespace, scene.bands), id)) ?? 0;
}

/** The lines that a healthy pod has below its name: the end of its name, and those of the layers. */
export function usualLines({ layers, bands }: ClusterScene): number {
  const hasNamespaceLine = layers.has('namespaces') && bands.length === 0;
  return 1 + [layers.has('labels'), layers.has('addresses'), layers.has('requests'), hasNamespaceLine].filter(Boolean).length;
}

/** The number of letters of the longest name that heads a tile on a node. */
function longestTitle({ machines }: ClusterScene): number {
  const tiles = machines.flatMap((machine) => (machine.type === 'controlPlane' ? [] : machine.tiles));
  return Math.max(0, ...tiles.map((tile) => (tile.type === 'pod' ? nameParts(tile.pod).title : tile.name).length));
}

function hasNote({ request, machines }: ClusterScene): boolean {
  const hasReplacement = machines.some(({ tiles }) => tiles.some((tile) => tile.type === 'pod' && tile.ghost?.replacement));
  return (request !== undefined && !request.loopback) || hasReplacement;
}

function ownFootprint(scene: ClusterScene): Footprint {
  const { machines, opened, bands } = scene;
  const nodes = machines.filter(hasBands);
  const usedSlots = Math.max(0, ...nodes.flatMap((machine) => machine.tiles.map((tile) => slotOf(scene, machine, tile) + 1)));
  const mostFlags = (hasStateOnPlate: boolean): number =>
    Math.max(0, ...machines.map((machine) => flagsOf(machine, scene, hasStateOnPlate).length));

  return {
    workloads: scene.workloads.length,
    arriving: Math.min(1, scene.arriving.length),
    routers: scene.routers.length,
    services: scene.services.length,
    foldedServices: Math.min(1, scene.foldedServices.length),
    outside: Math.min(1, scene.outsiders.length),
    doors: Math.min(1, scene.doors.length),
    note: Number(hasNote(scene)),
    controlPlanes: machines.filter(({ type }) => type === 'controlPlane').length,
    nodes: nodes.length,
    waiting: machines.filter(({ type }) => type === 'waiting').length,
    zones: Number(scene.layers.has('zones')),
    slots: bands.length > 0 ? 0 : Math.max(usedSlots, scene.plannedSlots),
    bandSlots: bands.length > 0 ? usedSlots : 0,
    lines: usualLines(scene),
    letters: longestTitle(scene),
    flags: mostFlags(true),
    flagsWithState: mostFlags(false),
    requestBars: drawnResources(scene).length,
    besideOpened: machines.find(({ members }) => members.includes(opened?.pod.node ?? ''))?.tiles.length ?? 0,
    shelves: Math.min(1, scene.disks.length),
    openNodes: opened ? [opened.pod.node] : [],
  };
}

const known = new WeakMap<ClusterScene, Footprint>();

/** Returns the room for a scene's own parts and for those that it keeps room for. */
export function footprintOf(scene: ClusterScene): Footprint {
  const footprint = known.get(scene) ?? mergeFootprints([ownFootprint(scene), scene.kept ?? {}]);
  known.set(scene, footprint);
  return footprint;
}
