// Places cards in tiers from left to right, or in one column on a narrow screen.
import { type EdgeLabel, Graph, type GraphLabel, type NodeLabel, layout } from '@dagrejs/dagre';
import { type Box, type Point, centreOf, clamp } from '../../diagram/curve.ts';
import { type MapCard, isEntrance } from './cards.ts';
import type { MapEdge } from './edge.ts';
import { type Occupant, withUnconnected } from './unconnected.ts';

export type Size = Pick<Box, 'width' | 'height'>;

/** The horizontal extent of a tier. An edge keeps its height within a tier, and bends only between two of them. */
export interface Span {
  readonly left: number;
  readonly right: number;
}

export type EdgeRoute =
  /** `passes` are the tiers between those of its two cards, each with the height at which it is free. */
  | { readonly type: 'across'; readonly first: Span; readonly passes: readonly (Span & { readonly y: number })[]; readonly last: Span }
  /** The edge leaves and arrives on the right, and runs up or down at `x`. */
  | { readonly type: 'beside'; readonly x: number };

/** Cards and routes, relative to the block's top left corner. */
export interface Block extends Size {
  readonly boxes: ReadonlyMap<string, Box>;
  readonly routes: ReadonlyMap<string, EdgeRoute>;
}

export interface Part {
  readonly cards: readonly MapCard[];
  readonly edges: readonly MapEdge[];
}

const GAP = { tiers: 40, cards: 14, lowCards: 6, edges: 8, mark: 48 } as const;
/** Cards of one line are lower than this. */
const LOW_CARD = 48;
/** How much the gap between two tiers may grow, and the share of the spare width that the gaps may take. */
const SPREAD = { max: 48, share: 0.5 } as const;
const LANE = { first: 26, pitch: 12, maxWidth: 120 } as const;
/** How much the gap between two tiers may shrink, if the map then fits. */
const SQUEEZE = 14;
/** A node without a size that comes before all cards, and keeps the entrances in the first tier. */
const ORIGIN = 'origin';
/** Counted from the origin: the outside has rank 1, and the front 2. */
const RANK_BEHIND_FRONT = 3;
const WEIGHTS = { entrance: 100, edge: 4, source: 1 } as const;

/** Returns the zoom at which a block fills its room in one direction. */
export const scaleToFit = ({ width, height }: Size, room: Size): number => Math.min(room.width / width, room.height / height);

/** Returns the cards that can be reached from some others along these edges, including themselves. */
function reachedFrom(starts: Iterable<string>, edges: readonly Pick<MapEdge, 'from' | 'to'>[]): ReadonlySet<string> {
  const reached = new Set(starts);
  for (const id of reached) for (const { from, to } of edges) if (from === id) reached.add(to);
  return reached;
}

/** Lists the workloads at which visitors arrive: those that an entrance leads to, also through a Service with a card of its own. */
function frontsOf({ cards, edges }: Part): ReadonlySet<string> {
  const entrances = cards.filter(isEntrance).map(({ id }) => id);
  const routes = edges.filter(({ type }) => type === 'routes');
  const reached = reachedFrom(entrances, routes);
  return new Set(cards.filter(({ id, type }) => type === 'workload' && reached.has(id)).map(({ id }) => id));
}

/** Lists the workloads with a Service that no known call joins to a front, in either direction. Their code is probably called from there. */
function innerServersOf(part: Part): readonly MapCard[] {
  const fronts = frontsOf(part);
  const reversed = part.edges.map(({ from, to }) => ({ from: to, to: from }));
  const joined = new Set([...reachedFrom(fronts, part.edges), ...reachedFrom(fronts, reversed)]);
  return part.cards.filter((card) => card.type === 'workload' && card.services.length > 0 && !joined.has(card.id));
}

type TierGraph = Graph<GraphLabel, NodeLabel, EdgeLabel>;

/** The cards in `postponed` are placed one tier later than their callers ask for. */
function layOutGraph(part: Part, sizes: ReadonlyMap<string, Size>, gap: number, postponed: readonly string[]): TierGraph {
  const { cards, edges } = part;
  const graph: TierGraph = new Graph();
  graph.setGraph({ rankdir: 'LR', ranksep: GAP.tiers, nodesep: gap, edgesep: GAP.edges });

  // dagre breaks a cycle at the edge that leads back to a node it has seen, so the entrances are added first.
  const called = new Set(edges.map(({ to }) => to));
  const sources = cards.filter(({ id }) => !called.has(id));
  const hasEntrance = sources.some(isEntrance);
  if (hasEntrance) graph.setNode(ORIGIN, { width: 0, height: 0 });
  for (const { id } of [...sources, ...cards]) graph.setNode(id, { width: 0, height: 0, ...sizes.get(id) });

  if (hasEntrance) {
    for (const card of sources) graph.setEdge(ORIGIN, card.id, { weight: isEntrance(card) ? WEIGHTS.entrance : WEIGHTS.source });
    for (const { id } of innerServersOf(part)) graph.setEdge(ORIGIN, id, { weight: WEIGHTS.source, minlen: RANK_BEHIND_FRONT });
  }
  for (const { from, to } of edges)
    if (from !== to) graph.setEdge(from, to, { weight: WEIGHTS.edge, minlen: postponed.includes(to) ? 2 : 1 });

  if (cards.length > 0) layout(graph);
  return graph;
}

