// How the pods of a node fit into its tile: with their names while they are few, then as ever smaller signs.

export type DensityName = 'named' | 'some' | 'many' | 'crowd' | 'specks';
export interface Density {
  readonly name: DensityName;
  /** The side of a sign in px. */
  readonly glyph: number;
  /** So many pods are drawn; the rest is a number. */
  readonly shown: number;
  /** So many stand side by side; one alone has all the room for its name. */
  readonly columns: number;
}

interface Step {
  readonly name: DensityName;
  readonly glyph: number;
  readonly width: number;
  readonly height: number;
}
const CROWD: Step = { name: 'crowd', glyph: 6, width: 8, height: 8 };
const STEPS: readonly Step[] = [
  { name: 'named', glyph: 16, width: 172, height: 24 },
  { name: 'some', glyph: 16, width: 24, height: 24 },
  { name: 'many', glyph: 11, width: 13, height: 13 },
  CROWD,
  { name: 'specks', glyph: 4, width: 6, height: 6 },
];
/** Where not even specks fit, a crowd is drawn with the rest as a number: what `+12` takes, in its signs. */
const REST = 4;

/** The roomiest way to draw `count` pods in `width` × `height` px. Where tiles have no room for names, start at `from`. */
export function densityFor(count: number, width: number, height: number, from: DensityName = 'named'): Density {
  const steps = STEPS.slice(STEPS.findIndex((step) => step.name === from));
  const room = (step: Step): number => Math.max(0, Math.floor(width / step.width)) * Math.max(0, Math.floor(height / step.height));
  const fitting = steps.find((step) => room(step) >= count);
  const last = fitting ?? CROWD;
  return {
    name: last.name,
    glyph: last.glyph,
    shown: fitting ? count : Math.max(0, room(last) - REST),
    columns: Math.max(1, Math.min(count, Math.floor(width / last.width))),
  };
}

/** A pod with its sandbox, a container and a volume, seen from near. */
const INSIDE = { width: 244, height: 88 } as const;

/** Whether so many pods can show what is inside them in `width` × `height` px. */
export function insideFits(count: number, width: number, height: number): boolean {
  return Math.floor(width / INSIDE.width) * Math.floor(height / INSIDE.height) >= Math.max(1, count);
}
