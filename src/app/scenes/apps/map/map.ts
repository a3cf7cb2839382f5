// Builds the map of an application: its cards, and the edges for routes and calls between them.
//
// A call is named on a line of the caller's card, where its edge starts. A label in the middle of an edge would need a gap as wide as
// `SPRING_DATASOURCE_URL` between every two tiers, and four tiers would then not fit beside a lesson.
import { groupBy } from '#lib/base/group-by.ts';
import type { Finding } from '#protocol/diagnosis.ts';
import type { AppObject, AppsAnswer, Call, TrafficSource } from '#protocol/index.ts';
import type { TracedCall } from '#protocol/traffic.ts';
import { LinkIndex } from '../bands.ts';
import { BROWSER_KEY } from '../browser-card.ts';
import { STATE_RANK } from '../edges.ts';
import { type MapCard, type MapCards, type OutsideCard, mapCardsOf } from './cards.ts';
import type { MapEdge, Outlet } from './edge.ts';
import { withMarks } from './marks.ts';
import { withFewPossibleCalls } from './possible-calls.ts';

export interface AppMap extends MapCards {
  readonly edges: readonly MapEdge[];
  /** The number of possible calls that are not drawn. */
  readonly morePossible: number;
  /** The namespaces that the user created, which are drawn even when empty. */
  readonly namespaces: readonly string[];
}

export const isProblem = (finding: Finding | undefined): finding is Finding => finding?.verdict === 'problem';

/** Joins two cards for each link between their objects. References are drawn only between objects that have cards of their own. */
function linkEdges({ links }: AppsAnswer, { cards, cardIds }: MapCards, index: LinkIndex): readonly MapEdge[] {
  const objectIds = new Set(cards.filter(({ type }) => type === 'object').map(({ id }) => id));
  const edges = new Map<string, MapEdge>();

  for (const { type, state, ...link } of links) {
    const [from, to] = [cardIds.get(link.from), cardIds.get(link.to)];
    if (from === undefined || to === undefined || from === to || type === 'calls') continue;
    if (type !== 'routes' && !(objectIds.has(from) && objectIds.has(to))) continue;

    const service = index.get(link.to)?.role === 'service' && !objectIds.has(to) ? link.to : undefined;
    const id = `${from} ${service ?? to}`;
    const known = edges.get(id);
    if (!known || STATE_RANK[known.state] < STATE_RANK[state]) edges.set(id, { id, from, to, service, type, state });
  }
  return [...edges.values()];
}

interface Addition {
  readonly cards: readonly MapCard[];
  readonly edges: readonly MapEdge[];
}

const outsideId = (namespace: string): string => `outside:${namespace}`;

export const isFromOutside = ({ from }: MapEdge): boolean => from.startsWith(outsideId(''));

/** Whether an object is an Ingress or a Gateway, and not a route behind one or a card for visitors. */
function isOutermostEntry(object: AppObject, index: LinkIndex): boolean {
  const isProxy = ({ key, role, visitors }: AppObject): boolean => role === 'entry' && !visitors && key !== BROWSER_KEY;
  return isProxy(object) && !object.missing && !index.sources(object, 'routes').some(isProxy);
}

/** Returns the key of the Ingress, Gateway or Service through which the browser's last visit came in from outside. */
function visitedEntrance({ links }: AppsAnswer, index: LinkIndex): string | undefined {
  const object = index.get(links.find(({ from }) => from === BROWSER_KEY)?.to ?? '');
  return object && (object.address?.entrance !== undefined || isOutermostEntry(object, index)) ? object.key : undefined;
}

const isBalancer = ({ address }: AppObject): boolean => address?.entrance === 'LoadBalancer';

/** Matches `store-front`, `webapp` and `yelb-ui`. */
const FRONT_END_NAME = /\b(?:front(?:end)?|web(?:app|ui)?|ui)\b/;

/** A site is more likely behind an Ingress than behind a load balancer, and a node port is often only for administration. */
function mainWayIn(waysIn: readonly AppObject[]): AppObject | undefined {
  const working = waysIn.filter(({ problem }) => !problem);
  const entry = working.find(({ role }) => role === 'entry');
  const named = working.find(({ name }) => FRONT_END_NAME.test(name));
  const ofWebPort = working.find(({ address }) => address?.ports === '80');
  return entry ?? named ?? working.find(isBalancer) ?? ofWebPort ?? working[0] ?? waysIn[0];
}

