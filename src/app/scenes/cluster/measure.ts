// Counts the parts of a scene for which the layout needs room.
import { drawnResources, flagsOf } from './footer.ts';
import { type Footprint, mergeFootprints } from './footprint.ts';
import { levelsOf } from './levels.ts';
import type { Machine } from './machines.ts';
import { type ClusterScene, areaOf, hasBands } from './scene.ts';
import { slotKey } from './slots.ts';
import { type Tile, nameParts } from './tiles.ts';

export function slotOf({ slots, bands }: ClusterScene, machine: Machine, { id, namespace }: Tile): number {
  return slots.get(slotKey(areaOf(machine, namespace, bands), id)) ?? 0;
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

function hasNote({ request }: ClusterScene): boolean {
  return request !== undefined && !request.loopback;
}

/** Among more pods, a level is only a narrow gauge. Among more disks, their files are only counted. */
const FEW = { pods: 6, disks: 4 };

export function levelCount(scene: ClusterScene): number {
  const counts = scene.machines.flatMap(({ tiles }) => tiles.map((tile) => levelsOf(tile, scene).length)).filter((count) => count > 0);
  return counts.length <= FEW.pods ? Math.max(0, ...counts) : 0;
}

function ownFootprint(scene: ClusterScene): Footprint {
  const { machines, opened, bands } = scene;
  const nodes = machines.filter(hasBands);
  const waiting = machines.find(({ type }) => type === 'waiting');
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
    waiting: waiting ? 1 : 0,
    waitingSlots: waiting ? Math.max(0, ...waiting.tiles.map((tile) => slotOf(scene, waiting, tile) + 1)) : 0,
    zones: Number(scene.layers.has('zones')),
    slots: bands.length > 0 ? 0 : Math.max(usedSlots, scene.plannedSlots),
    bandSlots: bands.length > 0 ? usedSlots : 0,
    lines: usualLines(scene),
    letters: longestTitle(scene),
    levels: levelCount(scene),
    flags: mostFlags(true),
    flagsWithState: mostFlags(false),
    requestBars: drawnResources(scene).length,
    besideOpened: machines.find(({ members }) => members.includes(opened?.pod.node ?? ''))?.tiles.length ?? 0,
    shelves: Math.min(1, scene.disks.length),
    diskFiles: Number(scene.disks.length <= FEW.disks && scene.disks.some(({ files }) => files.length > 0)),
    claims: Number(scene.layers.has('claims')),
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
