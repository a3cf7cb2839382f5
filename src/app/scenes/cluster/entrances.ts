// The ways into the cluster: the clients and hosts outside it, load balancers, and the ports that machines open.
import type { ClusterAnswer, ClusterRequest, ClusterService, ClusterTraffic, RequestStop } from '#protocol/cluster.ts';
import type { VisitLog } from '#protocol/visits.ts';
import { containerId } from './tiles.ts';

export const CLIENT = 'client';
export const BROWSER = 'browser';
export const DNS = 'dns';
/** The one place of the Services that have none of their own. */
export const FOLDED_SERVICES = 'folded';
/** The lines of more Services than this would hide each other. */
export const FEW_SERVICES = 3;

/** A thing outside the cluster. `entrance` is the key of the Service or the router that it belongs to. One with a `log` is a window. */
export type Outsider = { readonly id: string; readonly entrance: string | undefined; readonly log?: VisitLog | undefined } & (
  | { readonly type: 'client'; readonly client: ClusterRequest['client'] | undefined }
  | { readonly type: 'visitors'; readonly traffic: ClusterTraffic }
  | { readonly type: 'balancer'; readonly address: string }
  /** `isAlias`: the Service is only another name for the host, and no request passes through it. */
  | { readonly type: 'external'; readonly host: string; readonly isAlias: boolean }
);

/** A port of a machine that leads to a Service or to a Docker container. */
export interface Door {
  readonly port: number;
  /** Undefined if every node has it. */
  readonly node: string | undefined;
  /** The key of the Service or the router, or the id of the container. */
  readonly target: string;
  readonly workload: string | undefined;
}

const EXTERNAL_HOSTS_MAX = 3;
export const LOOKUP_FAILURES: ReadonlySet<string> = new Set(['dnsUnknown', 'dnsAliasUnknown', 'dnsBlocked', 'dnsSilent']);

/** Whether a request has asked DNS. Of an earlier request, the lookup counts only if nothing followed it. */
export function asksDns({ lookup, failure, route, isOutdated, loopback }: ClusterRequest): boolean {
  const hasOwnLookup = lookup !== undefined && (route.length === 1 || !isOutdated);
  return !loopback && (hasOwnLookup || LOOKUP_FAILURES.has(failure?.code ?? ''));
}

export const isWayIn = ({ type }: ClusterService): boolean => type === 'LoadBalancer' || type === 'NodePort';

export const doorId = (node: string, port: number): string => `ports/${node}/${port}`;
export const balancerId = (of: string): string => `balancers/${of}`;
const externalId = (host: string): string => `hosts/${host}`;

/** Returns the id of whoever sends some traffic. */
export function senderId({ source, target, routes }: ClusterTraffic): string {
  const [sender] = routes[0]?.route ?? [];
  if (sender?.type === 'pod') return `pods/${sender.key}`;
  return source === 'browser' ? BROWSER : `visitors/${target}`;
}

export const clientIdOf = ({ client }: ClusterRequest): string => (client === 'browser' ? BROWSER : CLIENT);

/** Returns the id by which the layout knows a stop. `client` is the id of the one who sends from outside. */
function stopId(stop: RequestStop, client: string): string {
  switch (stop.type) {
    case 'outside':
      return client;
    case 'balancer':
      return balancerId(stop.of);
    case 'nodePort':
      return doorId(stop.node, stop.port);
    case 'machine':
      return `nodes//${stop.node}`;
    case 'router':
    case 'service':
      return stop.key;
    case 'pod':
      return `pods/${stop.key}`;
    case 'container':
      return containerId(stop.node, stop.name);
    case 'external':
      return externalId(stop.host);
  }
}

/** Returns the stops of a route with their ids. Ingresses that share a load balancer have one drawing of it. */
export function drawnStops(
  route: readonly RequestStop[],
  client: string,
  { routers, outsiders }: Pick<ClusterAnswer, 'routers'> & { readonly outsiders: readonly Outsider[] },
): readonly (RequestStop & { readonly id: string })[] {
  return route.flatMap((stop, index) => {
    // A router is only the rules that the proxy's pod applies, so the request goes on from that pod.
    const isApplied = stop.type === 'router' && route.slice(1, index).some(({ type }) => type === 'pod');
    if (isApplied) return [];

    const asked = stop.type === 'pod' && route[index + 1]?.type === 'router' ? route[index + 1]?.arrival?.asked : undefined;
    if (asked !== undefined) return { ...stop, id: stopId(stop, client), arrival: { ...stop.arrival, asked } };

    const { address } = (stop.type === 'balancer' && routers.find(({ key }) => key === stop.of)) || {};
    const shared = outsiders.find((each) => each.type === 'balancer' && each.address === address);
    return { ...stop, id: shared?.id ?? stopId(stop, client) };
  });
}

type Shown = Pick<ClusterAnswer, 'services' | 'routers' | 'containers' | 'request' | 'traffic'>;

const hasVisitors = ({ traffic }: Shown): boolean => traffic.some(({ source }) => source === 'visitors');

