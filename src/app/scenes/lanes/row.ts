// A row of the lanes, before it has a place on the screen.
import type { Lane, Outage, ProbeSeries, Quantity } from '#protocol/lanes.ts';
import type { PodInterval, PodLine } from './pod-lines.ts';
import type { Tone } from './scene.ts';
import type { Stretch } from './time-scale.ts';
import type { Forms } from './words.ts';

interface Heading {
  readonly id: string;
  readonly name: string;
  /** A count or a version after the name. */
  readonly note?: string;
  /** The row tells more about its neighbour, and its name is set in lighter type. */
  readonly isDetail?: boolean;
  /** The workload whose colour it has, as `namespace/name`. */
  readonly workload?: string;
  /** Its events repeat with a loop, so they may be folded away. */
  readonly isLooping?: boolean;
}

export interface BarsRow extends Heading, Lane {
  readonly type: 'bars';
  readonly intervals: readonly PodInterval[];
  /** Being ready means nothing for its pods, as for those of a Job. */
  readonly isTask?: boolean;
  /** A row below names the ends of its containers. */
  readonly hasNamedEnds?: boolean;
}

export interface ProbesRow extends Heading {
  readonly type: 'probes';
  readonly series: readonly ProbeSeries[];
  /** The probe stops at its first success. */
  readonly isStartup: boolean;
}

export interface QuantityRow extends Heading {
  readonly type: 'quantity';
  readonly quantity: Quantity;
  readonly bound: 'limit' | 'target' | 'atLeast' | 'atMost';
  /** The moments at which the value broke its bound. */
  readonly marks: readonly { readonly atUs: number; readonly value: number }[];
}

export interface NamedStretch extends Stretch {
  readonly forms: Forms;
  readonly tone: Tone;
  /** Its end lies ahead, and the scale reaches to it. */
  readonly isDeadline?: boolean;
}

/** Names stretches of the row above it. */
export interface BracketsRow extends Heading {
  readonly type: 'brackets';
  readonly brackets: readonly NamedStretch[];
}

/** The time in which a goal wants something to happen, and the time that it took. */
export interface DeadlineRow extends Heading {
  readonly type: 'deadline';
  readonly allowed: NamedStretch;
  /** Undefined if it has not happened. */
  readonly taken: NamedStretch | undefined;
}

/** Many pods, each as a thin line without words. */
export interface BandRow extends Heading {
  readonly type: 'band';
  /** The count of each is the number of pods that it stands for. */
  readonly lines: readonly PodLine[];
}

export interface VisitorsRow extends Heading, Pick<Lane, 'intervals'> {
  readonly type: 'visitors';
  readonly outages: readonly Outage[];
  /** Every visit was failing when the action began. */
  readonly wasDown: boolean;
  /** The outages have a strip above the bar. Where height is short, they cover the bar instead. */
  readonly hasStrip: boolean;
}

export type Row = BarsRow | ProbesRow | QuantityRow | BracketsRow | DeadlineRow | BandRow | VisitorsRow;

/** The height of the red strip above the visitors' bar, with its label. */
export const OUTAGE_HEIGHT = 14;

/** Returns the least and the greatest height of a row in px, including the space around it. */
export function heightRange(row: Row): readonly [number, number] {
  switch (row.type) {
    case 'bars':
    case 'deadline':
      return [18, 38];
    case 'probes':
      return [16, 28];
    case 'brackets':
      return [18, 26];
    case 'quantity':
      return row.quantity.unit === 'pods' ? [28, 48] : [32, 72];
    case 'band':
      return [18, Math.min(120, 28 + 3 * row.lines.length)];
    case 'visitors':
      return row.hasStrip ? [18 + OUTAGE_HEIGHT, 26 + OUTAGE_HEIGHT] : [18, 28];
  }
}

export const leastHeight = (rows: readonly Row[]): number => rows.reduce((sum, row) => sum + heightRange(row)[0], 0);
