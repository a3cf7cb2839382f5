// Turns recent requests into dots that travel along the links of a picture.
import type { AppLink, AppsAnswer, TracedRequest, TrafficSource } from '#protocol/index.ts';

/** Returns the SVG path from one card to the next, by their keys. */
export type Legs = (from: string, to: string) => string | undefined;

/** Joins the legs of a request. The dot jumps over the cards between them, and stops where a link is not drawn. */
export function pathOf({ route }: TracedRequest, legs: Legs): string {
  let path = '';
  for (const [index, to] of route.slice(1).entries()) {
    const leg = legs(route[index] ?? '', to);
    if (leg === undefined) break;
    path += leg;
  }
  return path;
}

/** Lists the legs that requests have taken and that the graph has no link for, as `from to`, sorted. */
export function unlinkedLegs({ objects, links }: AppsAnswer, sources: readonly TrafficSource[]): readonly string[] {
  const keys = new Set(objects.map(({ key }) => key));
  const legs = new Set<string>();
  for (const { route } of sources.flatMap(({ requests }) => requests))
    for (const [index, to] of route.slice(1).entries()) if (keys.has(to) && keys.has(route[index] ?? '')) legs.add(`${route[index]} ${to}`);
  for (const { from, to } of legs.size > 0 ? links : []) legs.delete(`${from} ${to}`);
  return [...legs].sort();
}

export function withCalls(graph: AppsAnswer, legs: readonly string[]): AppsAnswer {
  const calls = legs.map((leg): AppLink => {
    const [from = '', to = ''] = leg.split(' ');
    return { from, to, type: 'calls', state: 'ok' };
  });
  return calls.length === 0 ? graph : { ...graph, links: [...graph.links, ...calls] };
}