interface Placement {
  readonly occupants: readonly Occupant[];
  /** By the id of an edge, the tiers that it passes between its two cards. */
  readonly passes: ReadonlyMap<string, readonly Occupant[]>;
}

/** Gives each card a tier and a height. dagre places the cards that edges join, and the others take the free places. */
function placementOf(part: Part, sizes: ReadonlyMap<string, Size>, room: Size, postponed: readonly string[]): Placement {
  const { edges } = part;
  const heightOf = ({ id }: MapCard): number => sizes.get(id)?.height ?? 0;
  const gap = part.cards.some((card) => card.type === 'workload' && heightOf(card) < LOW_CARD) ? GAP.lowCards : GAP.cards;

  const joined = new Set(edges.flatMap(({ from, to }) => [from, to]));
  const cards = part.cards.filter(({ id }) => joined.has(id));
  const graph = layOutGraph({ cards, edges }, sizes, gap, postponed);

  // dagre gives the centres of the nodes.
  const xs = [...new Set(cards.map(({ id }) => Math.round(graph.node(id).x ?? 0)))].sort((a, b) => a - b);
  const occupantAt = ({ x = 0, y = 0 }: Partial<Point>, height: number): Occupant => ({
    tier: xs.indexOf(Math.round(x)),
    top: Math.round(y - height / 2),
    height,
  });
  const placed = cards.map((card) => ({ ...occupantAt(graph.node(card.id), heightOf(card)), card }));
  const bendsOf = ({ from, to }: MapEdge): readonly Occupant[] =>
    (graph.edge(from, to)?.points?.slice(1, -1) ?? []).map((point) => occupantAt(point, 0)).filter(({ tier }) => tier >= 0);
  const passes = new Map(edges.map((edge) => [edge.id, bendsOf(edge)]));

  const fronts = frontsOf(part);
  const frontTiers = placed.filter(({ card }) => fronts.has(card.id)).map(({ tier }) => tier);
  const firstTier = frontTiers.length > 0 ? Math.min(...frontTiers) + 1 : Number(cards.some(isEntrance));
  const unconnected = part.cards.filter(({ id }) => !joined.has(id));
  const connected = [...placed, ...[...passes.values()].flat()];
  return { occupants: withUnconnected(connected, unconnected, { firstTier, maxHeight: room.height, gap, heightOf }), passes };
}

interface Tier {
  readonly width: number;
  /** An edge that ends in this tier has words on it, which need a wide gap. */
  readonly hasMark: boolean;
}

/** Returns the span of each tier. They move apart if there is room, and closer if a little is missing. */
function spansOf(tiers: readonly Tier[], height: number, room: Size): readonly Span[] {
  // A map that is too tall is seen whole only zoomed out, and then has more width too.
  const available = room.width * Math.max(1, height / room.height);
  const gaps = Math.max(1, tiers.length - 1);
  const forMark = ({ hasMark }: Tier, index: number): number => (hasMark && index > 0 ? GAP.mark : 0);
  const natural = tiers.reduce((sum, tier, index) => sum + tier.width + forMark(tier, index), gaps * GAP.tiers);
  const spare = available - natural;
  const missing = Math.ceil((natural - room.width) / gaps);
  const isSqueezed = missing > 0 && missing <= SQUEEZE;
  const gap = GAP.tiers + (isSqueezed ? -missing : Math.floor(clamp((spare * SPREAD.share) / gaps, 0, SPREAD.max)));

  let right = -gap;
  return tiers.map((tier, index) => {
    const left = right + gap + forMark(tier, index);
    right = left + tier.width;
    return { left, right };
  });
}

