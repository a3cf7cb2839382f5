// Fits numbered slots into a rectangle.
import type { Box } from '../diagram/curve.ts';

export interface Size {
  readonly width: number;
  readonly height: number;
}

export interface Grid extends Size {
  readonly columns: number;
  readonly gap: number;
  /** The number of rows in each band. */
  readonly rows: readonly number[];
  /** The tiles' size as a share of the wanted size, in the direction in which that is least. */
  readonly score: number;
}

/** The room above each band for its namespace's name. */
export const BAND_LABEL_PX = 22;
/** A tile with room to spare is this much larger than wanted, for a long state and one more line. */
const SPARE = { width: 32, height: 18 };
/** The limit of a tile's height, as a multiple of its width, and that of its width, as a multiple of its height. */
const SHAPE = { tallest: 1.2, widest: 7 };
/** Each further row must give tiles that are this much larger. Beyond the wanted size, a tile gains nothing. */
const ROW_COST = 1.06;

/** From this gap between tiles on, connections run through it to each tile. Below it, they end at the machine. */
export const WIRED_GAP_PX = 7;
const GAP_MAX_PX = 11;

function gapFor({ width, height }: Size): number {
  if (width < 52 || height < 30) return 3;
  return Math.round(Math.min(GAP_MAX_PX, Math.max(WIRED_GAP_PX, Math.min(width / 10, height / 6.5))));
}

/** The requirements for a grid of pods. */
export interface GridContent {
  /** The number of slots in each band. */
  readonly slots: readonly number[];
  readonly wanted: Size;
  /** The room above each band. */
  readonly labelHeight?: number;
  /** The greatest area of a tile, in px². */
  readonly areaMax?: number;
}

function gridWith(columns: number, area: Size, { slots, wanted, labelHeight = 0, areaMax = Infinity }: GridContent): Grid {
  const rows = slots.map((count) => Math.max(1, Math.ceil(count / columns)));
  const rowCount = rows.reduce((sum, count) => sum + count, 0);
  const free = area.height - labelHeight * slots.length;
  const gap = gapFor({ width: area.width / columns, height: Math.min(free / rowCount, wanted.height + SPARE.height) });

  const cellWidth = Math.min((area.width - gap * (columns + 1)) / columns, wanted.width + SPARE.width);
  const cellHeight = Math.min((free - gap * (rowCount + 1)) / rowCount, wanted.height + SPARE.height);
  const height = Math.floor(Math.min(cellHeight, cellWidth * SHAPE.tallest, areaMax / Math.max(1, cellWidth)));
  const width = Math.floor(Math.min(cellWidth, height * SHAPE.widest));
  return { columns, gap, rows, width, height, score: Math.min(1, width / wanted.width, height / wanted.height) };
}

/**
 * Chooses the number of columns that gives the largest tiles. There are at least as many as fit side by side, so a tile keeps its
 * size and place until the area is full.
 */
export function fitGrid(area: Size, content: GridContent): Grid {
  const valueOf = ({ score, rows }: Grid): number => score / ROW_COST ** Math.min(3, Math.max(...rows));
  const fitting = (width: number): number => Math.floor((area.width - GAP_MAX_PX) / (width + GAP_MAX_PX));
  const leastColumns = Math.max(fitting(content.wanted.width) > 1 ? 2 : 1, fitting(content.wanted.width + SPARE.width));

  let best = gridWith(leastColumns, area, content);
  for (let columns = leastColumns + 1; columns <= Math.max(...content.slots); columns++) {
    const grid = gridWith(columns, area, content);
    if (valueOf(grid) > valueOf(best)) best = grid;
  }
  return best;
}

/** The height of the bands before `band`, or of all bands. */
export function bandsHeight({ rows, height, gap }: Grid, labelHeight: number, band = rows.length): number {
  return rows.slice(0, band).reduce((sum, count) => sum + labelHeight + count * (height + gap), 0);
}

/** Returns a slot's box. The grid is centred in the area's width and stands on its floor, and each band fills from its bottom left. */
export function slotBox(grid: Grid, area: Box, slot: number, band: number, labelHeight: number): Box {
  const { columns, gap, width, height } = grid;
  const left = area.x + Math.round((area.width - columns * (width + gap) + gap) / 2);
  const floor = area.y + area.height - bandsHeight(grid, labelHeight) + bandsHeight(grid, labelHeight, band + 1);
  return { x: left + (slot % columns) * (width + gap), y: floor - (Math.floor(slot / columns) + 1) * (height + gap), width, height };
}
