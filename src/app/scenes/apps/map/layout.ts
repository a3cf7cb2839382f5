// Lays out the map from the measured sizes of its cards: in each namespace the application in tiers, and other objects beside it.
import { type Box, type Curve, type Piece, type Point, pointAt, sideways, through } from '../../diagram/curve.ts';
import { type MapCard, isEntrance } from './cards.ts';
import type { MapEdge } from './edge.ts';
import type { AppMap } from './map.ts';
import type { Part } from './placement.ts';
import { type Block, type EdgeRoute, type Size, type Span, columnOf, staggeredTiersOf, tiersOf } from './tiers.ts';

export interface Frame extends Box {
  /** Namespaces that call each other share a frame. */
  readonly namespaces: readonly string[];
}

export interface MapLayout extends Block {
  /** Empty if everything is in the namespace `default`. */
  readonly frames: readonly Frame[];
}

const PART_GAP = 16;
const FRAME = { side: 10, top: 32, bottom: 10, gap: 8, minWidth: 220 } as const;
const COLUMN_BELOW = 500;

export const isColumn = (room: Size): boolean => room.width < COLUMN_BELOW;

/** Splits items into the sets that the pairs connect. The sets and their items keep their order. */
function connectedSets(items: readonly string[], pairs: readonly (readonly [string, string])[]): readonly (readonly string[])[] {
  const setOf = new Map(items.map((item) => [item, [item]]));
  for (const [a, b] of pairs) {
    const joined = [...new Set([...(setOf.get(a) ?? []), ...(setOf.get(b) ?? [])])];
    for (const item of joined) setOf.set(item, joined);
  }
  return [...new Set(setOf.values())].map((set) => items.filter((item) => set.includes(item)));
}

/** Returns the connected parts, the largest first. */
function partsOf({ cards, edges }: AppMap): readonly Part[] {
  const ids = cards.map(({ id }) => id);
  const pairs = edges.map(({ from, to }) => [from, to] as const);
  return connectedSets(ids, pairs)
    .map((set) => ({ cards: cards.filter(({ id }) => set.includes(id)), edges: edges.filter(({ from }) => set.includes(from)) }))
    .sort((a, b) => b.cards.length - a.cards.length);
}

const isService = (card: MapCard): boolean =>
  card.type === 'workload' ? card.services.length > 0 : card.type === 'object' && card.object.role === 'service';

/** Joins the parts that have a workload or a way in, so that they share their tiers. Workloads form no tiers if none has a Service. */
function withOneApplication(parts: readonly Part[]): readonly Part[] {
  const joined = parts.filter(({ cards }) => cards.some((card) => card.type === 'workload' || isEntrance(card)));
  const cards = joined.flatMap((part) => part.cards);
  if (!cards.some(isService)) return parts;
  return [{ cards, edges: joined.flatMap(({ edges }) => edges) }, ...parts.filter((part) => !joined.includes(part))];
}

function movedRoute(route: EdgeRoute, by: Point): EdgeRoute {
  if (route.type === 'beside') return { ...route, x: route.x + by.x };
  const moved = ({ left, right }: Span): Span => ({ left: left + by.x, right: right + by.x });
  const passes = route.passes.map((pass) => ({ ...moved(pass), y: pass.y + by.y }));
  return { ...route, first: moved(route.first), passes, last: moved(route.last) };
}

function movedBy(layout: MapLayout, by: Point): MapLayout {
  const moved = <T extends Box>(box: T): T => ({ ...box, x: box.x + by.x, y: box.y + by.y });
  return {
    ...layout,
    boxes: new Map([...layout.boxes].map(([id, box]) => [id, moved(box)])),
    routes: new Map([...layout.routes].map(([id, route]) => [id, movedRoute(route, by)])),
    frames: layout.frames.map(moved),
    headings: layout.headings.map(moved),
  };
}

/** Puts each block at the highest place, and there the leftmost, that is free within a width. */
function packed(blocks: readonly MapLayout[], roomWidth: number, gap: number): MapLayout {
  const maxWidth = Math.max(roomWidth, ...blocks.map(({ width }) => width));
  const taken: Box[] = [];

  const placed = blocks.map((block) => {
    const { width, height } = block;
    const places = [0, ...taken.map((box) => box.x + box.width + gap)]
      .filter((x) => x + width <= maxWidth)
      .map((x) => {
        const above = taken.filter((box) => box.x < x + width + gap && x < box.x + box.width + gap);
        return { x, y: Math.max(0, ...above.map((box) => box.y + box.height + gap)) };
      });
    const [place = { x: 0, y: 0 }] = places.sort((a, b) => a.y - b.y || a.x - b.x);
    taken.push({ ...place, width, height });
    return movedBy(block, place);
  });

  return {
    width: Math.max(0, ...taken.map(({ x, width }) => x + width)),
    height: Math.max(0, ...taken.map(({ y, height }) => y + height)),
    boxes: new Map(placed.flatMap(({ boxes }) => [...boxes])),
    routes: new Map(placed.flatMap(({ routes }) => [...routes])),
    frames: placed.flatMap(({ frames }) => frames),
    headings: placed.flatMap(({ headings }) => headings),
  };
}