/** Visitors show what happens now, so an earlier request from outside gets neither a client nor doors beside them. */
const requestBesideVisitors = (shown: Shown): Shown['request'] =>
  shown.request?.isOutdated && hasVisitors(shown) ? undefined : shown.request;

/**
 * A NodePort Service has doors. The node ports of a LoadBalancer Service, and those that visitors keep coming through, get doors only once
 * a single request has passed one, or with `showsPorts`. Visitors' lines through every door would hide those to the pods.
 */
export function doorsOf(shown: Shown, showsPorts: boolean): readonly Door[] {
  const { services, routers, containers, traffic } = shown;
  const request = requestBesideVisitors(shown);
  const [, entered, next] = request?.route ?? [];
  const ofServices = services.flatMap(({ key, type, ports, workload }) =>
    ports.flatMap(({ nodePort }): Door[] => {
      const isCalled = request?.route.some((stop) => stop.type === 'nodePort' && stop.port === nodePort) === true;
      const isVisited = traffic.some(({ target }) => target === key);
      return nodePort !== undefined && ((type === 'NodePort' && !isVisited) || isCalled || showsPorts)
        ? [{ port: nodePort, node: undefined, target: key, workload }]
        : [];
    }),
  );
  const ofContainers = containers.flatMap(({ node, name, publishedPorts }) =>
    publishedPorts.map((port): Door => ({ port, node, target: containerId(node, name), workload: `docker/${name}` })),
  );
  const doors = [...ofServices, ...ofContainers];

  // Any other port, such as that of an ingress controller, is known from the request that used it.
  if (entered?.type !== 'nodePort' || !next || doors.some(({ port }) => port === entered.port)) return doors;

  const isOnEveryNode = routers.some(({ nodePorts }) => nodePorts?.includes(entered.port));
  if (request?.isOutdated && !isOnEveryNode) return doors;

  const target = request?.route.find(({ type }) => type === 'router') ?? next;
  return [
    ...doors,
    { port: entered.port, node: isOnEveryNode ? undefined : entered.node, target: stopId(target, CLIENT), workload: undefined },
  ];
}

function externalHosts({ services, request }: Shown): readonly Outsider[] {
  const hosts = new Map<string, Outsider>();
  const add = (host: string, entrance: string | undefined, isAlias: boolean): void => {
    if (!hosts.get(host)?.entrance) hosts.set(host, { type: 'external', id: externalId(host), entrance, host, isAlias });
  };

  for (const stop of request?.route ?? []) if (stop.type === 'external') add(stop.host, undefined, false);
  for (const { key, type, endpoints } of services) for (const { id, isPod } of endpoints) if (!isPod) add(id, key, type === 'ExternalName');
  return [...hosts.values()].slice(0, EXTERNAL_HOSTS_MAX);
}

/** Lists the visitors and the browser. The first few are windows. Beside visitors, a page that is no longer loaded is left out. */
function visitorsOf(shown: Shown, windowsMax: number): readonly Outsider[] {
  const { traffic } = shown;
  const request = requestBesideVisitors(shown);
  const loading = request?.client === 'browser' ? { address: request.address, latest: undefined, marks: [] } : undefined;
  const page = traffic.find(({ source, rate }) => source === 'browser' && (rate > 0 || loading || !hasVisitors(shown)));
  const log = page?.log ?? loading;
  const browser: readonly Outsider[] = log ? [{ type: 'client', id: BROWSER, entrance: undefined, client: 'browser', log }] : [];

  const visitors = traffic
    .filter(({ source }) => source === 'visitors')
    .map((each): Outsider => ({ type: 'visitors', id: senderId(each), entrance: each.target, traffic: each, log: each.log }));
  return [...visitors, ...browser].map((each, index) => (index < windowsMax ? each : { ...each, log: undefined }));
}

/** Lists what is outside the cluster, from the clients to the hosts that the cluster calls. */
export function outsidersOf(shown: Shown, doors: readonly Door[], windowsMax: number): readonly Outsider[] {
  const { services, routers } = shown;
  const request = requestBesideVisitors(shown);
  const visitors = visitorsOf(shown, windowsMax);
  const balanced = [
    ...routers.flatMap(({ key, address, hasBalancer }) => (hasBalancer ? { key, address } : [])),
    ...services.flatMap(({ key, balancer }) => (balancer === undefined ? [] : { key, address: balancer })),
  ];
  // The Ingresses of one controller share its load balancer.
  const balancers = balanced
    .filter(({ address }, index) => address === '' || balanced.findIndex((each) => each.address === address) === index)
    .map(({ key, address }): Outsider => ({ type: 'balancer', id: balancerId(key), entrance: key, address }));

  const client = request?.route[0]?.type === 'outside' && request.client === 'terminal' ? request.client : undefined;
  const hasEntrance = doors.length > 0 || balancers.length > 0 || routers.length > 0;
  const isClientShown = client !== undefined || (hasEntrance && visitors.length === 0);
  const clients: readonly Outsider[] = isClientShown ? [{ type: 'client', id: CLIENT, entrance: undefined, client }] : [];
  return [...visitors, ...clients, ...balancers, ...externalHosts(shown)];
}
