// Describes the recent requests of visitors, of the browser, and of pods that send them steadily.
import { groupBy } from '#lib/base/group-by.ts';
import { SECOND_US } from '#lib/base/time.ts';
import { RELOAD_INTERVAL_US } from '#lib/base/web-address.ts';
import { isSystemNamespace } from '#lib/kubernetes/workload.ts';
import type { ClusterRequest, ClusterService, ClusterTraffic, RequestStop } from '#protocol/cluster.ts';
import { VISITOR_TIMEOUT_US, type VisitorGroup } from '#sim/addons/visitors/index.ts';
import type { Page } from '#workstation/browser/state.ts';
import { KUBECTL } from '#workstation/kubectl/messages.ts';
import type { Connection } from '../../connections/network-state.ts';
import { browserOf, isFailedVisit } from '../../reading/browser.ts';
import type { Scope } from '../../reading/lanes/scope.ts';
import { browserLog, marksUpTo, pageReply, replyOf, visitorsLog } from '../../reading/visit-log.ts';
import { LATEST_US, visitorGroups, visitorsTraffic } from '../../reading/visitors.ts';
import type { Leg, RouteReader } from './routes.ts';
import { type EndedRequest, FAILURES_MAX, chooseVisits } from './visits.ts';

const SAMPLES_MAX = 30;
const SENDING_PODS_MAX = 12;
/** The pages before the browser's present one among which a failed visit is looked for. */
const EARLIER_PAGES_MAX = 4;
/** A pod's requests count as steady from this many on. */
const STEADY_REQUESTS_MIN = 3;
/** Requests that are further apart are single ones, such as those that a user sends with `kubectl exec`. */
const STEADY_INTERVAL_MAX_US = 30 * SECOND_US;
/** Covers the latest requests that have timed out, as well as those that were answered at once. */
const WINDOW_US = LATEST_US + VISITOR_TIMEOUT_US;

const OUTSIDE: RequestStop = { type: 'outside' };

export interface TrafficSources {
  readonly routes: RouteReader;
  readonly services: readonly ClusterService[];
  /** The user's last request. */
  readonly request: ClusterRequest | undefined;
  /** Returns the current action. */
  readonly scopeOf: () => Scope | undefined;
}

/** Each query has its own copies of the connections. */
const knownLegs = new WeakMap<Connection, Leg>();

/** Returns undefined until a request has ended or been stopped. Requests that differ only in how they arrived have the same stops. */
function legOf(routes: RouteReader, connection: Connection | undefined): Leg | undefined {
  if (!connection || routes.isIncomplete(connection)) return undefined;

  const leg = knownLegs.get(connection) ?? routes.follow(connection);
  knownLegs.set(connection, leg);
  if (connection.outcome === undefined && leg.failure === undefined) return undefined;
  return { ...leg, stops: leg.stops.map((stop) => ({ ...stop, arrival: undefined })) };
}

/** Groups the latest requests by their routes. */
function routesOf(routes: RouteReader, client: RequestStop, connections: readonly Connection[]): ClusterTraffic['routes'] {
  const legs = connections.slice(-SAMPLES_MAX).flatMap((connection) => legOf(routes, connection) ?? []);

  // The keys are sorted, so that a route keeps its place from one answer to the next.
  const groups = groupBy(legs, ({ stops, failure }) => JSON.stringify([stops, failure?.code]));
  return [...groups.keys()].sort().map((key) => {
    const alike = groups.get(key) ?? [];
    const { stops = [], failure } = alike.at(-1) ?? {};
    return { route: [client, ...stops], share: alike.length / legs.length, failure };
  });
}

/** No node has seen such a request: its target has no address, or its load balancer has no node to send it to. */
function unroutedLeg(target: string, { kind, name }: VisitorGroup, failure: string): Leg {
  const isUnsent = failure === 'noAddress';
  const stop: RequestStop = isUnsent ? { type: kind === 'Service' ? 'service' : 'router', key: target } : { type: 'balancer', of: target };
  return { stops: [stop], failure: { code: isUnsent ? 'unknownHost' : 'timeout', params: { host: name } } };
}

