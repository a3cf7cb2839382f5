// Places cards in tiers from left to right, or in one column on a narrow screen.
import { type Box, centreOf, clamp } from '../../diagram/curve.ts';
import type { MapEdge } from './edge.ts';
import type { TierName } from './headings.ts';
import { CARD_GAP, type Part, placementOf } from './placement.ts';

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

export interface Heading extends Box {
  readonly name: TierName;
}

/** Cards and routes, relative to the block's top left corner. */
export interface Block extends Size {
  readonly boxes: ReadonlyMap<string, Box>;
  readonly routes: ReadonlyMap<string, EdgeRoute>;
  readonly headings: readonly Heading[];
}

const GAP = { tiers: 40, mark: 48 } as const;
/** How much the gap between two tiers may grow, and the share of the spare width that the gaps may take. */
const SPREAD = { max: 48, share: 0.5 } as const;
/** The width that each edge wants in the gap before its tier. */
const WIDTH_PER_EDGE = 14;
const LANE = { first: 26, pitch: 12, maxWidth: 120 } as const;
/** How much the gap between two tiers may shrink, if the map then fits. */
const SQUEEZE = 14;

/** Returns the zoom at which a block fills its room in one direction. */
export const scaleToFit = ({ width, height }: Size, room: Size): number => Math.min(room.width / width, room.height / height);

interface Tier {
  readonly width: number;
  /** An edge that ends in this tier has words on it, which need a wide gap. */
  readonly hasMark: boolean;
  /** The number of edges that end in it. */
  readonly arrivals: number;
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

  // The width that is still spare goes to the gaps that many edges cross.
  const wanted = tiers.map(({ arrivals }, index) => (index > 0 ? Math.max(0, arrivals * WIDTH_PER_EDGE - gap) : 0));
  const stillSpare = room.width - natural - gaps * (gap - GAP.tiers);
  const granted = clamp(stillSpare / wanted.reduce((sum, width) => sum + width, 1), 0, 1);

  let right = -gap;
  return tiers.map((tier, index) => {
    const left = right + gap + forMark(tier, index) + Math.floor((wanted[index] ?? 0) * granted);
    right = left + tier.width;
    return { left, right };
  });
}

export function tiersOf(part: Part, sizes: ReadonlyMap<string, Size>, room: Size, postponed: readonly string[] = []): Block {
  const { occupants, passes, headings: named } = placementOf(part, sizes, room, postponed);
  const top = Math.min(...[...occupants, ...named].map((each) => each.top));
  const blockHeight = Math.max(...occupants.map((each) => each.top + each.height)) - top;

  const cards = occupants.flatMap(({ card, ...place }) => (card ? { ...place, id: card.id, width: sizes.get(card.id)?.width ?? 0 } : []));
  const marked = new Set(part.edges.filter(({ mark }) => mark).map(({ to }) => to));
  const tiers = Array.from({ length: Math.max(...cards.map(({ tier }) => tier)) + 1 }, (_, index): Tier => {
    const own = cards.filter(({ tier }) => tier === index);
    const arrivals = part.edges.filter(({ to }) => own.some(({ id }) => id === to)).length;
    return { width: Math.max(0, ...own.map(({ width }) => width)), hasMark: own.some(({ id }) => marked.has(id)), arrivals };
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

  const headings = named.map(({ name, tier, top: y, height }): Heading => {
    const { left = 0, right = 0 } = spans[tier] ?? {};
    return { name, x: left, y: y - top, width: right - left, height };
  });

  const loops = [...routes.values()].flatMap((route) => (route.type === 'beside' ? route.x : []));
  return { boxes, routes, headings, width: Math.max(...spans.map(({ right }) => right), ...loops), height: blockHeight };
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
    y += box.height + CARD_GAP.usual;
  }

  const lanes = lanesOf(part.edges, [...boxes.keys()]);
  const lastLane = Math.max(0, ...lanes.values());
  const pitch = Math.min(LANE.pitch, (LANE.maxWidth - LANE.first) / Math.max(1, lastLane));
  const laneX = (lane: number): number => cardsWidth + LANE.first + lane * pitch;
  const routes = new Map(part.edges.map(({ id, to }): [string, EdgeRoute] => [id, { type: 'beside', x: laneX(lanes.get(to) ?? 0) }]));
  return { boxes, routes, headings: [], width: laneX(lastLane), height: y - CARD_GAP.usual };
}
