// The place in which one row is drawn.
import type { Range } from './room.ts';
import type { Fold, TimeScale } from './time-scale.ts';
import type { LanesText } from './words.ts';

export interface RowFrame {
  readonly t: LanesText;
  readonly scale: TimeScale;
  readonly fold: Fold | undefined;
  /** The start of the action, and the last moment that the lanes know. */
  readonly startUs: number;
  readonly endUs: number;
  /** A state from before the action begins at `left`, and the label of one that still holds may reach `right`. */
  readonly left: number;
  readonly right: number;
  /** The breaks, the fold and the resting playhead, which no label may cross. */
  readonly obstacles: readonly Range[];
  readonly y: number;
  readonly height: number;
}

export const isFolded = ({ fold }: RowFrame, fromUs: number, toUs = fromUs): boolean =>
  fold !== undefined && fromUs >= fold.fromUs && toUs <= fold.toUs && toUs > fold.fromUs;

export const round = (value: number): number => Math.round(value * 10) / 10;

export const boxPath = (x: number, y: number, width: number, height: number): string =>
  `M${round(x)} ${round(y)}h${round(width)}v${Number(height.toFixed(2))}h${-round(width)}z`;

export const crossPath = (x: number, y: number, radius: number): string =>
  `M${round(x - radius)} ${round(y - radius)}l${2 * radius} ${2 * radius}m0 ${-2 * radius}l${-2 * radius} ${2 * radius}`;

export const checkPath = (x: number, y: number): string => `M${round(x - 4)} ${round(y)}l3 3.5l5.5 -7`;

export const dotPath = (x: number, y: number, radius: number): string =>
  `M${round(x - radius)} ${round(y)}a${radius} ${radius} 0 1 0 ${2 * radius} 0a${radius} ${radius} 0 1 0 ${-2 * radius} 0`;