/** An Ingress that lacks only a controller may be right, so its edge is not broken. */
const STATE_OF_WAY_IN: Readonly<Partial<Record<string, MapEdge['state']>>> = { untaken: 'broken', noController: 'idle' };

/** Gives each namespace one card for the outside, with an edge to every Ingress, Gateway, and NodePort or LoadBalancer Service. */
function entrances({ objects }: AppsAnswer, { cardIds }: MapCards, index: LinkIndex, visited: string | undefined): Addition {
  const waysIn = objects.filter((each) => cardIds.has(each.key) && (each.address?.entrance !== undefined || isOutermostEntry(each, index)));
  const visitorTargets = new Set(objects.map(({ visitors }) => visitors?.target));

  const cards = [...groupBy(waysIn, ({ namespace }) => namespace)].map(([namespace, own]): OutsideCard => {
    const wayIn = own.some(({ key }) => visitorTargets.has(key)) ? undefined : mainWayIn(own);
    return { type: 'outside', id: outsideId(namespace), namespace, isBrowser: own.some(({ key }) => key === visited), wayIn };
  });

  const hasSeveralBalancers = waysIn.filter(isBalancer).length > 1;
  const edges = waysIn.map((wayIn): MapEdge => {
    const { key, namespace, address: { entrance } = {}, outsideAddress, problem } = wayIn;
    const [id, to] = [`outside:${key}`, cardIds.get(key) ?? key];
    const address = hasSeveralBalancers && isBalancer(wayIn) ? outsideAddress : undefined;
    const outlet = entrance === undefined ? undefined : { id, calls: [], entrance, address };
    const isMainWayIn = waysIn.length > 1 && cards.some((card) => card.wayIn === wayIn);
    const state = (problem && STATE_OF_WAY_IN[problem.code]) ?? 'ok';
    return {
      id,
      from: outsideId(namespace),
      to,
      ...(outlet && { outlet }),
      service: to === key ? undefined : key,
      type: 'routes',
      state,
      isMainWayIn,
    };
  });
  return { cards, edges };
}

/** Callers that read one wrong address share a finding, whose sentence names only the first. This makes it name the given one. */
function findingOfCaller(call: Call, finding: Finding, all: readonly Call[]): Finding {
  const { caller, address } = call;
  const isShared = all.some(
    (other) => other.caller.key === finding.subject.key && other.finding === finding.id && other.address === address,
  );
  return isShared && finding.cause ? { ...finding, cause: { ...finding.cause, kind: caller.kind, name: caller.name } } : finding;
}

function outletOf(calls: readonly [Call, ...Call[]], findings: readonly Finding[], all: readonly Call[]): Outlet {
  const [{ id, service, targets, finding: findingId }] = calls;
  const finding = findings.find((each) => each.id === findingId);
  const isTargetAtFault = [service, ...targets].some((target) => target !== undefined && target.key === finding?.subject.key);
  return { id, calls, finding: finding && findingOfCaller(calls[0], finding, all), isTargetAtFault };
}

/** Groups the calls that have the same two ends and the same result. */
function groupCalls(calls: readonly Call[]): readonly (readonly [Call, ...Call[]])[] {
  const groups = new Map<string, readonly [Call, ...Call[]]>();
  for (const call of calls) {
    const key = [call.caller.key, call.service?.key ?? call.targets[0]?.key ?? call.id, call.finding, call.isFromBrowser].join(' ');
    const group = groups.get(key);
    groups.set(key, group ? [...group, call] : [call]);
  }
  return [...groups.values()];
}

/** Finds the Ingress or the route that a browser's call passes, because its Service has no way in of its own. */
function entryOnTheWay({ isFromBrowser, isBroken, service }: Call, index: LinkIndex): AppObject | undefined {
  const object = isFromBrowser && !isBroken ? index.get(service?.key ?? '') : undefined;
  if (!object || object.address?.entrance !== undefined) return undefined;
  return index.sources(object, 'routes').find(({ role, visitors, key }) => role === 'entry' && !visitors && key !== BROWSER_KEY);
}

