// Builds the map of an application: its cards, and the edges for routes and calls between them.
//
// A call is named on a line of the caller's card, where its edge starts. A label in the middle of an edge would need a gap as wide as
// `SPRING_DATASOURCE_URL` between every two tiers, and four tiers would then not fit beside a lesson.
import type { Finding } from '#protocol/diagnosis.ts';
import type { AppLink, AppsAnswer, Call, TrafficSource } from '#protocol/index.ts';
import type { TracedCall } from '#protocol/traffic.ts';
import { LinkIndex } from '../bands.ts';
import { BROWSER_KEY } from '../browser-card.ts';
import { STATE_RANK } from '../edges.ts';
import { type MapCard, type MapCards, mapCardsOf } from './cards.ts';

/** A line of a card, at which edges start. */
export interface Outlet {
  readonly id: string;
  /** The call, and any others that differ from it only in their setting. Empty for an entrance. */
  readonly calls: readonly Call[];
  /** Names an entrance, such as `NodePort 30080`. */
  readonly entrance?: string;
  readonly finding?: Finding | undefined;
  /** The finding is about the workload or Service that is called, whose card explains it. */
  readonly isTargetAtFault?: boolean;
}

export interface MapEdge {
  readonly id: string;
  /** The ids of two cards. */
  readonly from: string;
  readonly to: string;
  /** Without an outlet, the edge starts at the card's side. */
  readonly outlet?: Outlet;
  /** The key of the Service, in a workload's card, at which the edge ends. */
  readonly service?: string | undefined;
  readonly type: AppLink['type'];
  readonly state: AppLink['state'];
  /** Only a setting names the call. No pod has been seen to make it. */
  readonly isStated?: boolean;
}

export interface AppMap extends MapCards {
  readonly edges: readonly MapEdge[];
  /** The namespaces that the user created, which are drawn even when empty. */
  readonly namespaces: readonly string[];
}

export const isProblem = (finding: Finding | undefined): finding is Finding => finding?.verdict === 'problem';

/**
 * Whether the settings say that one workload calls another. A lone pod that only runs a command against a Service, such as a load
 * generator, is a client and not a tier.
 */
export function hasTiers(calls: readonly Call[]): boolean {
  return calls.some(({ caller, setting, field, service, targets }) => {
    const isInCommand = ['.command', '.args'].some((name) => field?.path.includes(name));
    const isClient = caller.kind === 'Pod' && isInCommand;
    // A Service that has lost its pods is still a tier, so the picture does not change with the fault.
    const callsAnother = targets.length === 0 ? service !== undefined : targets.some(({ key }) => key !== caller.key);
    return setting !== undefined && !isClient && callsAnother;
  });
}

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

/** Returns the key of the NodePort or LoadBalancer Service through which the browser's last visit came in. */
function visitedEntrance({ links }: AppsAnswer, index: LinkIndex): string | undefined {
  const key = links.find(({ from }) => from === BROWSER_KEY)?.to;
  return key !== undefined && index.get(key)?.address?.entrance !== undefined ? key : undefined;
}

/** Gives each namespace one card for the outside, with an edge to every NodePort and LoadBalancer Service. */
function entrances({ objects }: AppsAnswer, { cardIds }: MapCards, visited: string | undefined): Addition {
  const cards = new Map<string, MapCard>();
  const edges: MapEdge[] = [];

  for (const { key, namespace, address } of objects) {
    const to = cardIds.get(key);
    if (address?.entrance === undefined || to === undefined) continue;

    const from = outsideId(namespace);
    const outlet = { id: `outside:${key}`, calls: [], entrance: address.entrance };
    if (key === visited || !cards.has(from)) cards.set(from, { type: 'outside', id: from, namespace, isBrowser: key === visited });
    edges.push({ id: outlet.id, from, to, outlet, service: to === key ? undefined : key, type: 'routes', state: 'ok' });
  }
  return { cards: [...cards.values()], edges };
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

function callEdges(calls: readonly Call[], findings: readonly Finding[], { cardIds }: MapCards): Addition {
  const cards = new Map<string, MapCard>();
  const edges: MapEdge[] = [];

  for (const group of groupCalls(calls)) {
    const [{ id, caller, service, targets, address, isBroken, isFromBrowser }] = group;
    const from = isFromBrowser && cardIds.has(caller.key) ? outsideId(caller.namespace) : cardIds.get(caller.key);
    const end = service ?? targets[0];
    const known = end && cardIds.get(end.key);
    const outlet = outletOf(group, findings, calls);
    // The members of a cluster, such as a StatefulSet's, call each other. That is drawn only if it fails.
    if (from === undefined || (known === from && !isProblem(outlet.finding))) continue;

    if (isFromBrowser) cards.set(from, { type: 'outside', id: from, namespace: caller.namespace, isBrowser: false });

    const name = end?.name ?? address;
    const to = known ?? `address:${caller.namespace}/${name || id}`;
    if (known === undefined) cards.set(to, { type: 'address', id: to, namespace: caller.namespace, address: name });

    edges.push({
      id,
      from,
      to,
      outlet,
      service: known !== undefined && known !== service?.key ? service?.key : undefined,
      type: 'calls',
      state: isProblem(outlet.finding) ? 'broken' : isBroken ? 'idle' : 'ok',
      isStated: !group.some(({ isMade }) => isMade),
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

  const outside = entrances(graph, grouped, visited);
  const called = callEdges(calls, findings, grouped);
  const added = called.cards.filter(({ id }) => !outside.cards.some((card) => card.id === id));

  return {
    ...grouped,
    cards: [...outside.cards, ...grouped.cards, ...added],
    edges: [...outside.edges, ...linkEdges(graph, grouped, index), ...called.edges],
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
