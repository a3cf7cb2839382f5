// Selects the endpoints of a Service that a node may use (models pkg/proxy: topology.go and endpointslicecache.go). Both connection routing
// and kube-proxy's rules are derived from this.
import type { Endpoint, EndpointSlice, ServicePort } from '../api/generated/types.ts';

export interface Target {
  readonly address: string;
  readonly port: number;
  readonly node: string;
}
/** The origin of a connection. */
export interface TrafficOrigin {
  readonly node: string;
  readonly zone: string;
}
export interface UsableEndpoints {
  /** All endpoints in the slices, ready or not. */
  readonly all: readonly Target[];
  /** Endpoints for traffic policy Cluster, after applying topology hints. */
  readonly cluster: readonly Target[];
  /** The endpoints on this node, for traffic policy Local. */
  readonly local: readonly Target[];
  /** Whether any node has a usable endpoint. */
  readonly exists: boolean;
}

interface PortEndpoint extends Target {
  readonly endpoint: Endpoint;
}

const isReady = ({ endpoint: { conditions } }: PortEndpoint): boolean => conditions?.ready !== false;
/** Terminating endpoints that are still serving, used as a last resort. */
const isServingTerminating = ({ endpoint: { conditions } }: PortEndpoint): boolean =>
  conditions?.serving !== false && conditions?.terminating === true;

/** Returns the endpoints of a Service port, matched by port name and protocol. */
export function usableEndpoints(
  slices: readonly EndpointSlice[],
  port: Pick<ServicePort, 'name' | 'protocol'>,
  from: TrafficOrigin,
): UsableEndpoints {
  const all = portEndpoints(slices, port);
  const ready = all.filter(isReady);
  const leaving = all.filter(isServingTerminating);
  const near = ready.filter(({ node }) => node === from.node);
  return {
    all,
    cluster: ready.length > 0 ? applyTopologyHints(ready, from) : leaving,
    local: near.length > 0 ? near : leaving.filter(({ node }) => node === from.node),
    exists: ready.length + leaving.length > 0,
  };
}

/** Returns the nodes that have a ready endpoint on any port. */
export function readyNodes(slices: readonly EndpointSlice[]): readonly string[] {
  const ready = slices.flatMap(({ endpoints }) => endpoints ?? []).filter(({ conditions }) => conditions?.ready !== false);
  return [...new Set(ready.map(({ nodeName = '' }) => nodeName))];
}

/** Counts the ready endpoints on a node. */
export function countReadyOnNode(slices: readonly EndpointSlice[], node: string): number {
  const there = slices
    .flatMap(({ endpoints }) => endpoints ?? [])
    .filter((each) => each.nodeName === node && each.conditions?.ready !== false);
  return new Set(there.flatMap(({ addresses }) => addresses)).size;
}

/** Formats `10.244.1.2:80` or `[fd00::2]:80`. */
export function joinHostPort({ address, port }: Pick<Target, 'address' | 'port'>): string {
  return address.includes(':') ? `[${address}]:${port}` : `${address}:${port}`;
}

/** Returns `address:port` of a Service port's ready endpoints, for clients that connect to pods directly. */
export function readyAddresses(slices: readonly EndpointSlice[], { name = '' }: ServicePort): readonly string[] {
  const ready = slices.flatMap(({ ports, endpoints }) => {
    const port = ports?.find((each) => (each.name ?? '') === name)?.port;
    return (endpoints ?? []).flatMap(({ addresses: [address], conditions }) =>
      port && address !== undefined && conditions?.ready !== false ? [joinHostPort({ address, port })] : [],
    );
  });
  return [...new Set(ready)].sort();
}

/** Returns a port's endpoints, sorted as strings like kube-proxy's rules. A pod moving between slices can appear in both. */
function portEndpoints(
  slices: readonly EndpointSlice[],
  { name = '', protocol = 'TCP' }: Pick<ServicePort, 'name' | 'protocol'>,
): readonly PortEndpoint[] {
  const known = new Map<string, PortEndpoint>();
  for (const { ports, endpoints } of slices) {
    for (const { port } of ports?.filter((each) => each.name === name && each.protocol === protocol) ?? []) {
      if (!port) continue;
      for (const endpoint of endpoints ?? []) {
        const [address] = endpoint.addresses;
        if (address === undefined) continue;
        const target = { address, port, node: endpoint.nodeName ?? '', endpoint };
        const key = joinHostPort(target);
        if (!known.has(key) || endpoint.conditions?.terminating !== true) known.set(key, target);
      }
    }
  }
  return [...known].sort(([a], [b]) => (a < b ? -1 : 1)).map(([, target]) => target);
}

/** Filters by topology hints. They only apply if every ready endpoint has a hint and at least one names this node, or else its zone. */
function applyTopologyHints(ready: readonly PortEndpoint[], { node, zone }: TrafficOrigin): readonly PortEndpoint[] {
  for (const [list, name] of [
    ['forNodes', node],
    ['forZones', zone],
  ] as const) {
    const hinted = ready.filter(({ endpoint }) => endpoint.hints?.[list]?.some((hint) => hint.name === name));
    if (hinted.length > 0 && ready.every(({ endpoint }) => (endpoint.hints?.[list]?.length ?? 0) > 0)) return hinted;
  }
  return ready;
}
