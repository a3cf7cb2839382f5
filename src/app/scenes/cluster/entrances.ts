// The ways into the cluster: the clients and hosts outside it, load balancers, and the ports that machines open.
import type { ClusterAnswer, ClusterRequest, ClusterTraffic, RequestStop } from '#protocol/cluster.ts';
import { containerId } from './tiles.ts';

export const CLIENT = 'client';

/** A thing outside the cluster. `bar` is the key of the Service or the router that it belongs to. */
export type Outsider = { readonly id: string; readonly bar: string | undefined } & (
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

export const doorId = (node: string, port: number): string => `ports/${node}/${port}`;
export const visitorsId = (target: string): string => `visitors/${target}`;
export const balancerId = (of: string): string => `balancers/${of}`;
const externalId = (host: string): string => `hosts/${host}`;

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
    // A router's bar holds its controller's pod, so the way need not go down to that pod's machine and back.
    if (stop.type === 'pod' && index > 0 && route[index + 1]?.type === 'router') return [];

    const { address } = (stop.type === 'balancer' && routers.find(({ key }) => key === stop.of)) || {};
    const shared = outsiders.find((each) => each.type === 'balancer' && each.address === address);
    return { ...stop, id: shared?.id ?? stopId(stop, client) };
  });
}

type Shown = Pick<ClusterAnswer, 'services' | 'routers' | 'containers' | 'request' | 'traffic'>;

/** A LoadBalancer Service has node ports too. They get doors once a request has passed one, or with `showsPorts`. */
export function doorsOf({ services, routers, containers, request }: Shown, showsPorts: boolean): readonly Door[] {
  const [, entered, next] = request?.route ?? [];
  const ofServices = services.flatMap(({ key, type, ports, workload }) =>
    ports.flatMap(({ nodePort }): Door[] => {
      const isCalled = request?.route.some((stop) => stop.type === 'nodePort' && stop.port === nodePort) === true;
      return nodePort !== undefined && (type === 'NodePort' || isCalled || showsPorts)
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
  const add = (host: string, bar: string | undefined, isAlias: boolean): void => {
    if (!hosts.get(host)?.bar) hosts.set(host, { type: 'external', id: externalId(host), bar, host, isAlias });
  };

  for (const stop of request?.route ?? []) if (stop.type === 'external') add(stop.host, undefined, false);
  for (const { key, type, endpoints } of services) for (const { id, isPod } of endpoints) if (!isPod) add(id, key, type === 'ExternalName');
  return [...hosts.values()].slice(0, EXTERNAL_HOSTS_MAX);
}

/** Lists what is outside the cluster, from the clients to the hosts that the cluster calls. */
export function outsidersOf(shown: Shown, doors: readonly Door[]): readonly Outsider[] {
  const { services, routers, request, traffic } = shown;
  const visitors = traffic.flatMap((each): Outsider[] =>
    each.target === undefined ? [] : [{ type: 'visitors', id: visitorsId(each.target), bar: each.target, traffic: each }],
  );
  const balanced = [
    ...routers.flatMap(({ key, address, hasBalancer }) => (hasBalancer ? { key, address } : [])),
    ...services.flatMap(({ key, balancer }) => (balancer === undefined ? [] : { key, address: balancer })),
  ];
  // The Ingresses of one controller share its load balancer.
  const balancers = balanced
    .filter(({ address }, index) => address === '' || balanced.findIndex((each) => each.address === address) === index)
    .map(({ key, address }): Outsider => ({ type: 'balancer', id: balancerId(key), bar: key, address }));

  const client = request?.route[0]?.type === 'outside' ? request.client : undefined;
  const hasEntrance = doors.length > 0 || balancers.length > 0 || routers.length > 0;
  const isClientShown = client !== undefined || (hasEntrance && visitors.length === 0);
  const clients: readonly Outsider[] = isClientShown ? [{ type: 'client', id: CLIENT, bar: undefined, client }] : [];
  return [...clients, ...visitors, ...balancers, ...externalHosts(shown)];
}
