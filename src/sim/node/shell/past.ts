// What a process has heard from the network, and from where on it is worked out anew. A process that asks in a loop would otherwise
// be worked out from its beginning with every answer.
import type { Dial, Dialled } from '../../wire/network.ts';
import type { InputPlace } from './input.ts';
import type { ProcessLoad } from './load.ts';
import type { ShellNode } from '../../../shell/syntax.ts';
import type { VariablesPoint } from '../../../shell/variables.ts';

/** Times count from the start of the container's process. */
export interface Heard extends Dialled {
  readonly atUs: number;
}
/** A connection that a process waits for; `index` counts all that it wanted from 0. */
export interface Wanted {
  readonly index: number;
  readonly atUs: number;
  readonly dial: Dial;
}

/** A server that took the foreground, or went into the background; `root` is the folder whose files it serves, if it does. */
export interface Serving {
  readonly atUs: number;
  readonly ports: readonly number[];
  readonly root?: string | undefined;
}

/** A shell at the beginning of a turn of its outermost loop, or at its very beginning: that has no way. */
export interface ShellPoint {
  /** Where in the script: at which item of each list. */
  readonly way: readonly number[] | undefined;
  /** The line that was typed, if the loop stands in one. */
  readonly line: string | undefined;
  readonly atUs: number;
  readonly folder: string;
  readonly lastCode: number;
  readonly calls: number;
  readonly load: ProcessLoad;
  /** The server that it left in the background. */
  readonly serving: Serving | undefined;
  readonly variables: VariablesPoint;
  readonly functions: ReadonlyMap<string, ShellNode>;
  readonly trap: string | undefined;
  readonly input: InputPlace;
  /** How much had been printed since the point before it. */
  readonly parts: number;
  /** What it had running in the background, and where that goes on: not later than this. */
  readonly jobs: readonly { readonly node: Extract<ShellNode, { kind: 'command' }>; readonly at: ShellPoint }[];
}

/** What a process has met on the network. */
export interface Past {
  /** By index; what lies before the point is forgotten. */
  readonly heard: ReadonlyMap<number, Heard>;
  readonly point: ShellPoint | undefined;
  /** How many connections were asked for. */
  readonly asked: number;
}
export const NO_PAST: Past = { heard: new Map(), point: undefined, asked: 0 };

export function withHeard(past: Past, index: number, heard: Heard): Past {
  return { ...past, heard: new Map(past.heard).set(index, heard) };
}

/** Begins at a newer point from now on. */
export function withPoint(past: Past, point: ShellPoint | undefined): Past {
  if (!point || point === past.point) return past;
  return { ...past, point, heard: new Map([...past.heard].filter(([index]) => index >= point.calls)) };
}
