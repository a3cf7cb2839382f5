// Describes the last request that the user has sent, from the terminal, the browser, a node or a container.
import type { ClusterRequest, RequestFailure, RequestStop } from '#protocol/cluster.ts';
import type { Service } from '#sim/api/generated/types.ts';
import { keyOf } from '#sim/api/meta.ts';
import { LOOPBACK, isAddress } from '#sim/net/names.ts';
import type { RuntimeState } from '#sim/node/runtime/state.ts';
import { runtimeId } from '#sim/wire/actors.ts';
import { CONNECTION_RESET } from '#sim/wire/network.ts';
import type { NodeRequest, UserRequest } from '#sim/wire/user-request.ts';
import type { KubectlState } from '#workstation/actor.ts';
import { KUBECTL } from '#workstation/kubectl/messages.ts';
import type { Connection } from '../../connections/network-state.ts';
import { isUsersOwn, writtenAddress } from '../../connections/request.ts';
import { httpStatusOf } from '../../reading/http-status.ts';
import { responseWords } from '../../reading/page-words.ts';
import { internalTarget } from '../../reading/visits.ts';
import { lastTypedLookup, lookupOf } from './lookups.ts';
import { machinesIn } from './machines.ts';
import { type Places, serviceKeyOf } from './places.ts';
import { type Leg, type RouteReader, hostOf, statusFailure } from './routes.ts';
import type { Sources } from './sources.ts';

type Sent = { readonly node: undefined; readonly request: UserRequest } | { readonly node: string; readonly request: NodeRequest };

/** A load balancer that has not passed a connection on within this time never will. */
const BALANCING_US = 500_000;

function latestSent({ kernel }: Sources): Sent | undefined {
  const own = (kernel.stateOf(KUBECTL) as KubectlState | undefined)?.userRequest;
  let latest: Sent | undefined = own && { node: undefined, request: own };

  for (const node of machinesIn(kernel).keys()) {
    const request = (kernel.stateOf(runtimeId(node)) as RuntimeState | undefined)?.userRequest;
    if (request && request.atUs >= (latest?.request.atUs ?? 0)) latest = { node, request };
  }
  return latest;
}

/** Returns the failure as the client saw it. */
function clientFailure({ dial, result, atUs }: UserRequest, nowUs: number): RequestFailure | undefined {
  const params = { host: hostOf(dial), port: dial.port };
  if (!result) return nowUs >= atUs + dial.timeoutUs ? { code: 'timeout', params } : undefined;
  if (result.outcome === 'unresolved') return { code: 'unknownHost', params };
  if (result.outcome !== 'answered') return { code: result.outcome, params };
  return result.text === CONNECTION_RESET ? { code: 'portClosed', params } : statusFailure(httpStatusOf(result.text));
}

/** Follows a connection through `kubectl port-forward`, which no node routes. */
function forwardedLeg(routes: RouteReader, { atUs, result }: UserRequest, failure: RequestFailure | undefined): Leg | undefined {
  const [first] = result?.waypoints ?? [];
  if (first?.type !== 'connection' || first.pod === undefined) return undefined;

  const stops: readonly RequestStop[] = [{ type: 'pod', key: first.pod }];
  if (!first.isAnswered) return { stops, failure: { code: 'portClosed', params: { pod: first.pod.split('/')[1] ?? '' } } };

  const { kernel, network } = routes.places.sources;
  const calls = network.connections.filter(({ request: { namespace, pod, proxiedFor }, atUs: calledUs }) => {
    const isOfPod = calledUs >= atUs && `${namespace}/${pod}` === first.pod;
    return isOfPod && proxiedFor !== undefined && kernel.trace.bodyOf(proxiedFor)?.type !== 'net-connect';
  });
  return routes.withCalls({ stops, failure }, true, calls);
}

/** Explains a request from outside that reached no node. */
function unroutedLeg(places: Places, { dial, atUs }: UserRequest, failure: RequestFailure | undefined): Leg {
  const { cluster, kernel } = places.sources;
  const params = { host: hostOf(dial), port: dial.port };

  const target = internalTarget(cluster, dial.host);
  if (target) {
    const stop: RequestStop =
      target.kind === 'Pod' ? { type: 'pod', key: keyOf(target) } : { type: 'service', key: serviceKeyOf(target as Service) };
    return { stops: [stop], failure: { code: 'internal', params } };
  }

  const isDropped = failure !== undefined || kernel.nowUs > atUs + BALANCING_US;
  const service = places.serviceAt(dial.host);
  if (service) {
    const stops: readonly RequestStop[] = [{ type: 'balancer', of: places.routerFor(service, params.host) ?? serviceKeyOf(service) }];
    const code = service.spec?.ports?.some(({ port }) => port === dial.port) ? 'timeout' : 'noServicePort';
    return { stops, failure: isDropped ? { code, params: { ...params, service: service.metadata.name ?? '' } } : undefined };
  }

  const machine = isAddress(dial.host) && !LOOPBACK.test(dial.host) ? places.machineAt(dial.host, '') : undefined;
  if (machine !== undefined && places.isOff(machine))
    return {
      stops: [{ type: 'nodePort', node: machine, port: dial.port }],
      failure: { code: 'nodeDown', params: { ...params, node: machine } },
    };

  return { stops: [], failure };
}

/** Finds the logged connection of a request that the terminal or the browser has sent. */
const ownConnection = ({ network }: Sources, { requestId }: UserRequest): Connection | undefined =>
  network.connections.findLast(({ request }) => request.outside === KUBECTL && request.requestId === requestId);

function legFromOutside(routes: RouteReader, request: UserRequest, failure: RequestFailure | undefined): Leg {
  const connection = ownConnection(routes.places.sources, request);
  if (connection) return routes.follow(connection);

  const forwarded = LOOPBACK.test(request.dial.host) ? forwardedLeg(routes, request, failure) : undefined;
  return forwarded ?? unroutedLeg(routes.places, request, failure);
}

