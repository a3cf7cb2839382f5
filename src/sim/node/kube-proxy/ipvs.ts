// kube-proxy's setup in ipvs mode (models pkg/proxy/ipvs/proxier.go): a virtual server for each Service address and port, and a few
// iptables rules that match ipsets.
import { joinHostPort } from '../../net/endpoints.ts';
import { IP_SETS, filledSets } from './ip-sets.ts';
import type { Entries, IpSet } from './ip-sets.ts';
import { Table, comment } from './iptables-save.ts';
import { forwardRules, natTable } from './iptables.ts';
import { loopbackSources } from './service-ports.ts';
import type { ProxyNode, ProxyPort, Traffic } from './service-ports.ts';

interface VirtualServer {
  /** For example `10.96.0.10:53/UDP`. */
  readonly address: string;
  readonly scheduler: 'rr';
  /** 1 means persistent for `timeout` seconds. */
  readonly flags: 0 | 1;
  readonly timeout: number;
  readonly realServers: readonly { readonly address: string; readonly weight: 1 }[];
}
export interface IpvsRules {
  readonly virtualServers: readonly VirtualServer[];
  readonly ipsets: Readonly<Record<string, readonly string[]>>;
  /** Addresses bound to kube-ipvs0, so that the node accepts packets for them. */
  readonly dummyAddresses: readonly string[];
  readonly nat: string;
  readonly filter: string;
}

export function ipvsRules(ports: readonly ProxyPort[], node: ProxyNode): IpvsRules {
  const sets = filledSets(ports, node);
  const servers = new Map(ports.flatMap((port) => serversOf(port, node)).map((server) => [server.address, server]));
  return {
    virtualServers: [...servers.values()].sort((a, b) => (a.address < b.address ? -1 : 1)),
    ipsets: Object.fromEntries(sets),
    dummyAddresses: sets.get('KUBE-IPVS-IPS') ?? [],
    nat: natRules(sets, node),
    filter: filterRules(sets, ports, node),
  };
}

function serversOf(port: ProxyPort, node: ProxyNode): readonly VirtualServer[] {
  const { protocol, affinitySeconds, clusterIp, externalIps, loadBalancerIps, nodePort, cluster, local } = port;
  const server = (address: string, to: number, { policy }: Traffic): VirtualServer => ({
    address: `${joinHostPort({ address, port: to })}/${protocol.toUpperCase()}`,
    scheduler: 'rr',
    flags: affinitySeconds > 0 ? 1 : 0,
    timeout: affinitySeconds,
    // With traffic policy Local and no local endpoint, fall back to all endpoints so that this node's pods can still connect.
    realServers: (policy === 'local' && local.length > 0 ? local : cluster).map((target) => ({ address: joinHostPort(target), weight: 1 })),
  });
  return [
    server(clusterIp, port.port, port.internal),
    ...[...externalIps, ...loadBalancerIps].map((address) => server(address, port.port, port.external)),
    ...(nodePort > 0 ? [server(node.address, nodePort, port.external)] : []),
  ];
}

const inSet = (set: IpSet): string => `-m set --match-set ${set} ${IP_SETS[set].match}`;
const setComment = (set: IpSet): string => `${comment(IP_SETS[set].comment)} ${inSet(set)}`;

