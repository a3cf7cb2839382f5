// Lays out the node tiles. With more nodes, tiles get smaller and show less detail, so that all stay in view and nothing else has to
// shrink. Units are scene px.
import type { Box } from '../diagram/curve.ts';
import { hasRoomForParts } from './tile.ts';

/** `parts`: the kubelet, runtime, plugins and pods. `cells`: a name and pod cells. `dots`: one small square per node. */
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

interface Shape {
  readonly level: TileLevel;
  readonly columns: number;
  readonly width: number;
  readonly height: number;
  /** The gap between tiles. */
  readonly gap: number;
  /** Each zone has rows of its own, under its name. */
  readonly zoned: boolean;
}
interface Grid {
  readonly shape: Shape;
  readonly tiles: readonly Tile[];
  readonly zones: readonly ZoneLabel[];
}

/** Between large tiles a zone's name also clears the ring that marks a tile as a choice. */
const zoneLabelHeight = (gap: number): number => Math.max(18, 15 + gap);
/** The smallest cell holds a number and one row of pods. More than `most` nodes are drawn on a canvas. */
const CELL = { widest: 84, narrowest: 34, highest: 64, lowest: 34, gap: 3, most: 60 } as const;
const DOT = { largest: 32, smallest: 3 } as const;
/** Up to this many nodes are drawn as large as possible. */
const FEW = 12;
const TILE_HIGHEST = 220;

/** Returns the roomiest grid that fits into `place`, ordered by zone where zones are drawn, then by name. */
export function gridFor(nodes: readonly SceneNode[], place: Box): Grid {
  // The first screen runs this before the polyfills have loaded, so it cannot use `toSorted`.
  const sorted = [...nodes].sort((a, b) => collator.compare(a.name, b.name));
  const zones = groupByZone(sorted);
  const sizes = zones.map((group) => group.length);
  const count = nodes.length;
  const shape =
    (count <= FEW ? withZones(fewFor(count, place), zones, sorted, place) : undefined) ??
    (count <= CELL.most ? (cellsFor(sizes, place, true) ?? cellsFor([count], place, false)) : undefined) ??
    dotsFor(sizes, place, true) ??
    dotsFor([count], place, false) ??
    dotsOf(DOT.smallest, place, false);
  return placeTiles(shape.zoned ? zones : [sorted], shape, place);
}

function fewFor(count: number, place: Box): Shape | undefined {
  const gap = place.height < 300 ? 4 : 8;
  const shapes = [1, 2, 3].map((columns): Shape => {
    const width = widthOf(place, columns, gap);
    const height = Math.min(TILE_HIGHEST, heightFor([Math.max(1, count)], place, { columns, gap, zoned: false }));
    return { level: hasRoomForParts(width, height) ? 'parts' : 'cells', columns, width, height, gap, zoned: false };
  });
  return shapes.find(({ level }) => level === 'parts') ?? shapes.find(({ height }) => height >= 56);
}

/** Puts a few nodes under the names of their zones, if the zones are runs of neighbouring nodes, and the tiles keep their components. */
function withZones(
  shape: Shape | undefined,
  zones: readonly (readonly SceneNode[])[],
  nodes: readonly SceneNode[],
  place: Box,
): Shape | undefined {
  const doZonesGroupNodes = zones.length > 1 && zones.length < nodes.length && zones.flat().every((node, i) => node === nodes[i]);
  if (!shape || !doZonesGroupNodes) return shape;

  const sizes = zones.map((group) => group.length);
  const height = Math.min(TILE_HIGHEST, heightFor(sizes, place, { ...shape, zoned: true }));
  return hasRoomForParts(shape.width, height) ? { ...shape, height, zoned: true } : shape;
}

/** Sorts numerically, so that node-2 comes before node-10. */
const collator = new Intl.Collator('en', { numeric: true });

function groupByZone(nodes: readonly SceneNode[]): readonly (readonly SceneNode[])[] {
  const zones = [...new Set(nodes.map(({ zone }) => zone))].sort(collator.compare);
  return zones.map((name) => nodes.filter(({ zone }) => zone === name));
}

const widthOf = (place: Box, columns: number, gap: number): number => Math.floor((place.width + gap) / columns - gap);

/** Returns the largest tile height at which groups of these sizes fit. */
function heightFor(sizes: readonly number[], place: Box, { columns, gap, zoned }: Pick<Shape, 'columns' | 'gap' | 'zoned'>): number {
  const rows = sizes.reduce((sum, size) => sum + Math.ceil(size / columns), 0);
  return Math.floor((place.height + gap - (zoned ? sizes.length * zoneLabelHeight(gap) : 0)) / rows - gap);
}

function cellsFor(sizes: readonly number[], place: Box, zoned: boolean): Shape | undefined {
  const { gap } = CELL;
  for (let columns = Math.ceil(place.width / CELL.widest); widthOf(place, columns, gap) >= CELL.narrowest; columns++) {
    const height = Math.min(CELL.highest, heightFor(sizes, place, { columns, gap, zoned }));
    if (height >= CELL.lowest) return { level: 'cells', columns, width: widthOf(place, columns, gap), height, gap, zoned };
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
      zones.push({ zone: group[0]?.zone ?? '', nodes: group.length, box: { ...place, y: top, height: zoneLabelHeight(gap) } });
      top += zoneLabelHeight(gap);
    }
    group.forEach(({ name, zone }, i) => {
      const box = { x: place.x + (i % columns) * (width + gap), y: top + Math.floor(i / columns) * (height + gap), width, height };
      tiles.push({ node: name, zone, box });
    });
    top += Math.ceil(group.length / columns) * (height + gap);
  }
  return { shape, tiles, zones };
}

/** The minimum tile width that fits `node-30`. */
const NAME_FROM = 70;

/** Shortens `node-28` to `28` on a tile that is too narrow for it. */
export function nameOnTile(node: string, width: number): string {
  return width < NAME_FROM ? node.replace(/^node-(?=\d+$)/, '') : node;
}