function callEdges(calls: readonly Call[], findings: readonly Finding[], { cardIds }: MapCards, index: LinkIndex): Addition {
  const cards = new Map<string, MapCard>();
  const edges: MapEdge[] = [];

  for (const group of groupCalls(calls)) {
    const [{ id, caller, targets, address, isBroken, isFromBrowser, fault }] = group;
    const service = entryOnTheWay(group[0], index) ?? group[0].service;
    const from = isFromBrowser && cardIds.has(caller.key) ? outsideId(caller.namespace) : cardIds.get(caller.key);
    const end = service ?? targets[0];
    const known = end && cardIds.get(end.key);
    const outlet = outletOf(group, findings, calls);
    // The members of a cluster, such as a StatefulSet's, call each other. That is drawn only if it fails.
    if (from === undefined || (known === from && !isProblem(outlet.finding))) continue;

    if (isFromBrowser) cards.set(from, { type: 'outside', id: from, namespace: caller.namespace, isBrowser: false });

    const isPossible = group.every((call) => call.isPossible);
    const name = end?.name ?? address;
    const to = known ?? `address:${caller.namespace}/${name || id}`;
    if (known === undefined)
      cards.set(to, { type: 'address', id: to, namespace: caller.namespace, address: name, isUnknown: fault === 'unresolved' });

    edges.push({
      id,
      from,
      to,
      outlet,
      service: known !== undefined && known !== service?.key ? service?.key : undefined,
      type: 'calls',
      state: isProblem(outlet.finding) ? 'broken' : isBroken ? 'idle' : 'ok',
      isStated: !isPossible && !group.some(({ isMade }) => isMade),
      isPossible,
    });
  }
  return { cards: [...cards.values()], edges };
}

export function mapOf(graph: AppsAnswer, calls: readonly Call[], findings: readonly Finding[]): AppMap {
  const index = new LinkIndex(graph);

  // The card of the outside stands for the browser, so that a visit does not rearrange the map.
  const visited = visitedEntrance(graph, index);
  const objects = graph.objects.filter(({ key }) => visited === undefined || key !== BROWSER_KEY);
  const grouped = mapCardsOf({ ...graph, objects }, visited === undefined ? index : new LinkIndex({ ...graph, objects }));

  const outside = entrances(graph, grouped, index, visited);
  const called = callEdges(calls, findings, grouped, index);
  const added = called.cards.filter(({ id }) => !outside.cards.some((card) => card.id === id));

  const cards = [...outside.cards, ...grouped.cards, ...added];
  const edges = [...outside.edges, ...linkEdges(graph, grouped, index), ...called.edges];
  const drawn = withFewPossibleCalls(cards, edges);

  return {
    ...grouped,
    cards,
    edges: withMarks(drawn, index, findings),
    morePossible: edges.length - drawn.length,
    namespaces: graph.namespaces.map(({ name }) => name),
  };
}

/** A call that reached neither a Service nor a pod goes along the edge of its host, which is not shown if it is in a Secret. */
function isCallAlong({ caller, service, pod, host }: TracedCall, edge: MapEdge, cardIds: AppMap['cardIds']): boolean {
  if (edge.type !== 'calls' || cardIds.get(caller) !== edge.from) return false;
  if (service !== undefined) return service === (edge.service ?? edge.to);
  if (pod !== undefined) return cardIds.get(pod) === edge.to;
  return edge.outlet?.calls.some(({ address, isBroken }) => (address === '' ? isBroken : address.split(':')[0] === host)) ?? false;
}

/**
 * Returns the part of each source's requests that goes along an edge, as requests from its first card to its second. A request that
 * failed is marked on the call that is at fault, or else on the last edge that it took.
 */
export function trafficAlong(edge: MapEdge, sources: readonly TrafficSource[], cardIds: AppMap['cardIds']): TrafficSource[] {
  const { from, to } = edge;
  return sources.map((source) => ({
    ...source,
    requests: source.requests.flatMap(({ route, failed, calls = [] }) => {
      const call = calls.find((each) => isCallAlong(each, edge, cardIds));
      if (call) return { route: [from, to], failed: call.failed };

      const cards = [...new Set(route.flatMap((key) => cardIds.get(key) ?? []))];
      const at = cards.indexOf(to);
      const failedHere = failed && at === cards.length - 1 && !calls.some((each) => each.failed);
      return at > 0 && cards[at - 1] === from ? { route: [from, to], failed: failedHere } : [];
    }),
  }));
}