function connectionOnNode({ network }: Sources, node: string, sent: NodeRequest): Connection | undefined {
  return network.connections.findLast(
    (each) => each.node === node && each.atUs >= sent.atUs && !each.request.outside && each.request.requestId === sent.requestId,
  );
}

function legFromNode(routes: RouteReader, node: string, sent: NodeRequest, failure: RequestFailure | undefined): Leg {
  if (sent.loopback) {
    const isClosed = failure?.code === 'refused';
    return {
      stops: [],
      failure: isClosed ? { code: 'portClosed', params: { pod: sent.pod.split('/')[1] ?? sent.container, port: sent.dial.port } } : failure,
    };
  }

  const { places } = routes;
  const connection = connectionOnNode(places.sources, node, sent);
  if (connection) return routes.follow(connection);

  // Docker's networks and the network between bare machines have no log.
  const [address = sent.dial.host] = sent.result?.addresses ?? [];
  const machine = places.machineAt(address, node);
  const server: RequestStop | undefined = machine === undefined ? places.containerAt(node, address) : { type: 'machine', node: machine };
  return { stops: server ? [server] : [], failure };
}

function clientOf(sources: Sources, sent: Sent): RequestStop {
  if (sent.node === undefined) {
    // A course's cluster may have the prompt on a node.
    const connection = ownConnection(sources, sent.request);
    return connection?.request.isFromNode ? { type: 'machine', node: connection.node } : { type: 'outside' };
  }

  const { node, request } = sent;
  if (request.pod !== '') return { type: 'pod', key: request.pod };
  return request.container === '' ? { type: 'machine', node } : { type: 'container', node, name: request.container };
}

/** Counts the user's logged requests to one host and port by the pod that each was sent to. A proxy's pod is passed over. */
function sharesOf(routes: RouteReader, { host, port }: UserRequest['dial'], sinceUs: number): ClusterRequest['shares'] {
  const alike = routes.places.sources.network.connections.filter(({ request, atUs }) => {
    const isSameAddress = request.dial.host === host && request.dial.port === port;
    return atUs >= sinceUs && isSameAddress && isUsersOwn(request) && request.proxiedFor === undefined;
  });
  if (alike.length < 2) return undefined;

  const shares: Record<string, number> = {};
  for (const connection of alike) {
    const { stops } = routes.follow(connection);
    const server = stops[stops.findIndex(({ type }) => type === 'service') + 1];
    if (server?.type === 'pod' && server !== stops[0]) shares[server.key] = (shares[server.key] ?? 0) + 1;
  }
  return Object.keys(shares).length > 0 ? shares : undefined;
}

/** Describes the user's last lookup as a request that ends at DNS, unless it was made before `sinceUs`. */
function lookupRequest(routes: RouteReader, sinceUs: number, changedUs: number | undefined): ClusterRequest | undefined {
  const typed = lastTypedLookup(routes.places.sources.network);
  const lookup = typed && typed.connection.atUs > sinceUs && lookupOf(typed.connection);
  if (!lookup) return undefined;

  const { connection, host } = typed;
  const { id, atUs, request } = connection;
  const { failure } = lookup.addresses.length === 0 ? routes.follow(connection) : {};
  return {
    id,
    client: 'terminal',
    address: host,
    route: [{ type: 'pod', key: `${request.namespace}/${request.pod}` }],
    lookup: { ...lookup, host },
    result: failure ? 'failed' : 'answered',
    status: '',
    failure: failure && { ...failure, params: { ...failure.params, host } },
    isOutdated: changedUs !== undefined && changedUs > atUs,
  };
}

/** `changedUs` is the time at which the user last changed the cluster. */
export function lastRequest(routes: RouteReader, changedUs: number | undefined): ClusterRequest | undefined {
  const { sources } = routes.places;
  const sent = latestSent(sources);
  const onlyLookup = lookupRequest(routes, sent?.request.atUs ?? -1, changedUs);
  if (onlyLookup || !sent) return onlyLookup;

  const { id, atUs, dial, result } = sent.request;
  const seen = clientFailure(sent.request, sources.kernel.nowUs);
  const leg = sent.node === undefined ? legFromOutside(routes, sent.request, seen) : legFromNode(routes, sent.node, sent.request, seen);
  const failure = leg.failure ?? seen;
  const loopback = sent.node !== undefined && sent.request.loopback && { from: sent.request.container, to: sent.request.loopback.listener };

  // The request went to another cluster of a federation, or through a node that has lost its log since.
  const isElsewhere = leg.stops.length === 0 && result?.outcome === 'answered' && !loopback;
  if (isElsewhere) return undefined;

  const shares = sharesOf(routes, dial, changedUs ?? 0);
  const connection = sent.node === undefined || loopback ? undefined : connectionOnNode(sources, sent.node, sent.request);
  const address = writtenAddress(dial);
  const stops = leg.stops.map((stop, index) => (index === 0 ? { arrival: { address }, ...stop } : stop));
  const ending = result ? 'answered' : 'pending';
  return {
    id,
    client: dial.asked?.visit === 'page' ? 'browser' : 'terminal',
    address,
    route: [clientOf(sources, sent), ...stops],
    lookup: connection && lookupOf(connection),
    result: failure ? 'failed' : ending,
    status: httpStatusOf(result?.text ?? ''),
    lines: dial.asked && result?.outcome === 'answered' ? responseWords(result.text) : [],
    failure,
    ...(loopback && { loopback: { ...loopback, port: dial.port } }),
    ...(shares && { shares }),
    isOutdated: changedUs !== undefined && changedUs > atUs,
  };
}
