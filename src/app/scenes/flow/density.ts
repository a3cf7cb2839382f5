// Fits pods into a space: as cards if there are few, otherwise as progressively smaller shapes.
import type { Box } from '../diagram/curve.ts';
import { POD_ASPECT } from '../diagram/shape-sizes.ts';

/** `card`: name, version and status. `line`: name and version. `narrow`: the start of the name. The others have only the shape. */
export type Density = 'card' | 'line' | 'narrow' | 'chip' | 'many' | 'crowd' | 'specks';

export interface PodGrid {
  readonly density: Density;
  readonly columns: number;
  /** The size of one pod, and the gap between two. */
  readonly width: number;
  readonly height: number;
  readonly gap: number;
  /** How many pods are drawn. The rest are shown as a count. */
  readonly shown: number;
  readonly usedWidth: number;
  readonly usedHeight: number;
}

interface Size {
  readonly density: Density;
  readonly width: number;
  readonly widest?: number;
  readonly height: number;
  readonly gap: number;
}

const CHIP: Size = { density: 'chip', width: 20, height: 20, gap: 2 };
const CROWD: Size = { density: 'crowd', width: 7, height: 7, gap: 1 };
const SIZES: readonly Size[] = [
  { density: 'card', width: 240, widest: 270, height: 42, gap: 6 },
  { density: 'card', width: 156, widest: 260, height: 42, gap: 6 },
  { density: 'card', width: 156, widest: 260, height: 32, gap: 4 },
  { density: 'card', width: 156, widest: 260, height: 30, gap: 1 },
  { density: 'line', width: 124, widest: 230, height: 20, gap: 3 },
  { density: 'line', width: 124, widest: 230, height: 16, gap: 1 },
  { density: 'narrow', width: 88, widest: 124, height: 16, gap: 1 },
  { density: 'chip', width: 36, height: 20, gap: 2 },
  CHIP,
  { density: 'many', width: 12, height: 12, gap: 1 },
  CROWD,
  { density: 'specks', width: 5, height: 5, gap: 1 },
];
/** The width of an overflow count such as `+120`. */
const REST_WIDTH = 34;

/** Returns the roomiest grid for `count` pods. With `clickable`, pods stay large enough to click and the rest is counted. */
export function podGridFor(count: number, space: Pick<Box, 'width' | 'height'>, clickable = false): PodGrid {
  const sizes = clickable ? SIZES.slice(0, SIZES.indexOf(CHIP) + 1) : SIZES;
  const fit = (room: number, length: number, gap: number): number => Math.max(0, Math.floor((room + gap) / (length + gap)));
  const capacity = ({ width, height, gap }: Size): number => fit(space.width, width, gap) * fit(space.height, height, gap);
  const fitting = sizes.find((size) => capacity(size) >= count);
  const size = fitting ?? (clickable ? CHIP : CROWD);
  const { density, height, gap } = size;
  const columns = Math.max(1, Math.min(count, fit(space.width, size.width, gap)));
  const width = Math.min(size.widest ?? size.width, Math.floor((space.width + gap) / columns - gap));
  const shown = fitting ? count : Math.max(0, capacity(size) - Math.ceil(REST_WIDTH / (width + gap)));
  return {
    density,
    columns,
    width,
    height,
    gap,
    shown,
    usedWidth: columns * (width + gap),
    usedHeight: Math.ceil(count / columns) * (height + gap),
  };
}

/** The greatest share of a pod's width that its shape takes from its words. */
const SHAPE_SHARE = { card: 0.24, line: 0.24, narrow: 0.24 } as const;

/** Returns the height of the shape of a pod in a grid. */
export function shapeHeightIn(density: Density, width: number, height: number): number {
  if (density !== 'card' && density !== 'line' && density !== 'narrow') return Math.min(height, width / POD_ASPECT);
  return Math.floor(Math.min(height - 2, (width * SHAPE_SHARE[density]) / POD_ASPECT));
}

/** Returns the grid of the pods in a node's heading: with their names if those are readable, and otherwise as shapes. */
export function stripGridFor(count: number, space: Pick<Box, 'width' | 'height'>): PodGrid {
  const grid = podGridFor(count, space);
  return grid.density === 'narrow' ? { ...grid, density: 'chip', width: CHIP.width } : grid;
}

/** The width from which a waiting pod names its chosen node beside its own name, and the height from which it can do so below. */
export const CHOICE_FROM = { width: 130, height: 30 } as const;

/** Returns the grid of the scheduler's waiting pods: one line each, as long as they fit. */
export function queueGridFor(count: number, space: Pick<Box, 'width' | 'height'>): PodGrid {
  const gap = 2;
  const height = Math.min(space.width < CHOICE_FROM.width ? 34 : 26, Math.floor((space.height + gap) / count) - gap);
  if (height < 16) return podGridFor(count, space, true);
  const { width } = space;
  return { density: 'line', columns: 1, width, height, gap, shown: count, usedWidth: width, usedHeight: count * (height + gap) };
}

/** The box of the pod at `index`, in a grid that starts at `origin`. */
export function podBox({ columns, width, height, gap, shown }: PodGrid, origin: Box, index: number): Box {
  const at = Math.min(index, shown);
  return { x: origin.x + (at % columns) * (width + gap), y: origin.y + Math.floor(at / columns) * (height + gap), width, height };
}

/** The size of a zoomed-in pod that shows its sandbox, a container and a volume. */
const INSIDE = { width: 244, height: 112 } as const;

/** Whether `count` pods have room to show what is inside them. */
export function insideFits(count: number, { width, height }: Pick<Box, 'width' | 'height'>): boolean {
  return Math.floor(width / INSIDE.width) * Math.floor(height / INSIDE.height) >= Math.max(1, count);
}