function natRules(sets: Entries, { family, podCidr }: ProxyNode): string {
  const table = natTable(['KUBE-NODE-PORT'], sets.has('KUBE-LOOP-BACK') ? [`${setComment('KUBE-LOOP-BACK')} -j MASQUERADE`] : []);
  /** Rules for empty sets are omitted. */
  const add = (chain: string, set: IpSet, ...rules: readonly string[]): void => {
    if (sets.has(set)) table.add(chain, ...rules);
  };
  add('KUBE-LOAD-BALANCER', 'KUBE-LOAD-BALANCER-LOCAL', `${setComment('KUBE-LOAD-BALANCER-LOCAL')} -j RETURN`);
  table.add('KUBE-LOAD-BALANCER', '-j KUBE-MARK-MASQ');
  for (const [protocol, name] of [
    ['tcp', 'TCP'],
    ['udp', 'UDP'],
    ['sctp', 'SCTP-HASH'],
  ] as const) {
    add('KUBE-NODE-PORT', `KUBE-NODE-PORT-LOCAL-${name}`, `-p ${protocol} ${setComment(`KUBE-NODE-PORT-LOCAL-${name}`)} -j RETURN`);
    add('KUBE-NODE-PORT', `KUBE-NODE-PORT-${name}`, `-p ${protocol} ${setComment(`KUBE-NODE-PORT-${name}`)} -j KUBE-MARK-MASQ`);
  }
  table.add('KUBE-SERVICES', `-s ${family === 'IPv6' ? '::1/128' : '127.0.0.0/8'} -j RETURN`);
  add('KUBE-SERVICES', 'KUBE-LOAD-BALANCER', `${setComment('KUBE-LOAD-BALANCER')} -j KUBE-LOAD-BALANCER`);
  add('KUBE-SERVICES', 'KUBE-CLUSTER-IP', `${setComment('KUBE-CLUSTER-IP')} ! -s ${podCidr} -j KUBE-MARK-MASQ`);
  add('KUBE-SERVICES', 'KUBE-EXTERNAL-IP', `${setComment('KUBE-EXTERNAL-IP')} -j KUBE-MARK-MASQ`);
  // Accept traffic from another machine, or to a local address.
  for (const set of ['KUBE-EXTERNAL-IP', 'KUBE-EXTERNAL-IP-LOCAL'] as const) {
    add(
      'KUBE-SERVICES',
      set,
      `${setComment(set)} -m physdev ! --physdev-is-in -m addrtype ! --src-type LOCAL -j ACCEPT`,
      `${setComment(set)} -m addrtype --dst-type LOCAL -j ACCEPT`,
    );
  }
  table.add('KUBE-SERVICES', '-m addrtype --dst-type LOCAL -j KUBE-NODE-PORT');
  for (const set of ['KUBE-CLUSTER-IP', 'KUBE-LOAD-BALANCER'] as const) add('KUBE-SERVICES', set, `${inSet(set)} -j ACCEPT`);
  return String(table);
}

function filterRules(sets: Entries, ports: readonly ProxyPort[], node: ProxyNode): string {
  const table = new Table('filter', ['INPUT', 'FORWARD', 'OUTPUT', 'KUBE-IPVS-OUT-FILTER', 'KUBE-PROXY-FIREWALL']);
  const firewall = `${comment('kube-proxy firewall rules')} -j KUBE-PROXY-FIREWALL`;
  table.add(
    'INPUT',
    `${comment('kubernetes ipvs access filter')} -j KUBE-IPVS-FILTER`,
    firewall,
    `${comment('kubernetes health check rules')} -j KUBE-NODE-PORT`,
  );
  table.add('FORWARD', firewall, `${comment('kubernetes forwarding rules')} -j KUBE-FORWARD`);
  table.add('OUTPUT', `${comment('kubernetes ipvs access filter')} -j KUBE-IPVS-OUT-FILTER`);
  if (sets.has('KUBE-LOAD-BALANCER-FW'))
    table.add('KUBE-PROXY-FIREWALL', `${setComment('KUBE-LOAD-BALANCER-FW')} -j KUBE-SOURCE-RANGES-FIREWALL`);
  for (const set of ['KUBE-LOAD-BALANCER-SOURCE-CIDR', 'KUBE-LOAD-BALANCER-SOURCE-IP'] as const) {
    if (sets.has(set)) table.add('KUBE-SOURCE-RANGES-FIREWALL', `${setComment(set)} -j RETURN`);
  }
  table.add('KUBE-SOURCE-RANGES-FIREWALL', '-j DROP');
  table.add('KUBE-IPVS-OUT-FILTER', ...ports.flatMap((port) => sourceDropRules(port, node)).sort());
  table.add('KUBE-FORWARD', ...forwardRules());
  table.add('KUBE-NODE-PORT', `${setComment('KUBE-HEALTH-CHECK-NODE-PORT')} -j ACCEPT`);
  // Other listeners on this node must not be reachable through Service addresses.
  for (const set of [
    'KUBE-LOAD-BALANCER',
    'KUBE-CLUSTER-IP',
    'KUBE-EXTERNAL-IP',
    'KUBE-EXTERNAL-IP-LOCAL',
    'KUBE-HEALTH-CHECK-NODE-PORT',
  ] as const)
    table.add('KUBE-IPVS-FILTER', `${inSet(set)} -j RETURN`);
  table.add('KUBE-IPVS-FILTER', `-m conntrack --ctstate NEW ${inSet('KUBE-IPVS-IPS')} -j REJECT`);
  return String(table);
}

/** A node outside the source ranges must not use the load balancer's addresses, although they are bound to it. */
function sourceDropRules(port: ProxyPort, node: ProxyNode): readonly string[] {
  const { protocol, loadBalancerIps, sourceRanges } = port;
  if (sourceRanges.length === 0 || loopbackSources(port, node).length > 0) return [];
  return loadBalancerIps.map((address) => `-s ${address} -m ipvs --vaddr ${address} --vproto ${protocol} --vport ${port.port} -j DROP`);
}
