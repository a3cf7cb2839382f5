// How the nodes share their place on the stage. Tiles shrink and say less as nodes get more, so that all stay in view and
// nothing else has to shrink. Units are px of the scene.
import type { Box } from './curve.ts';

/** parts: kubelet, runtime, plugins and pods; cells: a name and pod cells; dots: one small square a node. */
export type TileLevel = 'parts' | 'cells' | 'dots';
export interface SceneNode {
  readonly name: string;
  readonly zone: string;
}
export interface Tile {
  readonly node: string;
  readonly zone: string;
  readonly box: Box;
}
export interface ZoneLabel {
  readonly zone: string;
  readonly nodes: number;
  readonly box: Box;
}

export interface Shape {
  readonly level: TileLevel;
  readonly columns: number;
  readonly width: number;
  readonly height: number;
  /** Between tiles. */
  readonly gap: number;
  /** Each zone has rows of its own, under its name. */
  readonly zoned: boolean;
}
export interface Grid {
  readonly shape: Shape;
  readonly tiles: readonly Tile[];
  readonly zones: readonly ZoneLabel[];
  readonly bottom: number;
}

/** What a design says of small clusters: up to so many nodes have such tiles. */
export interface FewNodes extends Pick<Shape, 'level' | 'columns' | 'height' | 'gap'> {
  readonly upTo: number;
}

const ZONE_LABEL_HEIGHT = 17;
/** The least is a number and one row of pods. */
const CELL = { widest: 84, narrowest: 44, highest: 50, lowest: 35, gap: 3 } as const;
const DOT = { largest: 32, smallest: 4 } as const;

/** The roomiest grid that fits into `place`, in a stable order: by zone where zones are drawn, then by name as people count. */
export function gridFor(nodes: readonly SceneNode[], place: Box, few: readonly FewNodes[]): Grid {
  const sorted = nodes.toSorted((a, b) => collator.compare(a.name, b.name));
  const zones = groupByZone(sorted);
  const sizes = zones.map((group) => group.length);
  const designed = few.find(({ upTo }) => nodes.length <= upTo);
  const shape = designed
    ? { ...designed, width: widthOf(place, designed.columns, designed.gap), zoned: false }
    : (cellsFor(sizes, place) ??
      dotsFor(sizes, place, true) ??
      dotsFor([nodes.length], place, false) ??
      dotsOf(DOT.smallest, place, false));
  return placeTiles(shape.zoned ? zones : [sorted], shape, place);
}

/** node-2 before node-10. */
const collator = new Intl.Collator('en', { numeric: true });

function groupByZone(nodes: readonly SceneNode[]): readonly (readonly SceneNode[])[] {
  const zones = [...new Set(nodes.map(({ zone }) => zone))].sort(collator.compare);
  return zones.map((name) => nodes.filter(({ zone }) => zone === name));
}

const widthOf = (place: Box, columns: number, gap: number): number => Math.floor((place.width + gap) / columns - gap);

/** How high tiles may be so that groups of these sizes fit. */
function heightFor(sizes: readonly number[], place: Box, { columns, gap, zoned }: Pick<Shape, 'columns' | 'gap' | 'zoned'>): number {
  const rows = sizes.reduce((sum, size) => sum + Math.ceil(size / columns), 0);
  return Math.floor((place.height + gap - (zoned ? sizes.length * ZONE_LABEL_HEIGHT : 0)) / rows - gap);
}

function cellsFor(sizes: readonly number[], place: Box): Shape | undefined {
  const { gap } = CELL;
  for (let columns = Math.ceil(place.width / CELL.widest); widthOf(place, columns, gap) >= CELL.narrowest; columns++) {
    const height = Math.min(CELL.highest, heightFor(sizes, place, { columns, gap, zoned: true }));
    if (height >= CELL.lowest) return { level: 'cells', columns, width: widthOf(place, columns, gap), height, gap, zoned: true };
  }
  return undefined;
}

function dotsFor(sizes: readonly number[], place: Box, zoned: boolean): Shape | undefined {
  for (let side: number = DOT.largest; side >= DOT.smallest; side--) {
    const shape = dotsOf(side, place, zoned);
    if (heightFor(sizes, place, shape) >= side) return shape;
  }
  return undefined;
}

function dotsOf(side: number, place: Box, zoned: boolean): Shape {
  const gap = Math.min(3, Math.ceil(side / 5));
  return { level: 'dots', columns: Math.floor((place.width + gap) / (side + gap)), width: side, height: side, gap, zoned };
}

function placeTiles(groups: readonly (readonly SceneNode[])[], shape: Shape, place: Box): Grid {
  const { columns, width, height, gap } = shape;
  const tiles: Tile[] = [];
  const zones: ZoneLabel[] = [];
  let top = place.y;
  for (const group of groups) {
    if (shape.zoned) {
      zones.push({ zone: group[0]?.zone ?? '', nodes: group.length, box: { ...place, y: top, height: ZONE_LABEL_HEIGHT } });
      top += ZONE_LABEL_HEIGHT;
    }
    group.forEach(({ name, zone }, i) => {
      const box = { x: place.x + (i % columns) * (width + gap), y: top + Math.floor(i / columns) * (height + gap), width, height };
      tiles.push({ node: name, zone, box });
    });
    top += Math.ceil(group.length / columns) * (height + gap);
  }
  return { shape, tiles, zones, bottom: top - gap };
}

/** Wide enough for `node-30`. */
const NAME_FROM = 62;

/** What a tile so many px wide is called: its number alone says more than `node-…`. */
export function nameOnTile(node: string, width: number): string {
  return width < NAME_FROM ? node.replace(/^node-(?=\d+$)/, '') : node;
}
