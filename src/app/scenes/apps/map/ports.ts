// Spreads the edges that share one side of a card, so that each can be followed from its start to its end.
import type { MapEdge } from './edge.ts';
import type { MapLayout } from './layout.ts';

const PITCH_PX = 10;
/** The corners of a card stay free. */
const MARGINS_PX = 14;

/** The height from which an edge comes to a card, or to which it leaves. */
function headingOf(edge: MapEdge, side: 'from' | 'to', { routes, boxes }: MapLayout): number {
  const route = routes.get(edge.id);
  const pass = route?.type === 'across' ? route.passes.at(side === 'from' ? 0 : -1) : undefined;
  const other = boxes.get(side === 'from' ? edge.to : edge.from);
  return pass?.y ?? (other ? other.y + other.height / 2 : 0);
}

/** Returns how far below the middle of its card each of these edges starts or ends, by its id. They keep their order, and do not cross. */
export function portOffsets(edges: readonly MapEdge[], side: 'from' | 'to', layout: MapLayout): ReadonlyMap<string, number> {
  const offsets = new Map<string, number>();
  for (const [cardId, { height }] of layout.boxes) {
    const own = edges.filter((edge) => edge[side] === cardId).sort((a, b) => headingOf(a, side, layout) - headingOf(b, side, layout));
    const pitch = Math.min(PITCH_PX, Math.max(0, height - MARGINS_PX) / Math.max(1, own.length - 1));
    for (const [index, { id }] of own.entries()) offsets.set(id, (index - (own.length - 1) / 2) * pitch);
  }
  return offsets;
}
