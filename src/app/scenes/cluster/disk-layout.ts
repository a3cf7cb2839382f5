// Lays each disk under the machines that can use it. Disks that the same machines can use share a shelf.
import type { ClusterDisk } from '#protocol/cluster.ts';
import type { Box } from '../diagram/curve.ts';
import type { PlacedMachine } from './machine-layout.ts';
import { footprintOf } from './measure.ts';
import { type ClusterScene, hasBands } from './scene.ts';

export interface Shelf {
  readonly id: string;
  readonly box: Box;
  readonly disks: readonly { readonly disk: ClusterDisk; readonly box: Box }[];
  /** The number of disks for which there is no room. */
  readonly hidden: number;
}

export const SHELF_GAP_PX = 8;
const SHELF_ROWS_MAX = 3;
const DISK_WIDTH = { least: 96, most: 250, withFiles: 340 };
const PADDING_PX = 3;
const COUNT_WIDTH_PX = 40;

interface Span {
  readonly id: string;
  readonly left: number;
  readonly right: number;
  readonly disks: ClusterDisk[];
}

function spansOf(disks: readonly ClusterDisk[], machines: readonly PlacedMachine[]): readonly Span[] {
  const nodes = machines.filter(({ machine }) => hasBands(machine));
  const spans = new Map<string, Span>();

  for (const disk of disks) {
    const reach = disk.reach && new Set(disk.reach);
    const reached = nodes.filter(({ machine }) => !reach || machine.members.some((name) => reach.has(name)));
    const boxes = (reached.length > 0 ? reached : nodes).map(({ box }) => box);
    if (boxes.length === 0) continue;

    const [left, right] = [Math.min(...boxes.map(({ x }) => x)), Math.max(...boxes.map(({ x, width }) => x + width))];
    const id = `${nodes.findIndex(({ box }) => box.x === left)}-${nodes.findIndex(({ box }) => box.x + box.width === right)}`;
    const span = spans.get(id) ?? { id, left, right, disks: [] };
    spans.set(id, span);
    span.disks.push(disk);
  }
  return [...spans.values()].sort((a, b) => a.right - a.left - (b.right - b.left));
}

/** Puts each span into the first row in which it overlaps no other. The narrow ones lie closest to their machines. */
export function shelfRows(disks: readonly ClusterDisk[], machines: readonly PlacedMachine[]): readonly (readonly Span[])[] {
  const rows: Span[][] = [];
  for (const span of spansOf(disks, machines)) {
    const row = rows.find((spans) => spans.every(({ left, right }) => right <= span.left || left >= span.right));
    if (row) row.push(span);
    else rows.push([span]);
  }
  return rows.slice(0, SHELF_ROWS_MAX);
}

/** Moves boxes of one width apart, as little as possible and within a range. `wanted` are their left edges, in ascending order. */
export function spreadOut(wanted: readonly number[], step: number, least: number, most: number): readonly number[] {
  const places: number[] = [];
  for (const place of wanted) places.push(Math.max(place, least, (places.at(-1) ?? -Infinity) + step));
  for (let index = places.length - 1; index >= 0; index--)
    places[index] = Math.min(places[index] ?? 0, most, (places[index + 1] ?? Infinity) - step);
  return places;
}

function shelfOf(span: Span, y: number, height: number, widest: number, centreOf: (disk: ClusterDisk) => number | undefined): Shelf {
  const room = span.right - span.left - PADDING_PX;
  const fitting = Math.max(1, Math.floor(room / (DISK_WIDTH.least + PADDING_PX)));
  const countWidth = span.disks.length > fitting ? COUNT_WIDTH_PX : 0;
  const shown = span.disks.toSorted((a, b) => Number(b.users.length > 0) - Number(a.users.length > 0)).slice(0, fitting);
  const width = Math.floor(Math.min(widest, (room - countWidth) / shown.length - PADDING_PX));

  const wanted = shown.map((disk) => ({ disk, x: (centreOf(disk) ?? (span.left + span.right) / 2) - width / 2 })).sort((a, b) => a.x - b.x);
  const lefts = wanted.map(({ x }) => Math.round(x));
  const places = spreadOut(lefts, width + PADDING_PX, span.left + PADDING_PX, span.right - PADDING_PX - countWidth - width);
  return {
    id: span.id,
    box: { x: span.left, y, width: span.right - span.left, height },
    disks: wanted.map(({ disk }, index) => ({
      disk,
      box: { x: places[index] ?? 0, y: y + PADDING_PX, width, height: height - 2 * PADDING_PX },
    })),
    hidden: span.disks.length - shown.length,
  };
}

export const shelfHeight = (diskHeight: number): number => diskHeight + 2 * PADDING_PX;

/** A disk lies as nearly as possible under the machine of the first pod that uses it. With its claim, it lies in the middle. */
export function layOutDisks(scene: ClusterScene, machines: readonly PlacedMachine[], top: number, diskHeight: number): readonly Shelf[] {
  const { claims, diskFiles } = footprintOf(scene);
  const forFiles = Math.min(DISK_WIDTH.withFiles, Math.max(DISK_WIDTH.most, (machines[0]?.box.width ?? 0) - 4 * PADDING_PX));
  const widest = claims > 0 ? DISK_WIDTH.withFiles : diskFiles > 0 ? forFiles : DISK_WIDTH.most;
  const centreOf = ({ users }: ClusterDisk): number | undefined => {
    if (claims > 0) return undefined;

    const node = scene.pods.get(users[0]?.pod ?? '')?.node ?? '';
    const box = machines.find(({ machine }) => machine.members.includes(node))?.box;
    return box && box.x + box.width / 2;
  };

  const height = shelfHeight(diskHeight);
  return shelfRows(scene.disks, machines).flatMap((spans, row) =>
    spans.map((span) => shelfOf(span, top + SHELF_GAP_PX + row * (height + SHELF_GAP_PX), height, widest, centreOf)),
  );
}
