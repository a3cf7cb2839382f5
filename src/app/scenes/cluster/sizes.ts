// The sizes of the picture's parts, in px. They grow with the height that each row can have.
import { FONT_PX, nameFontWithin } from '../diagram/type-scale.ts';
import { footprintOf } from './measure.ts';
import type { ClusterScene, Room } from './scene.ts';

export interface Sizes {
  readonly margin: number;
  /** The height of a workload's line. */
  readonly workload: number;
  readonly bar: number;
  readonly barGap: number;
  /** The space between the bars and the machines, in which connections run. */
  readonly gutter: number;
  readonly machineGap: number;
  readonly plate: number;
  readonly disk: number;
  /** The font size of the names on bars and workloads. */
  readonly font: number;
  /** The font size of a machine's name. A wide plate has room for the full size, however low it is. */
  readonly plateFont: number;
}

type Lengths = Omit<Sizes, 'font' | 'plateFont'>;

const TIGHT: Lengths = { margin: 5, workload: 24, bar: 21, barGap: 3, gutter: 10, machineGap: 6, plate: 20, disk: 22 };
const ROOMY: Lengths = { margin: 18, workload: 48, bar: 38, barGap: 10, gutter: 44, machineGap: 24, plate: 40, disk: 40 };

/** The heights of a picture with one bar at which the sizes are the tightest and the roomiest. Each further row adds to both. */
const HEIGHTS = { tight: 190, roomy: 440, perRow: 48 };
/** The widths per machine at which the same holds. */
const WIDTHS = { tight: 60, roomy: 240 };

/** The share of the way from the tightest to the roomiest sizes from which names have their full size. */
const FULL_NAMES_FROM = 0.4;

/** The height that a disk's files add to it, from this share of the way to the roomiest sizes on. */
export const DISK_FILES_PX = 36;
const FILES_FROM = 0.45;
/** The height of a claim and its volume together. */
const CLAIMED_DISK_PX = 90;

/** An opened pod needs as much more height as this many rows. */
const OPENED_POD_ROWS = 3;

const shareBetween = (value: number, low: number, high: number): number => Math.min(1, Math.max(0, (value - low) / (high - low)));

export function sizesFor(scene: ClusterScene, { width, height }: Room): Sizes {
  const { routers, services, foldedServices, shelves, diskFiles, claims, openNodes, controlPlanes, nodes, waiting } = footprintOf(scene);
  const rows = routers + services + foldedServices + Math.min(1, shelves);
  const furtherRows = Math.max(0, rows - 1) + (openNodes.length > 0 ? OPENED_POD_ROWS : 0);
  const byHeight = shareBetween(height - furtherRows * HEIGHTS.perRow, HEIGHTS.tight, HEIGHTS.roomy);
  const byWidth = shareBetween(width / Math.max(3, controlPlanes + nodes + waiting), WIDTHS.tight, WIDTHS.roomy);

  const size = (name: keyof Lengths, share: number): number => Math.round(TIGHT[name] + share * (ROOMY[name] - TIGHT[name]));
  const byBoth = Math.min(byHeight, (byHeight + byWidth) / 2);
  const nameShare = Math.min(byHeight, byWidth) / FULL_NAMES_FROM;
  const font = nameFontWithin(FONT_PX.text + nameShare * (FONT_PX.name - FONT_PX.text));
  const forFiles = diskFiles > 0 && byHeight >= FILES_FROM ? DISK_FILES_PX : 0;
  return {
    margin: size('margin', Math.min(byHeight, byWidth)),
    workload: size('workload', byHeight),
    bar: size('bar', byBoth),
    barGap: size('barGap', byHeight),
    gutter: size('gutter', byBoth),
    machineGap: size('machineGap', Math.min(byWidth, 0.4 + byHeight)),
    plate: size('plate', Math.min(byHeight, 0.15 + byWidth)),
    disk: claims > 0 ? CLAIMED_DISK_PX : size('disk', byHeight) + forFiles,
    font,
    plateFont: byWidth === 1 ? FONT_PX.name : font,
  };
}
