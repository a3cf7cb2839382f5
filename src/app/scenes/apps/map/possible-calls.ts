// Thins out the possible calls. Ten tiers that load one list of addresses would otherwise be joined by ninety edges.
import { type MapCard, isEntrance, isStore } from './cards.ts';
import type { MapEdge } from './edge.ts';

/** Up to this many possible calls are all drawn. */
const MAX_POSSIBLE = 16;

/** Counts the edges from the way in to each card. Without a way in, it counts from the first card that calls another. */
function depthsOf(cards: readonly MapCard[], edges: readonly MapEdge[]): ReadonlyMap<string, number> {
  const entrances = cards.filter(isEntrance).map(({ id }) => id);
  const starts = entrances.length > 0 ? entrances : edges.slice(0, 1).map(({ from }) => from);

  const depths = new Map(starts.map((id) => [id, 0]));
  for (const [id, depth] of depths) {
    for (const { from, to } of edges) if (from === id && !depths.has(to)) depths.set(to, depth + 1);
  }
  return depths;
}

/** Of many possible calls, keeps those that fail, and for each card the one from the caller that is closest to the way in. */
export function withFewPossibleCalls(cards: readonly MapCard[], edges: readonly MapEdge[]): readonly MapEdge[] {
  const possible = edges.filter(({ isPossible, state }) => isPossible && state !== 'broken');
  if (possible.length <= MAX_POSSIBLE) return edges;

  const depths = depthsOf(cards, edges);
  const depthOf = (id: string): number => depths.get(id) ?? Infinity;
  const stores = new Set(cards.filter(isStore).map(({ id }) => id));

  // A store is more likely used by the inner tiers, so it keeps all its calls while they are few.
  const toStores = possible.filter(({ to }) => stores.has(to));
  const kept = new Set(toStores.length <= MAX_POSSIBLE / 2 ? toStores : []);
  for (const edge of possible) {
    const hasCaller = [...kept].some(({ to }) => to === edge.to);
    if (!hasCaller && depthOf(edge.from) < depthOf(edge.to)) kept.add(edge);
  }
  return edges.filter((edge) => !possible.includes(edge) || kept.has(edge));
}
