// The drawing of the lanes. Sizes are px at a root font size of 16 px, from the top left of the drawing.
import type { TimeScale } from './time-scale.ts';

export interface Box {
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
}

/** The first five are the looks of a pod. */
export type BarLook =
  | 'ready'
  | 'starting'
  | 'pending'
  | 'down'
  | 'ghost'
  | 'wait'
  | 'remaining'
  | 'bad'
  | 'outage'
  | 'machine'
  | 'muted'
  | 'soft'
  | 'goal'
  | 'visitors';

export interface Bar extends Box {
  readonly id: string;
  readonly look: BarLook;
  /** The version of a ready pod, whose colour the bar has. See `versionOf`. */
  readonly version?: number | undefined;
  /** The bar begins with the mark of its version. */
  readonly hasMark?: boolean;
  /** Overrides the row's workload. */
  readonly workload?: string;
  /** `x` counts from the left of the bar. */
  readonly label?: { readonly text: string; readonly x: number; readonly width: number } | undefined;
}

export type Tone = 'bad' | 'good' | 'warn' | 'soft' | 'identity';

/** One line of text. `y` is its middle. */
export interface Label {
  readonly text: string;
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly tone: Tone;
}

export interface Figure {
  /** SVG path data. */
  readonly path: string;
  readonly paint: 'fill' | 'tint' | 'faded' | 'outline' | 'stroke' | 'thin' | 'dashed';
  readonly tone: Tone;
  /** Fills it with the colour of this version. */
  readonly version?: number | undefined;
  /** Overrides the row's workload. */
  readonly workload?: string;
}

export interface Shapes {
  readonly bars: readonly Bar[];
  readonly labels: readonly Label[];
  readonly figures: readonly Figure[];
}

export interface SceneRow extends Shapes {
  readonly id: string;
  readonly y: number;
  readonly height: number;
  readonly name: string;
  readonly note: string | undefined;
  readonly isDetail: boolean;
  /** The part of it that says how things end: all of a row of brackets, or the count in the note of a band. */
  readonly conclusion: 'row' | 'note' | undefined;
  /** It belongs to an earlier try. */
  readonly isEarlier?: boolean;
  readonly workload: string | undefined;
  /** The middles of the breaks that cut through it, one for each shortened stretch. */
  readonly breaks: readonly number[];
}

export interface Tick {
  readonly x: number;
  readonly label: Label;
}

/** Everything that is drawn. It knows nothing of time. */
export interface LanesPicture {
  readonly width: number;
  readonly height: number;
  readonly nameWidth: number;
  /** The top of the first row. */
  readonly top: number;
  readonly rows: readonly SceneRow[];
  readonly ticks: readonly Tick[];
  /** The top and the title of the rows of an earlier try. */
  readonly earlier?: { readonly y: number; readonly text: string } | undefined;
  readonly fold: { readonly x: number; readonly width: number; readonly text: string } | undefined;
}

export interface LanesScene extends LanesPicture {
  readonly scale: TimeScale;
  /** The times of the drawn events, in order, at which the keyboard stops the playhead. */
  readonly stopsUs: readonly number[];
}

/** The room that a version's mark takes at the start of a bar. */
export const MARK_WIDTH = 13;
export const BREAK_WIDTH = 8;
export const TEXT_HEIGHT = 14;
