// The ipsets that the rules of ipvs mode match against, and what belongs in each.
import { loopbackSources } from './service-ports.ts';
import type { ProxyNode, ProxyPort } from './service-ports.ts';

/** The entries that one Service port contributes to a set. */
type Source = (port: ProxyPort, node: ProxyNode) => readonly string[];

/** `match` selects the packet fields that are looked up. */
interface IpSetInfo {
  readonly match: 'dst' | 'dst,dst' | 'dst,dst,src';
  readonly comment: string;
  readonly entries: Source;
}

const at = (address: string, { protocol, port }: ProxyPort): string => `${address},${protocol}:${port}`;
const isLocal = (port: ProxyPort): boolean => port.external.policy === 'local';
const external: Source = (port) => port.externalIps.map((address) => at(address, port));
const balanced: Source = (port) => port.loadBalancerIps.map((address) => at(address, port));

function only(holds: (port: ProxyPort) => boolean, source: Source): Source {
  return (port, node) => (holds(port) ? source(port, node) : []);
}

function nodePorts(protocol: string): Source {
  return only(
    (port) => port.protocol === protocol && port.nodePort !== 0,
    ({ nodePort }, { address }) => [protocol === 'sctp' ? `${address},sctp:${nodePort}` : String(nodePort)],
  );
}

export const IP_SETS = {
  'KUBE-LOOP-BACK': {
    match: 'dst,dst,src',
    comment: 'Kubernetes endpoints dst ip:port, source ip for solving hairpin purpose',
    entries: ({ all, protocol }, { node }) =>
      all.filter((target) => target.node === node).map(({ address, port }) => `${address},${protocol}:${port},${address}`),
  },
  'KUBE-CLUSTER-IP': {
    match: 'dst,dst',
    comment: 'Kubernetes service cluster ip + port for masquerade purpose',
    entries: (port) => [at(port.clusterIp, port)],
  },
  'KUBE-EXTERNAL-IP': {
    match: 'dst,dst',
    comment: 'Kubernetes service external ip + port for masquerade and filter purpose',
    entries: only((port) => !isLocal(port), external),
  },
  'KUBE-EXTERNAL-IP-LOCAL': {
    match: 'dst,dst',
    comment: 'Kubernetes service external ip + port with externalTrafficPolicy=local',
    entries: only(isLocal, external),
  },
  'KUBE-LOAD-BALANCER': { match: 'dst,dst', comment: 'Kubernetes service lb portal', entries: balanced },
  'KUBE-LOAD-BALANCER-LOCAL': {
    match: 'dst,dst',
    comment: 'Kubernetes service load balancer ip + port with externalTrafficPolicy=local',
    entries: only(isLocal, balanced),
  },
  'KUBE-LOAD-BALANCER-FW': {
    match: 'dst,dst',
    comment: 'Kubernetes service load balancer ip + port for load balancer with sourceRange',
    entries: only(({ sourceRanges }) => sourceRanges.length > 0, balanced),
  },
  'KUBE-LOAD-BALANCER-SOURCE-IP': {
    match: 'dst,dst,src',
    comment: 'Kubernetes service load balancer ip + port + source IP for packet filter purpose',
    entries: (port, node) => loopbackSources(port, node).map((address) => `${at(address, port)},${address}`),
  },
  'KUBE-LOAD-BALANCER-SOURCE-CIDR': {
    match: 'dst,dst,src',
    comment: 'Kubernetes service load balancer ip + port + source cidr for packet filter purpose',
    entries: (port, node) => balanced(port, node).flatMap((entry) => port.sourceRanges.map((range) => `${entry},${range}`)),
  },
  'KUBE-NODE-PORT-TCP': { match: 'dst', comment: 'Kubernetes nodeport TCP port for masquerade purpose', entries: nodePorts('tcp') },
  'KUBE-NODE-PORT-LOCAL-TCP': {
    match: 'dst',
    comment: 'Kubernetes nodeport TCP port with externalTrafficPolicy=local',
    entries: only(isLocal, nodePorts('tcp')),
  },
  'KUBE-NODE-PORT-UDP': { match: 'dst', comment: 'Kubernetes nodeport UDP port for masquerade purpose', entries: nodePorts('udp') },
  'KUBE-NODE-PORT-LOCAL-UDP': {
    match: 'dst',
    comment: 'Kubernetes nodeport UDP port with externalTrafficPolicy=local',
    entries: only(isLocal, nodePorts('udp')),
  },
  'KUBE-NODE-PORT-SCTP-HASH': {
    match: 'dst,dst',
    comment: "Kubernetes nodeport SCTP port for masquerade purpose with type 'hash ip:port'",
    entries: nodePorts('sctp'),
  },
  'KUBE-NODE-PORT-LOCAL-SCTP-HASH': {
    match: 'dst,dst',
    comment: "Kubernetes nodeport SCTP port with externalTrafficPolicy=local with type 'hash ip:port'",
    entries: only(isLocal, nodePorts('sctp')),
  },
  'KUBE-HEALTH-CHECK-NODE-PORT': {
    match: 'dst',
    comment: 'Kubernetes health check node port',
    entries: ({ healthCheckNodePort }) => (healthCheckNodePort ? [String(healthCheckNodePort)] : []),
  },
  'KUBE-IPVS-IPS': {
    match: 'dst',
    comment: 'Addresses on the ipvs interface',
    entries: (port, node) => [
      port.clusterIp,
      ...[...port.externalIps, ...port.loadBalancerIps].filter((address) => address !== node.address),
    ],
  },
} as const satisfies Readonly<Record<string, IpSetInfo>>;
export type IpSet = keyof typeof IP_SETS;
export type Entries = ReadonlyMap<IpSet, readonly string[]>;

/** The sets that are not empty. Names and entries are sorted. */
export function filledSets(ports: readonly ProxyPort[], node: ProxyNode): Entries {
  const names = (Object.keys(IP_SETS) as IpSet[]).sort();
  const sets = names.map((name) => [name, [...new Set(ports.flatMap((port) => IP_SETS[name].entries(port, node)))].sort()] as const);
  return new Map(sets.filter(([, entries]) => entries.length > 0));
}
