// Gives each card of the map a tier, and a height within it.
import { type EdgeLabel, Graph, type GraphLabel, type NodeLabel, layout } from '@dagrejs/dagre';
import { type Box, type Point, clamp } from '../../diagram/curve.ts';
import { type MapCard, isEntrance, isStore } from './cards.ts';
import type { MapEdge } from './edge.ts';
import { HEADING_HEIGHT, type TierHeading, headingsOf } from './headings.ts';
import { type Occupant, withUnconnected } from './unconnected.ts';

type Size = Pick<Box, 'width' | 'height'>;

export interface Part {
  readonly cards: readonly MapCard[];
  readonly edges: readonly MapEdge[];
}

export const CARD_GAP = { usual: 14, low: 6, edges: 8 } as const;
/** The cards of an overview are lower than this. */
const LOW_CARD = 48;
/** A node without a size that comes before all cards, and keeps the entrances in the first tier. */
const ORIGIN = 'origin';
/** A node without a size that keeps a tier free between the front and the data stores, for the workloads that have no edges. */
const SPACER = 'spacer';
/** Counted from the origin: the outside has rank 1, and the front 2. */
const RANK_BEHIND_FRONT = 3;
const WEIGHTS = { entrance: 100, edge: 4, source: 1 } as const;
/** How far the cards of a map with many edges may move apart, and the share of the room's height that they may then take. */
const STRETCH = { max: 1.7, share: 0.8 } as const;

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
  return new Set(cards.filter((card) => card.type === 'workload' && !isStore(card) && reached.has(card.id)).map(({ id }) => id));
}

/** Lists the workloads with a Service that no known call joins to a front, in either direction. Their code is probably called from there. */
function innerServersOf(part: Part): readonly MapCard[] {
  const fronts = frontsOf(part);
  const reversed = part.edges.map(({ from, to }) => ({ from: to, to: from }));
  const joined = new Set([...reachedFrom(fronts, part.edges), ...reachedFrom(fronts, reversed)]);
  return part.cards.filter((card) => card.type === 'workload' && card.services.length > 0 && !joined.has(card.id));
}

type TierGraph = Graph<GraphLabel, NodeLabel, EdgeLabel>;

interface Spacing {
  readonly gap: number;
  /** The cards that are placed one tier later than their callers ask for. */
  readonly postponed: readonly string[];
  readonly hasSpacer: boolean;
}

function layOutGraph(part: Part, sizes: ReadonlyMap<string, Size>, { gap, postponed, hasSpacer }: Spacing): TierGraph {
  const { cards, edges } = part;
  const graph: TierGraph = new Graph();
  graph.setGraph({ rankdir: 'LR', nodesep: gap, edgesep: CARD_GAP.edges });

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

  // Every Ingress stands beside the visitor, however deep its Service is.
  const entrances = new Set(cards.filter(isEntrance).map(({ id }) => id));
  for (const { from, to } of edges) {
    const weight = entrances.has(to) ? WEIGHTS.entrance : WEIGHTS.edge;
    if (from !== to) graph.setEdge(from, to, { weight, minlen: postponed.includes(to) ? 2 : 1 });
  }

  if (hasSpacer) {
    graph.setNode(SPACER, { width: 0, height: 0 });
    for (const id of [...frontsOf(part)].slice(0, 1)) graph.setEdge(id, SPACER, { weight: WEIGHTS.edge });
    for (const { id } of cards.filter(isStore)) graph.setEdge(SPACER, id, { weight: WEIGHTS.source });
  }

  if (cards.length > 0) layout(graph);
  return graph;
}

interface Placement {
  readonly occupants: readonly Occupant[];
  /** By the id of an edge, the tiers that it passes between its two cards. */
  readonly passes: ReadonlyMap<string, readonly Occupant[]>;
  readonly headings: readonly TierHeading[];
}

/** Returns the factor by which the cards move apart, so that many edges have room between them. */
function stretchOf({ cards, edges }: Part, graph: TierGraph, room: Size): number {
  return edges.length > cards.length ? clamp((room.height * STRETCH.share) / (graph.graph().height ?? Infinity), 1, STRETCH.max) : 1;
}

/** Gives each card a tier and a height. dagre places the cards that edges join, and the others take the free places. */
export function placementOf(part: Part, sizes: ReadonlyMap<string, Size>, room: Size, postponed: readonly string[]): Placement {
  const { edges } = part;
  const heightOf = ({ id }: MapCard): number => sizes.get(id)?.height ?? 0;
  const gap = part.cards.some((card) => card.type === 'workload' && heightOf(card) < LOW_CARD) ? CARD_GAP.low : CARD_GAP.usual;

  const joined = new Set(edges.flatMap(({ from, to }) => [from, to]));
  const cards = part.cards.filter(({ id }) => joined.has(id));
  const unconnected = part.cards.filter(({ id }) => !joined.has(id));
  const fronts = frontsOf(part);
  const hasSpacer = fronts.size > 0 && cards.some(isStore) && !unconnected.every(isStore);
  const graph = layOutGraph({ cards, edges }, sizes, { gap, postponed, hasSpacer });
  const stretch = stretchOf(part, graph, room);

  // dagre gives the centres of the nodes.
  const ids = [...cards.map(({ id }) => id), ...(hasSpacer ? [SPACER] : [])];
  const xs = [...new Set(ids.map((id) => Math.round(graph.node(id).x ?? 0)))].sort((a, b) => a - b);
  const occupantAt = ({ x = 0, y = 0 }: Partial<Point>, height: number): Occupant => ({
    tier: xs.indexOf(Math.round(x)),
    top: Math.round(y * stretch - height / 2),
    height,
  });
  const placed = cards.map((card) => ({ ...occupantAt(graph.node(card.id), heightOf(card)), card }));
  const bendsOf = ({ from, to }: MapEdge): readonly Occupant[] =>
    (graph.edge(from, to)?.points?.slice(1, -1) ?? []).map((point) => occupantAt(point, 0)).filter(({ tier }) => tier >= 0);
  const passes = new Map(edges.map((edge) => [edge.id, bendsOf(edge)]));

  const frontTiers = placed.filter(({ card }) => fronts.has(card.id)).map(({ tier }) => tier);
  const firstTier = frontTiers.length > 0 ? Math.min(...frontTiers) + 1 : Number(cards.some(isEntrance));
  const connected = [...placed, ...[...passes.values()].flat()];
  const placing = { firstTier, maxHeight: room.height - HEADING_HEIGHT, gap, heightOf, mayMix: gap === CARD_GAP.low };
  const occupants = withUnconnected(connected, unconnected, placing);
  return { occupants, passes, headings: headingsOf(occupants, edges, fronts) };
}