/** Lists the visitors' latest requests, and the last few that failed, as far as their routes are known. */
function endedVisits(
  routes: RouteReader,
  [target, group]: readonly [string, VisitorGroup],
  connections: readonly Connection[],
  address: string,
): readonly EndedRequest[] {
  const { visits = [], count = 0 } = group.latest ?? {};
  const lastFailed = visits.filter(({ failure }) => failure !== undefined).slice(-FAILURES_MAX);
  const byId = new Map(connections.map((connection) => [connection.request.requestId, connection]));

  return visits.flatMap((visit, index): EndedRequest | [] => {
    const { requestId = 0, endUs, failure } = visit;
    const later = visits.length - 1 - index;
    if (later >= SAMPLES_MAX && !lastFailed.includes(visit)) return [];

    const isUnrouted = failure !== undefined && !byId.has(requestId) && later < SAMPLES_MAX;
    const leg = isUnrouted ? unroutedLeg(target, group, failure) : legOf(routes, byId.get(requestId));
    if (!leg || Boolean(leg.failure) !== Boolean(failure)) return [];

    return { number: count - later, endUs, route: [OUTSIDE, ...leg.stops], failure: leg.failure, reply: replyOf(visit, group, address) };
  });
}

function trafficOfVisitors(
  sources: TrafficSources,
  target: string,
  group: VisitorGroup,
  connections: readonly Connection[],
): ClusterTraffic {
  const { routes, services } = sources;
  const { kernel, cluster } = routes.places.sources;
  const { rate, failing, lastFailure } = visitorsTraffic(target, group, kernel.nowUs);
  const scope = group.history.failed > 0 ? sources.scopeOf() : undefined;

  const sinceUs = scope?.span.from.atUs ?? 0;
  const log = visitorsLog(cluster, group, sinceUs);
  const chosen = chooseVisits(endedVisits(routes, [target, group], connections, log.address), services, routes.places);
  const visits = chosen.map((visit) => (visit.isCurrent ? visit : { ...visit, marks: marksUpTo(group, visit.number, sinceUs) }));

  const life = scope?.subjects.visitors.get(target)?.life;
  const outages = (scope && life?.outages(scope.span)) ?? [];
  const failed = outages.reduce((sum, outage) => sum + outage.failed, 0);
  const wasFailing = scope !== undefined && life?.outageAt(scope.span.from) !== undefined;
  const traffic = { source: 'visitors', target, rate, failing, failed, wasFailing, log, visits } as const;

  const recent = connections.filter(({ atUs }) => atUs >= kernel.nowUs - WINDOW_US);
  const found = routesOf(routes, OUTSIDE, recent);
  if (found.length > 0 || failing === 0) return { ...traffic, routes: found };

  const { stops, failure } = unroutedLeg(target, group, lastFailure);
  return { ...traffic, routes: [{ route: [OUTSIDE, ...stops], share: 1, failure }] };
}

/** No node routes a connection through `kubectl port-forward`, or one that reaches nothing. */
function endedPage(routes: RouteReader, page: Page): EndedRequest {
  const { number, atUs, requestId, pod } = page.visit;
  const connection = routes.places.sources.network.connections.findLast(
    ({ request }) => request.outside === KUBECTL && request.requestId === requestId,
  );

  const { stops, failure }: Leg = legOf(routes, connection) ?? {
    stops: pod ? [{ type: 'pod', key: `${pod.metadata.namespace}/${pod.metadata.name}` }] : [],
    failure: isFailedVisit(page.visit) ? { code: 'refused', params: {} } : undefined,
  };
  return { number, endUs: atUs, route: [OUTSIDE, ...stops], failure, reply: pageReply(page) };
}

