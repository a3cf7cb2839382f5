// Describes the recent requests of visitors, and of pods that send them steadily.
import { groupBy } from '#lib/base/group-by.ts';
import { SECOND_US } from '#lib/base/time.ts';
import { isSystemNamespace } from '#lib/kubernetes/workload.ts';
import type { ClusterTraffic, RequestStop } from '#protocol/cluster.ts';
import { VISITOR_TIMEOUT_US, type VisitorGroup } from '#sim/addons/visitors/index.ts';
import type { Connection } from '../../connections/network-state.ts';
import { LATEST_US, visitorGroups, visitorsTraffic } from '../../reading/visitors.ts';
import type { RouteReader } from './routes.ts';

const SAMPLES_MAX = 30;
const SENDING_PODS_MAX = 12;
/** A pod's requests count as steady from this many on. */
const STEADY_REQUESTS_MIN = 3;
/** Requests that are further apart are single ones, such as those that a user sends with `kubectl exec`. */
const STEADY_INTERVAL_MAX_US = 30 * SECOND_US;
/** Covers the latest requests that have timed out, as well as those that were answered at once. */
const WINDOW_US = LATEST_US + VISITOR_TIMEOUT_US;

const OUTSIDE: RequestStop = { type: 'outside' };

/** Requests that differ only in how they arrived have one route. */
const placeOnly = (stop: RequestStop): RequestStop => ({ ...stop, arrival: undefined });

/** Groups the latest requests that have ended or been stopped by their routes. */
function routesOf(routes: RouteReader, client: RequestStop, connections: readonly Connection[]): ClusterTraffic['routes'] {
  const legs = connections.slice(-SAMPLES_MAX).flatMap((connection) => {
    const leg = routes.follow(connection);
    const isKnown = (connection.outcome !== undefined || leg.failure !== undefined) && !routes.isIncomplete(connection);
    return isKnown ? { ...leg, stops: leg.stops.map(placeOnly) } : [];
  });

  // The keys are sorted, so that a route keeps its place from one answer to the next.
  const groups = groupBy(legs, ({ stops, failure }) => JSON.stringify([stops, failure?.code]));
  return [...groups.keys()].sort().map((key) => {
    const alike = groups.get(key) ?? [];
    const { stops = [], failure } = alike.at(-1) ?? {};
    return { route: [client, ...stops], share: alike.length / legs.length, failure };
  });
}

function trafficOfVisitors(routes: RouteReader, target: string, group: VisitorGroup, connections: readonly Connection[]): ClusterTraffic {
  const { nowUs } = routes.places.sources.kernel;
  const { rate, failing, lastFailure } = visitorsTraffic(target, group, nowUs);
  const found = routesOf(
    routes,
    OUTSIDE,
    connections.filter(({ atUs }) => atUs >= nowUs - WINDOW_US),
  );
  if (found.length > 0 || failing === 0) return { target, rate, failing, routes: found };

  // No node has seen these requests: their target has no address, or its load balancer has no node to send them to.
  const isUnsent = lastFailure === 'noAddress';
  const stop: RequestStop = isUnsent
    ? { type: group.kind === 'Service' ? 'service' : 'router', key: target }
    : { type: 'balancer', of: target };
  const failure = { code: isUnsent ? 'unknownHost' : 'timeout', params: { host: group.name } } as const;
  return { target, rate, failing, routes: [{ route: [OUTSIDE, stop], share: 1, failure }] };
}

/** Returns nothing for a pod that has sent only a few requests, or has paused for twice its usual interval. */
function trafficOfPod(routes: RouteReader, key: string, connections: readonly Connection[]): ClusterTraffic | [] {
  const { cluster, kernel } = routes.places.sources;
  const [firstUs, lastUs] = [connections[0]?.atUs ?? 0, connections.at(-1)?.atUs ?? 0];
  const intervalUs = (lastUs - firstUs) / (connections.length - 1);
  const isFrequent = connections.length >= STEADY_REQUESTS_MIN && intervalUs > 0 && intervalUs <= STEADY_INTERVAL_MAX_US;
  const isSteady = isFrequent && kernel.nowUs - lastUs <= 2 * intervalUs;
  if (!isSteady || !cluster.get(`/registry/pods/${key}`)) return [];

  const found = routesOf(routes, { type: 'pod', key }, connections);
  const failing = found.reduce((sum, { share, failure }) => sum + (failure ? share : 0), 0);
  return found.length > 0 ? { target: undefined, rate: SECOND_US / intervalUs, failing, routes: found } : [];
}

/** Returns the pod that made a request of its own, as opposed to a lookup or a call for a request that it serves. */
function senderOf({ request: { pod, namespace, dial, proxiedFor } }: Connection, showSystem: boolean): string | undefined {
  const isOwn = pod !== '' && proxiedFor === undefined && dial.protocol === 'TCP' && dial.stated === undefined;
  return isOwn && (showSystem || !isSystemNamespace(namespace)) ? `${namespace}/${pod}` : undefined;
}

export function listTraffic(routes: RouteReader): readonly ClusterTraffic[] {
  const { kernel, network, showSystem } = routes.places.sources;
  const byTarget = groupBy(network.connections, ({ request }) =>
    request.pod === '' ? request.dial.asked?.sample?.flow.split(' ')[0] : undefined,
  );
  const byPod = groupBy(network.connections, (connection) => senderOf(connection, showSystem));

  const visitors = [...visitorGroups(kernel)].filter(([, { rate }]) => rate > 0);
  return [
    ...visitors.map(([target, group]) => trafficOfVisitors(routes, target, group, byTarget.get(target) ?? [])),
    ...[...byPod.keys()]
      .sort()
      .flatMap((key) => trafficOfPod(routes, key, byPod.get(key) ?? []))
      .slice(0, SENDING_PODS_MAX),
  ];
}
