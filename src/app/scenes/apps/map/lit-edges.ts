// Decides which edges of the map a request has taken.
import type { TierLink, TierPath } from '#protocol/tiers.ts';
import type { MapEdge } from './edge.ts';
import { type AppMap, isFromOutside } from './map.ts';

/** The depth is 0 for the way in, and counts the calls from there. */
export type Passage = Pick<TierLink, 'depth' | 'failure'>;

const WAY_IN: Passage = { depth: 0, failure: undefined };

/** Returns how a request passed an edge, or undefined if it did not. */
export function passageAlong(edge: MapEdge, { keys, entrance, links }: TierPath, cardIds: AppMap['cardIds']): Passage | undefined {
  const { from, to, service, type, outlet } = edge;
  const end = service ?? to;
  if (outlet?.entrance !== undefined) return entrance === end ? WAY_IN : undefined;
  if (isFromOutside(edge) && type === 'routes') return keys.includes(end) ? WAY_IN : undefined;

  const isNamedBy = (link: TierLink): boolean =>
    link.setting === '' ? link.service === end : (outlet?.calls.some(({ setting }) => setting === link.setting) ?? false);
  const taken = links.filter((link) => type === 'calls' && cardIds.get(link.caller) === from && isNamedBy(link));
  if (taken.length > 0) return taken.find(({ failure }) => failure) ?? taken[0];

  // An Ingress may also have a route to a Service that the request reached only through a later call.
  const isCalled = links.some((link) => link.service === end && cardIds.has(link.caller));
  if (type !== 'calls' && isCalled && keys[keys.indexOf(end) - 1] !== from) return undefined;

  // A call that is not among the links was taken only if its caller is the pod in which the user typed the request.
  const starts = type === 'calls' ? keys.slice(0, 1) : keys;
  const isAmong = (among: readonly string[], id: string): boolean => among.some((key) => key === id || cardIds.get(key) === id);
  return type !== 'uses' && isAmong(starts, from) && isAmong(type === 'calls' ? keys.slice(1, 2) : keys, end) ? WAY_IN : undefined;
}

/** Whether some edges end in a cross, and each of them is a call whose failure the stand-in only logs. */
export function hasOnlyLoggedFailures({ edges, cardIds }: AppMap, path: TierPath): boolean {
  const crossed = edges.filter((edge) => edge.state === 'broken' || passageAlong(edge, path, cardIds)?.failure);
  return crossed.length > 0 && crossed.every(({ outlet }) => outlet?.calls[0]?.isOnlyLogged);
}
