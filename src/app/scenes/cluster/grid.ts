// Fits numbered slots into a machine. A slot holds a shape, and below it that shape's words.
import type { Box } from '../diagram/curve.ts';
import { POD_ASPECT } from '../diagram/shape-sizes.ts';
import type { Size } from './boxes.ts';
import { ROW_PX } from './fit-words.ts';

/** Its size is that of one slot. */
export interface Grid extends Size {
  readonly columns: number;
  readonly gap: number;
  /** The number of rows in each band. */
  readonly rows: readonly number[];
  readonly shape: Size;
  /** How well the shapes and their words can be seen, from 0 to 1. */
  readonly score: number;
}

export interface GridContent {
  /** The number of slots in each band. */
  readonly slots: readonly number[];
  /** The room that the words below a shape need. */
  readonly words: Size;
  /** The room above each band. */
  readonly labelHeight: number;
  readonly shapeHeightMax: number;
}

/** The room above each band for its namespace's name. */
export const BAND_LABEL_PX = 24;
/** From this gap between slots on, lines run through it to each pod. Below it, they end at the machine. */
export const WIRED_GAP_PX = 9;
const GAP_PX = { wide: 14, narrow: 3 };

/** A pod of the first height is easily seen. Below the second, it takes the room of its words. */
const SHAPE_PX = { good: 44, least: 28 };
/** A slot with room to spare is this much larger than its words need, for a pod in trouble. */
const SPARE = { width: 50, height: 3 * ROW_PX };
/** Each further row must be this much better, because it hides pods from the lines that come from above. */
const ROW_COST = 1.1;

function gapFor({ width, height }: Size): number {
  if (width < 44 || height < 26) return GAP_PX.narrow;
  return width < 100 || height < 60 ? WIRED_GAP_PX : GAP_PX.wide;
}

function gridWith(columns: number, area: Size, { slots, words, labelHeight, shapeHeightMax }: GridContent): Grid {
  const rows = slots.map((count) => Math.max(1, Math.ceil(count / columns)));
  const rowCount = rows.reduce((sum, count) => sum + count, 0);
  const free = area.height - labelHeight * slots.length;
  const gap = gapFor({ width: area.width / columns, height: free / rowCount });

  const widest = Math.max(words.width + SPARE.width, shapeHeightMax * POD_ASPECT);
  const width = Math.max(0, Math.floor(Math.min((area.width - gap * (columns + 1)) / columns, widest)));
  const room = Math.max(0, Math.floor((free - gap * (rowCount + 1)) / rowCount));
  const shapeHeight = Math.floor(
    Math.min(shapeHeightMax, (0.94 * width) / POD_ASPECT, room, Math.max(SHAPE_PX.least, room - words.height)),
  );
  const height = Math.min(room, shapeHeight + words.height + SPARE.height);

  const forShape = Math.min(1, shapeHeight / SHAPE_PX.good) ** 0.7;
  const forWords = Math.min(1, width / words.width) * Math.min(1, (height - shapeHeight) / words.height);
  const shape = { width: Math.round(shapeHeight * POD_ASPECT), height: shapeHeight };
  return { columns, gap, rows, width, height, shape, score: forShape * (0.3 + 0.7 * forWords) };
}

/**
 * Chooses the number of columns with which the shapes and their words are seen best.
 *
 * Example: four pods score 0.8 in one row and 0.85 in two. One row wins, because 0.8 / 1.1 is more than 0.85 / 1.1².
 */
export function fitGrid(area: Size, content: GridContent): Grid {
  const valueOf = ({ score, rows }: Grid): number => score / ROW_COST ** Math.min(3, Math.max(...rows));

  let best = gridWith(1, area, content);
  for (let columns = 2; columns <= Math.max(...content.slots); columns++) {
    const grid = gridWith(columns, area, content);
    if (valueOf(grid) > valueOf(best)) best = grid;
  }
  return best;
}

/** The height of the bands before `band`, or of all bands. */
export function bandsHeight({ rows, height, gap }: Grid, labelHeight: number, band = rows.length): number {
  return rows.slice(0, band).reduce((sum, count) => sum + labelHeight + count * (height + gap), 0);
}

interface SlotPlace {
  readonly slot: number;
  readonly band: number;
  readonly labelHeight: number;
  /** The number of slots that this machine uses. One with fewer than a row centres them. */
  readonly used: number;
}

/**
 * Returns a slot's box. The grid ends at the bottom of the area, and each band fills from its bottom left.
 *
 * Example: with three columns, slots 0 to 2 are the bottom row from left to right, and slot 3 is above slot 0.
 */
export function slotBox(grid: Grid, area: Box, { slot, band, labelHeight, used }: SlotPlace): Box {
  const { columns, gap, width, height } = grid;
  const usedColumns = Math.min(columns, Math.max(1, used));
  const left = area.x + Math.round((area.width - usedColumns * (width + gap) + gap) / 2);
  const floor = area.y + area.height - bandsHeight(grid, labelHeight) + bandsHeight(grid, labelHeight, band + 1);
  return { x: left + (slot % columns) * (width + gap), y: floor - (Math.floor(slot / columns) + 1) * (height + gap), width, height };
}