/** A page that is no longer the user's last request stays for as long as a Service on its way does. */
function trafficOfBrowser({ routes, services, request, scopeOf }: TrafficSources): ClusterTraffic | [] {
  const browser = browserOf(routes.places.sources.kernel);
  if (!browser?.page) return [];

  const { page, changes, isRepeating } = browser;
  const passed = page.visit.waypoints.flatMap((each) => (each.type === 'connection' ? `services/${each.service}` : []));
  const isOpen = isRepeating || request?.client === 'browser' || services.some(({ key }) => passed.includes(key));
  if (!isOpen) return [];

  const log = browserLog(browser, (isRepeating && scopeOf()?.span.from.atUs) || 0);
  const traffic = { source: 'browser', target: undefined, failing: Number(isFailedVisit(page.visit)), failed: 0, log } as const;
  if (!isRepeating) return { ...traffic, rate: 0, visits: [], routes: [] };

  const pages = [...changes.slice(-EARLIER_PAGES_MAX).filter((each) => each !== page), page];
  const ended = pages.map((each) => endedPage(routes, each));
  const visits = chooseVisits(ended, services, routes.places);
  const current = visits.filter(({ isCurrent }) => isCurrent);
  const found = current.map(({ route, failure }) => ({ route, failure, share: 1 / current.length }));
  return { ...traffic, rate: SECOND_US / RELOAD_INTERVAL_US, visits, routes: found };
}

/** Returns nothing for a pod that has sent only a few requests, or has paused for twice its usual interval. */
function trafficOfPod({ routes, services }: TrafficSources, key: string, connections: readonly Connection[]): ClusterTraffic | [] {
  const { cluster, kernel } = routes.places.sources;
  const [firstUs, lastUs] = [connections[0]?.atUs ?? 0, connections.at(-1)?.atUs ?? 0];
  const intervalUs = (lastUs - firstUs) / (connections.length - 1);
  const isFrequent = connections.length >= STEADY_REQUESTS_MIN && intervalUs > 0 && intervalUs <= STEADY_INTERVAL_MAX_US;
  const isSteady = isFrequent && kernel.nowUs - lastUs <= 2 * intervalUs;
  if (!isSteady || !cluster.get(`/registry/pods/${key}`)) return [];

  const client: RequestStop = { type: 'pod', key };
  const found = routesOf(routes, client, connections);
  if (found.length === 0) return [];

  const ended = connections.slice(-SAMPLES_MAX).flatMap((connection): EndedRequest | [] => {
    const leg = legOf(routes, connection);
    return leg
      ? { number: connection.id, endUs: connection.atUs, route: [client, ...leg.stops], failure: leg.failure, reply: undefined }
      : [];
  });
  const visits = chooseVisits(ended, services, routes.places);
  const failing = found.reduce((sum, { share, failure }) => sum + (failure ? share : 0), 0);
  return { source: 'pod', target: undefined, log: undefined, rate: SECOND_US / intervalUs, failing, failed: 0, visits, routes: found };
}

/** Returns the pod that made a request of its own, as opposed to a lookup or a call for a request that it serves. */
function senderOf({ request: { pod, namespace, dial, proxiedFor } }: Connection, showSystem: boolean): string | undefined {
  const isOwn = pod !== '' && proxiedFor === undefined && dial.protocol === 'TCP' && dial.stated === undefined;
  return isOwn && (showSystem || !isSystemNamespace(namespace)) ? `${namespace}/${pod}` : undefined;
}

export function listTraffic(sources: TrafficSources): readonly ClusterTraffic[] {
  const { kernel, network, showSystem } = sources.routes.places.sources;
  const byTarget = groupBy(network.connections, ({ request }) =>
    request.pod === '' ? request.dial.asked?.sample?.flow.split(' ')[0] : undefined,
  );
  const byPod = groupBy(network.connections, (connection) => senderOf(connection, showSystem));

  const visitors = [...visitorGroups(kernel)].filter(([, { rate }]) => rate > 0);
  return [
    ...visitors.map(([target, group]) => trafficOfVisitors(sources, target, group, byTarget.get(target) ?? [])),
    ...[trafficOfBrowser(sources)].flat(),
    ...[...byPod.keys()]
      .sort()
      .flatMap((key) => trafficOfPod(sources, key, byPod.get(key) ?? []))
      .slice(0, SENDING_PODS_MAX),
  ];
}
