// The shapes and measures of the Apps view, in CSS pixels before presenter zoom.
import type { AppObject, Phrase } from '../../protocol/index.ts';

export interface Box {
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
}

interface Placed {
  readonly id: string;
  readonly box: Box;
  /** The workload whose colour it has; empty for none. */
  readonly workload: string;
}

export type Card =
  /** `wide` spans the columns from pods to owners. `short` has two lines of text, and `line` has one. */
  | (Placed & { readonly shape: 'full' | 'wide' | 'short' | 'line'; readonly object: AppObject })
  /** A StatefulSet's ordinal or a DaemonSet's node that has no pod. */
  | (Placed & { readonly shape: 'vacancy'; readonly label: string; readonly reason: 'waiting' | 'excluded' | 'scaledDown' })
  | (Placed & { readonly shape: 'grid'; readonly pods: readonly AppObject[]; readonly capacity: number })
  /** `step` is the distance between two ordinals. */
  | (Placed & { readonly shape: 'partition'; readonly object: AppObject; readonly step: number });

/** Traffic comes from the left and control from the right. They meet at the pods. */
export const COLUMN = { entry: 0, service: 1, pod: 2, manager: 3, owner: 4 } as const;
const COLUMN_WIDTHS = [140, 160, 198, 152, 178];
export const GUTTER = 28;
/** Around a namespace, and inside it. */
export const MARGIN = 8;
export const PADDING = 14;

export const GAP = 6;
export const TEXT_LINE = 16;
export const SHORT_HEIGHT = 46;
export const LINE_HEIGHT = 24;
export const GRID_CELL = 20;
export const GRID_HEADER = 24;

const CARD_PADDING = 12;
const CONTROLS_HEIGHT = 30;
const CHIP_HEIGHT = 20;
const GAUGE_HEIGHT = 20;
const PROGRESS_HEIGHT = 14;
const MAX_WRAPPED_LINES = 6;
const [MIN_STRETCH, MAX_STRETCH] = [0.94, 1.35];

export interface Column {
  readonly x: number;
  readonly width: number;
}

function naturalWidth(first: number): { readonly cards: number; readonly spaces: number } {
  const widths = COLUMN_WIDTHS.slice(first);
  return { cards: widths.reduce((sum, each) => sum + each, 0), spaces: GUTTER * (widths.length - 1) + 2 * (MARGIN + PADDING) };
}

/** Fits the columns to a width. Empty columns on the left keep their room unless the width is too small for them. */
export function columnsFor(width: number, firstUsed: number): readonly Column[] {
  const stretchFrom = (first: number): number => (width - naturalWidth(first).spaces) / naturalWidth(first).cards;
  let first = 0;
  while (first < Math.min(firstUsed, COLUMN.pod) && stretchFrom(first) < MIN_STRETCH) first++;
  const stretch = Math.min(MAX_STRETCH, Math.max(MIN_STRETCH, stretchFrom(first)));
  let x = MARGIN + PADDING;
  return COLUMN_WIDTHS.map((natural, index) => {
    if (index < first) return { x, width: 0 };
    const column = { x, width: Math.floor(natural * stretch) };
    x += column.width + GUTTER;
    return column;
  });
}

export type Format = (phrase: Phrase) => string;

/** Estimates how many lines a 12 px text takes in a card, on the generous side. */
export function wrappedLines(text: string, cardWidth: number): number {
  const room = cardWidth - 20;
  let [lines, used] = [1, 0];
  for (const [word] of text.matchAll(/[\u2e80-\uffff]|[^\s\u2e80-\uffff]+/g)) {
    const isWide = word.charCodeAt(0) >= 0x2e80;
    const width = isWide ? 12.5 : word.length * 6.7 + 3;
    if (used > 0 && used + width > room) [lines, used] = [lines + 1, 0];
    lines += Math.floor(width / room);
    used += width % room;
  }
  return Math.min(MAX_WRAPPED_LINES, lines);
}

export function hasControls({ controller }: AppObject): boolean {
  return controller?.containers !== undefined;
}

/** Returns the height of a card in the `full` or `wide` shape. */
export function cardHeight(object: AppObject, width: number, format: Format): number {
  const { name, facts, problem, missing, selector = [], gauges = [], controller } = object;
  const wrapped = [...(problem ? [problem] : []), ...(missing ? facts : [])];
  const lines =
    (name === '' ? 0 : 2) +
    (missing ? 0 : facts.length) +
    (controller?.cron ? 1 : 0) +
    wrapped.reduce((sum, phrase) => sum + wrappedLines(format(phrase), width), 0);
  return (
    CARD_PADDING +
    lines * TEXT_LINE +
    selector.length * CHIP_HEIGHT +
    gauges.length * GAUGE_HEIGHT +
    (controller?.job ? PROGRESS_HEIGHT : 0) +
    (hasControls(object) ? CONTROLS_HEIGHT : 0)
  );
}

export const bottomOf = ({ y, height }: Box): number => y + height;
export const rightOf = ({ x, width }: Box): number => x + width;