export function tiersOf(part: Part, sizes: ReadonlyMap<string, Size>, room: Size, postponed: readonly string[] = []): Block {
  const { occupants, passes } = placementOf(part, sizes, room, postponed);
  const top = Math.min(...occupants.map((each) => each.top));
  const blockHeight = Math.max(...occupants.map((each) => each.top + each.height)) - top;

  const cards = occupants.flatMap(({ card, ...place }) => (card ? { ...place, id: card.id, width: sizes.get(card.id)?.width ?? 0 } : []));
  const marked = new Set(part.edges.filter(({ mark }) => mark).map(({ to }) => to));
  const tiers = Array.from({ length: Math.max(...cards.map(({ tier }) => tier)) + 1 }, (_, index): Tier => {
    const own = cards.filter(({ tier }) => tier === index);
    return { width: Math.max(0, ...own.map(({ width }) => width)), hasMark: own.some(({ id }) => marked.has(id)) };
  });
  const spans = spansOf(tiers, blockHeight, room);
  const spanOf = new Map(cards.map(({ id, tier }) => [id, spans[tier]]));

  const boxes = new Map<string, Box>();
  for (const { id, top: y, width, height } of cards) boxes.set(id, { x: spanOf.get(id)?.left ?? 0, y: y - top, width, height });

  const routes = new Map<string, EdgeRoute>();
  for (const { id, from, to } of part.edges) {
    const [first, last] = [spanOf.get(from), spanOf.get(to)];
    if (!first || !last) continue;

    const passed = (passes.get(id) ?? []).map((pass) => ({ ...(spans[pass.tier] ?? first), y: pass.top - top }));
    routes.set(id, from === to ? { type: 'beside', x: first.right + LANE.first } : { type: 'across', first, passes: passed, last });
  }

  const loops = [...routes.values()].flatMap((route) => (route.type === 'beside' ? route.x : []));
  return { boxes, routes, width: Math.max(...spans.map(({ right }) => right), ...loops), height: blockHeight };
}

/** Like `tiersOf`, but moves every second card of the fullest tier to the next one, if the block is too tall and then fits better. */
export function staggeredTiersOf(part: Part, sizes: ReadonlyMap<string, Size>, room: Size): Block {
  const plain = tiersOf(part, sizes, room);
  if (plain.height <= room.height) return plain;

  const placed = [...plain.boxes].sort(([, a], [, b]) => a.y - b.y);
  const tiers = [...new Set(placed.map(([, { x }]) => x))].map((x) => placed.filter(([, box]) => box.x === x).map(([id]) => id));
  const [fullest = []] = tiers.sort((a, b) => b.length - a.length);
  const postponed = fullest.filter((_, index) => index % 2 === 1);

  const staggered = tiersOf(part, sizes, room, postponed);
  return scaleToFit(staggered, room) > scaleToFit(plain, room) ? staggered : plain;
}

/** Gives each card that edges lead to the innermost lane that is free between it and their starts. */
function lanesOf(edges: readonly MapEdge[], order: readonly string[]): ReadonlyMap<string, number> {
  const stretches = [...new Set(edges.map(({ to }) => to))].map((id) => {
    const places = [id, ...edges.filter(({ to }) => to === id).map(({ from }) => from)].map((each) => order.indexOf(each));
    return { id, first: Math.min(...places), last: Math.max(...places), lane: -1 };
  });

  for (const stretch of stretches.sort((a, b) => a.last - a.first - (b.last - b.first))) {
    const taken = new Set(stretches.filter(({ first, last }) => first < stretch.last && stretch.first < last).map(({ lane }) => lane));
    stretch.lane = 0;
    while (taken.has(stretch.lane)) stretch.lane++;
  }
  return new Map(stretches.map(({ id, lane }) => [id, lane]));
}

/** Stacks the cards tier by tier, with the edges in lanes on their right. */
export function columnOf(part: Part, sizes: ReadonlyMap<string, Size>, room: Size): Block {
  const ordered = [...tiersOf(part, sizes, room).boxes].sort(([, a], [, b]) => a.x - b.x || centreOf(a).y - centreOf(b).y);
  const cardsWidth = Math.max(...ordered.map(([, { width }]) => width));

  const boxes = new Map<string, Box>();
  let y = 0;
  for (const [id, box] of ordered) {
    boxes.set(id, { ...box, x: 0, y });
    y += box.height + GAP.cards;
  }

  const lanes = lanesOf(part.edges, [...boxes.keys()]);
  const lastLane = Math.max(0, ...lanes.values());
  const pitch = Math.min(LANE.pitch, (LANE.maxWidth - LANE.first) / Math.max(1, lastLane));
  const laneX = (lane: number): number => cardsWidth + LANE.first + lane * pitch;
  const routes = new Map(part.edges.map(({ id, to }): [string, EdgeRoute] => [id, { type: 'beside', x: laneX(lanes.get(to) ?? 0) }]));
  return { boxes, routes, width: laneX(lastLane), height: y - GAP.cards };
}
