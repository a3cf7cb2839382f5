// Reads from a logged connection what the Cluster picture writes beside the legs of a call.
import type { Arrival, RequestStop } from '#protocol/cluster.ts';
import { POD_NETWORK_STYLES } from '#sim/node/network/pod-networks.ts';
import { denies } from '#sim/node/network/policies.ts';
import type { Connection, NetworkState } from '../../connections/network-state.ts';

/** Returns the policies that let a connection pass, or that would have stopped it if the network plugin enforced them. */
function policyOf({ route }: Connection, { podNetwork }: NetworkState): Arrival['policy'] {
  const { policy } = route.facts ?? {};
  const sides = policy ? [policy.egress, policy.ingress] : [];
  const denial = sides.find(denies);
  const isEnforced = POD_NETWORK_STYLES[podNetwork].enforcesPolicy;
  if (denial) return isEnforced ? undefined : { verdict: 'ignored', names: denial.selecting };

  const names = [...new Set(sides.flatMap(({ allowing }) => allowing))];
  return isEnforced && names.length > 0 ? { verdict: 'allowed', names } : undefined;
}

function transitOf({ node, request, route }: Connection, network: NetworkState): Arrival['transit'] {
  const { server } = route.facts ?? {};
  if (!server || request.pod === '' || request.client === network.nodeAddress(node)) return undefined;

  const { bridge, tunnel } = POD_NETWORK_STYLES[network.podNetwork];
  const isLeaving = server.node === '';
  const isTunnelled = tunnel !== undefined && !isLeaving && server.node !== node;
  return {
    nodes: isLeaving || server.node === node ? [node] : [node, server.node],
    hasBridge: bridge !== '',
    source: request.client,
    seenSource: isLeaving ? network.nodeAddress(node) : server.source,
    destination: server.end.address,
    ...(isTunnelled && { tunnel: { protocol: tunnel.protocol, from: network.nodeAddress(node), to: network.nodeAddress(server.node) } }),
  };
}

/** Adds to the stops of one connection the address that its client called, and how it reached its server. */
export function withArrivals(stops: readonly RequestStop[], connection: Connection, network: NetworkState): readonly RequestStop[] {
  const { request, route } = connection;
  const { match, server } = route.facts ?? {};
  const { host, port } = request.dial;
  const portText = port > 0 ? `:${port}` : '';

  // The lookups of further tiers are not drawn, so their calls go by the name.
  const called = request.proxiedFor === undefined ? (route.addresses[0] ?? host) : host;
  const atFirst: Arrival = { address: called + portText };
  const atLast: Arrival = server
    ? { port: server.port, among: match?.targets.length, policy: policyOf(connection, network), transit: transitOf(connection, network) }
    : {};

  return stops.map((stop, index) => ({ ...stop, arrival: { ...(index === 0 && atFirst), ...(index === stops.length - 1 && atLast) } }));
}
