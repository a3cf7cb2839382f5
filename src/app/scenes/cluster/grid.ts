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
/** A tile's words do not grow, so it is at most this many times as wide as wanted, and has room for three more lines. */
const LARGEST = { widthFactor: 1.7, extraHeightPx: 45 };
/** The limits of a tile's height, as shares of its width and of the wanted height, and of its width, as a multiple of its height. */
const SHAPE = { tallest: 0.8, tallestIfNarrow: 1.2, beyondWanted: 1.3, widest: 7 };
/** Each further row must give tiles that are this much larger. Beyond the wanted size, a tile gains nothing. */
const ROW_COST = 1.06;

/** From this gap between tiles on, connections run through it to each tile. Below it, they end at the machine. */
export const WIRED_GAP_PX = 7;

function gapFor({ width, height }: Size): number {
  if (width < 52 || height < 30) return 3;
  return Math.round(Math.min(14, Math.max(WIRED_GAP_PX, Math.min(width / 10, height / 6.5))));
}

function gridWith(columns: number, area: Size, slots: readonly number[], wanted: Size, labelHeight: number): Grid {
  const rows = slots.map((count) => Math.max(1, Math.ceil(count / columns)));
  const rowCount = rows.reduce((sum, count) => sum + count, 0);
  const free = area.height - labelHeight * slots.length;
  const gap = gapFor({ width: area.width / columns, height: free / rowCount });

  const cellWidth = (area.width - gap * (columns + 1)) / columns;
  const cellHeight = (free - gap * (rowCount + 1)) / rowCount;
  const height = Math.floor(
    Math.min(
      cellHeight,
      wanted.height + LARGEST.extraHeightPx,
      Math.max(wanted.height * SHAPE.beyondWanted, cellWidth * SHAPE.tallest),
      cellWidth * SHAPE.tallestIfNarrow,
    ),
  );
  const width = Math.floor(Math.min(cellWidth, wanted.width * LARGEST.widthFactor, height * SHAPE.widest));
  return { columns, gap, rows, width, height, score: Math.min(1, width / wanted.width, height / wanted.height) };
}

/**
 * Chooses the number of columns that gives the largest tiles.
 * @param slots the number of slots in each band
 * @param labelHeight the room above each band
 */
export function fitGrid(area: Size, slots: readonly number[], wanted: Size, labelHeight = 0): Grid {
  const valueOf = ({ score, rows }: Grid): number => score / ROW_COST ** Math.min(3, Math.max(...rows));

  let best = gridWith(1, area, slots, wanted, labelHeight);
  for (let columns = 2; columns <= Math.max(...slots); columns++) {
    const grid = gridWith(columns, area, slots, wanted, labelHeight);
    if (valueOf(grid) > valueOf(best)) best = grid;
  }
  return best;
}

/** The height of the bands before `band`, or of all bands. */
export function bandsHeight({ rows, height, gap }: Grid, labelHeight: number, band = rows.length): number {
  return rows.slice(0, band).reduce((sum, count) => sum + labelHeight + count * (height + gap), 0);
}

/** Returns a slot's box. The grid is centred in the area's width, and begins at its top. */
export function slotBox(grid: Grid, area: Box, slot: number, band: number, labelHeight: number): Box {
  const { columns, gap, width, height } = grid;
  const left = area.x + Math.round((area.width - columns * (width + gap) + gap) / 2);
  const top = area.y + gap + bandsHeight(grid, labelHeight, band) + labelHeight;
  return { x: left + (slot % columns) * (width + gap), y: top + Math.floor(slot / columns) * (height + gap), width, height };
}