/** Returns where a frame begins so that the visitor stays outside it, or 0 if another card shares the visitor's tier. */
function frameLeftOf({ boxes }: MapLayout, { cards }: AppMap): number {
  const boxesOf = (isOutside: boolean): readonly Box[] =>
    cards.filter(({ type }) => (type === 'outside') === isOutside).flatMap(({ id }) => boxes.get(id) ?? []);
  const outsideRight = Math.max(...boxesOf(true).map(({ x, width }) => x + width));
  const insideLeft = Math.min(...boxesOf(false).map(({ x }) => x));
  return Number.isFinite(insideLeft - outsideRight) && insideLeft > outsideRight ? insideLeft : 0;
}

function framed(content: MapLayout, namespaces: readonly string[], map: AppMap): MapLayout {
  const left = frameLeftOf(content, map);
  const width = Math.max(left + FRAME.minWidth, content.width + 2 * FRAME.side);
  const height = content.height + FRAME.top + FRAME.bottom;
  return {
    ...movedBy(content, { x: FRAME.side, y: FRAME.top }),
    width,
    height,
    frames: [{ x: left, y: 0, width: width - left, height, namespaces }],
  };
}

function blockOf(part: Part, sizes: ReadonlyMap<string, Size>, room: Size, mayStagger: boolean): MapLayout {
  const [{ id } = { id: '' }] = part.cards;
  const inTiers = mayStagger ? staggeredTiersOf : tiersOf;
  if (part.edges.length > 0 || part.cards.length > 1) return { ...(isColumn(room) ? columnOf : inTiers)(part, sizes, room), frames: [] };

  const size = sizes.get(id) ?? { width: 0, height: 0 };
  return { ...size, boxes: new Map([[id, { x: 0, y: 0, ...size }]]), routes: new Map(), headings: [], frames: [] };
}

/** With `mayStagger`, a tier that is too tall may be spread over two. */
export function layOutMap(map: AppMap, sizes: ReadonlyMap<string, Size>, room: Size, mayStagger = false): MapLayout {
  const isFramed = [...map.namespaces, ...map.cards.map(({ namespace }) => namespace)].some((name) => name !== 'default');
  const inner = { width: room.width - 2 * FRAME.side, height: room.height - FRAME.top - FRAME.bottom };
  const blockRoom = isFramed && !isColumn(inner) ? inner : room;
  const parts = partsOf(map);

  // A part lies in the frame of its namespaces, also if it has cluster-scoped objects. Those without a namespace come last.
  const named = parts.map(({ cards }) => [...new Set(cards.map(({ namespace }) => namespace))].filter(Boolean));
  const names = [...new Set([...named.flat(), ...map.namespaces]), ...(named.some(({ length }) => length === 0) ? [''] : [])];
  const pairs = named.flatMap(([first = '', ...rest]) => rest.map((other) => [first, other] as const));
  const blocksIn = (namespaces: readonly string[]): readonly MapLayout[] => {
    const own = parts.filter((_, index) => namespaces.includes(named[index]?.[0] ?? ''));
    return withOneApplication(own).map((part) => blockOf(part, sizes, blockRoom, mayStagger));
  };

  if (!isFramed) return packed(blocksIn(names), room.width, PART_GAP);

  // The application comes before a namespace that has only other objects.
  const used = new Set(map.cards.filter(({ type }) => type === 'workload').map(({ namespace }) => namespace));
  const ordered = names.toSorted((a, b) => Number(used.has(b)) - Number(used.has(a)));
  const frames = connectedSets(ordered, pairs).map((set) => framed(packed(blocksIn(set), inner.width, PART_GAP), set, map));
  return packed(frames, room.width, FRAME.gap);
}

/** Describes everything but the sizes that a layout depends on. Pods are not part of it. */
export function structureOf({ cards, edges, namespaces }: AppMap): string {
  const ends = ({ id, from, to, outlet, mark }: MapEdge): unknown => [id, from, to, mark?.code, outlet?.finding && !outlet.isTargetAtFault];
  return JSON.stringify([cards.map(({ id }) => id), edges.map(ends), namespaces]);
}

/** Whether every card still fits into its box. */
export function holdsCards({ boxes }: MapLayout, sizes: ReadonlyMap<string, Size>): boolean {
  return [...sizes].every(([id, { width, height }]) => {
    const box = boxes.get(id);
    return box !== undefined && width <= box.width && height <= box.height;
  });
}

/** Whether an edge leads back to an earlier tier, as one of a cycle does. */
export const isBackward = (route: EdgeRoute): boolean => route.type === 'across' && route.last.left < route.first.left;

/** The length of the straight end of an edge, which its arrowhead needs. */
const ARROW_ROOM = 9;

/** Returns the middle of an edge's last bend, which lies in the gap before its card. */
export function lastBendOf({ pieces }: Curve): Point {
  return pointAt({ pieces: [pieces.at(-2) ?? pieces[0]] }, 0.5);
}

export function curveOf(route: EdgeRoute, start: Point, end: Point): Curve {
  if (route.type === 'beside') return through(start, { x: route.x, y: start.y }, { x: route.x, y: end.y }, end);

  const [near, far, sign] = isBackward(route) ? (['right', 'left', -1] as const) : (['left', 'right', 1] as const);
  const points = [
    { x: route.first[far], y: start.y },
    ...route.passes.flatMap((pass) => [near, far].map((side) => ({ x: pass[side], y: pass.y }))),
    { x: route.last[near] - sign * ARROW_ROOM, y: end.y },
    end,
  ];
  const pieces = points.slice(1).map((point, index): Piece => sideways(points[index] ?? start, point));
  return { pieces: [sideways(start, points[0] ?? end), ...pieces] };
}
