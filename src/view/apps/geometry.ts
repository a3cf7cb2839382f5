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
/** The spacing outside and inside a namespace's frame. */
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
const TOUCH_CONTROLS_HEIGHT = 50;
export const CHIP_HEIGHT = 20;
const GAUGE_HEIGHT = 20;
const PROGRESS_HEIGHT = 14;
const VISITORS_HEIGHT = 104;
const TOUCH_SLIDER_EXTRA = 44;
/** An autoscaler's card has a gauge, the calculation, and two lines for limits on the result. */
const AUTOSCALER_LINES = 4;
const MAX_WRAPPED_LINES = 6;
const [MIN_STRETCH, MAX_STRETCH] = [0.9, 1.35];

export interface Column {
  readonly x: number;
  readonly width: number;
}

/**
 * The drawing position of each column, counted from the left, or -1 if it is not drawn. In a narrow view, entries share a position with
 * Services, and ReplicaSets share one with their Deployment.
 */
const ARRANGEMENTS = {
  withServices: [
    [0, 1, 2, 3, 4],
    [0, 0, 1, 2, 3],
    [0, 0, 1, 2, 2],
  ],
  withoutServices: [
    [0, 1, 2, 3, 4],
    [0, 0, 1, 2, 3],
    [-1, -1, 0, 1, 2],
    [-1, -1, 0, 1, 1],
  ],
} as const;

function fitColumns(places: readonly number[], width: number): { readonly columns: readonly Column[]; readonly fits: boolean } {
  const widths = COLUMN_WIDTHS.filter((_, column) => places[column] !== -1 && places[column] !== places[column + 1]);
  const room = width - GUTTER * (widths.length - 1) - 2 * (MARGIN + PADDING);
  const stretch = room / widths.reduce((sum, each) => sum + each);
  const stretched = widths.map((natural) => Math.floor(natural * Math.min(MAX_STRETCH, Math.max(MIN_STRETCH, stretch))));
  const columns = places.map((place) => ({
    x: stretched.slice(0, Math.max(0, place)).reduce((x, each) => x + each + GUTTER, MARGIN + PADDING),
    width: stretched[place] ?? 0,
  }));
  return { columns, fits: stretch >= MIN_STRETCH };
}

/** Below this width a portrait view has two columns: Services above their pods, and the controllers beside them. */
export const TWO_COLUMNS_BELOW = 590;

export function twoColumnsFor(width: number): readonly Column[] {
  const edge = MARGIN + PADDING;
  const gutter = 22;
  const room = width - 2 * edge - gutter;
  const left = { x: edge, width: Math.round(room * 0.53) };
  const right = { x: edge + left.width + gutter, width: Math.floor(room - left.width) };
  return [left, left, left, right, right];
}

/** Returns the widest column layout that fits, or else the narrowest. Empty columns keep their space if the width allows it. */
export function columnsFor(width: number, hasServices: boolean): readonly Column[] {
  const options = ARRANGEMENTS[hasServices ? 'withServices' : 'withoutServices'].map((places) => fitColumns(places, width));
  return (options.find(({ fits }) => fits) ?? options.at(-1))?.columns ?? [];
}

export type Format = (phrase: Phrase) => string;

/** Estimates how many lines a 12 px text takes in a card, erring on the high side. */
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

export function hasControls({ controller, isReadOnly }: AppObject): boolean {
  if (isReadOnly) return false;
  return controller?.containers !== undefined;
}

/** Returns the height of a card in the `full` or `wide` shape. */
export function cardHeight(
  object: AppObject,
  width: number,
  { format, isTouch }: { readonly format: Format; readonly isTouch: boolean },
): number {
  const { name, facts, problem, missing, selector = [], gauges = [], controller } = object;
  if (object.visitors) return VISITORS_HEIGHT + (isTouch ? TOUCH_SLIDER_EXTRA : 0);
  const wrapped = [...(problem ? [problem] : []), ...(missing ? facts : [])];
  const lines =
    (name === '' ? 0 : 2) +
    (missing ? 0 : facts.length) +
    (controller?.cron ? 1 : 0) +
    (object.autoscaler ? AUTOSCALER_LINES : 0) +
    wrapped.reduce((sum, phrase) => sum + wrappedLines(format(phrase), width), 0);
  return (
    CARD_PADDING +
    Math.max(2, lines) * TEXT_LINE +
    selector.length * CHIP_HEIGHT +
    gauges.length * GAUGE_HEIGHT +
    (controller?.job ? PROGRESS_HEIGHT : 0) +
    (hasControls(object) || object.acceptsVisitors ? (isTouch ? TOUCH_CONTROLS_HEIGHT : CONTROLS_HEIGHT) : 0)
  );
}

export const bottomOf = ({ y, height }: Box): number => y + height;
export const rightOf = ({ x, width }: Box): number => x + width;
