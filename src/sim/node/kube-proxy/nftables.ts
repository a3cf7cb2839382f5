// kube-proxy's rules in nftables mode (models pkg/proxy/nftables/proxier.go). Maps dispatch an address and port directly to the Service's
// chain, regardless of the number of Services.
import { joinHostPort } from '../../net/endpoints.ts';
import type { Target } from '../../net/endpoints.ts';
import { MARK } from './iptables-save.ts';
import { NftTable } from './nft-table.ts';
import { digest, loopbackSources } from './service-ports.ts';
import type { ProxyNode, ProxyPort } from './service-ports.ts';

const NAME_MAX = 240;
const MASQUERADE = `mark set mark or ${MARK}`;
const FROM_NODE = 'fib saddr type local';

/** `before` is the table from the previous sync. */
export function nftablesRules(ports: readonly ProxyPort[], node: ProxyNode, before?: NftTable): NftTable {
  const ip = node.family === 'IPv6' ? 'ip6' : 'ip';
  const table = new NftTable(ip);
  addBase(table, node, ip);
  for (const port of ports) new PortChains(port, node, ip, table).write();
  if (before) table.carryOver(before);
  return table;
}

const HOOKS = [
  ['filter-prerouting-pre-dnat', 'filter', 'prerouting', -110, ['ct state new jump firewall-check']],
  ['filter-output-pre-dnat', 'filter', 'output', -110, ['ct state new jump firewall-check']],
  ['filter-input', 'filter', 'input', 0, ['ct state new jump nodeport-endpoints-check', 'ct state new jump service-endpoints-check']],
  ['filter-forward', 'filter', 'forward', 0, ['ct state new jump service-endpoints-check', 'ct state new jump cluster-ips-check']],
  ['filter-output', 'filter', 'output', 0, ['ct state new jump service-endpoints-check', 'ct state new jump cluster-ips-check']],
  ['nat-prerouting', 'nat', 'prerouting', -100, ['jump services']],
  ['nat-output', 'nat', 'output', -100, ['jump services']],
  ['nat-postrouting', 'nat', 'postrouting', 100, ['jump masquerading']],
] as const;

/** Adds the chains and sets that exist without any Service. */
function addBase(table: NftTable, { family, address, podCidr, serviceCidr }: ProxyNode, ip: string): void {
  const type = family === 'IPv6' ? 'ipv6_addr' : 'ipv4_addr';
  const destination = `${ip} daddr . meta l4proto . th dport vmap`;
  const toNodePort = `${ip} daddr @nodeport-ips meta l4proto . th dport vmap`;
  for (const [name, kind, hook, priority, rules] of HOOKS) table.chain(name, `type ${kind} hook ${hook} priority ${priority}`, ...rules);
  table.container('set', 'cluster-ips', `type ${type} ; comment "Active ClusterIPs"`);
  table.container(
    'set',
    'hairpin-connections',
    `type ${type} . ${type} . inet_proto . inet_service ; comment "service hairpin connections"`,
  );
  table.container('set', 'nodeport-ips', `type ${type} ; comment "IPs that accept NodePort traffic"`);
  table.container(
    'map',
    'firewall-ips',
    `type ${type} . inet_proto . inet_service : verdict ; comment "destinations that are subject to LoadBalancerSourceRanges"`,
  );
  table.container(
    'map',
    'no-endpoint-nodeports',
    'type inet_proto . inet_service : verdict ; comment "vmap to drop or reject packets to service nodeports with no endpoints"',
  );
  table.container(
    'map',
    'no-endpoint-services',
    `type ${type} . inet_proto . inet_service : verdict ; comment "vmap to drop or reject packets to services with no endpoints"`,
  );
  table.container(
    'map',
    'service-ips',
    `type ${type} . inet_proto . inet_service : verdict ; comment "ClusterIP, ExternalIP and LoadBalancer IP traffic"`,
  );
  table.container('map', 'service-nodeports', 'type inet_proto . inet_service : verdict ; comment "NodePort traffic"');
  table.element('nodeport-ips', address);
  table.rule('cluster-ips-check', `${ip} daddr @cluster-ips reject comment "Reject traffic to invalid ports of ClusterIPs"`);
  if (serviceCidr !== '')
    table.rule('cluster-ips-check', `${ip} daddr { ${serviceCidr} } drop comment "Drop traffic to unallocated ClusterIPs"`);
  table.rule('firewall-check', `${destination} @firewall-ips`);
  table.rule(
    'masquerading',
    `mark and ${MARK} != 0 mark set mark xor ${MARK} masquerade fully-random`,
    `ct status dnat ${ip} saddr . ${ip} daddr . meta l4proto . th dport @hairpin-connections masquerade fully-random`,
  );
  table.rule('nodeport-endpoints-check', `${toNodePort} @no-endpoint-nodeports`);
  table.chain('reject-chain', 'comment "helper for @no-endpoint-services / @no-endpoint-nodeports"', 'reject');
  table.rule('service-endpoints-check', `${destination} @no-endpoint-services`);
  table.rule(
    'services',
    `${ip} daddr @cluster-ips ${ip} saddr != ${podCidr} ${MASQUERADE} comment "masquerade clusterIP traffic from outside cluster"`,
    `${destination} @service-ips`,
    `${toNodePort} @service-nodeports`,
  );
}

/** Prefixes a hash, so that a truncated name stays unique. */
function hashedName(text: string): string {
  const name = `${digest(text, 8)}-${text}`;
  return name.length > NAME_MAX ? `${name.slice(0, NAME_MAX - 3)}...` : name;
}

/** The chains for one port of a Service, and the elements that lead to them. */
class PortChains {
  private readonly port: ProxyPort;
  private readonly node: ProxyNode;
  private readonly ip: string;
  private readonly table: NftTable;
  private readonly name: string;
  private readonly chains: Readonly<Record<'cluster' | 'local' | 'external' | 'firewall', string>>;

  constructor(port: ProxyPort, node: ProxyNode, ip: string, table: NftTable) {
    this.port = port;
    this.node = node;
    this.ip = ip;
    this.table = table;
    this.name = `${port.namespace}/${port.service}/${port.protocol}/${port.portName}`;
    const base = hashedName(this.name);
    this.chains = { cluster: `service-${base}`, local: `local-${base}`, external: `external-${base}`, firewall: `firewall-${base}` };
  }

  write(): void {
    const {
      port: {
        protocol,
        clusterIp,
        internal,
        external,
        externalIps,
        loadBalancerIps,
        nodePort,
        isAccessible,
        exists,
        cluster,
        local,
        reachable,
        affinitySeconds,
      },
      table,
      chains,
    } = this;
    for (const { address, port, node } of reachable)
      if (node === this.node.node) table.element('hairpin-connections', `${address} . ${address} . ${protocol} . ${port}`);
    table.element('cluster-ips', clusterIp);
    const to = (address: string): string => `${address} . ${protocol} . ${this.port.port}`;
    if (internal.verdict === 'accept') table.element('service-ips', to(clusterIp), `goto ${chains[internal.policy]}`);
    else this.addRejectElement('no-endpoint-services', to(clusterIp), internal.verdict);
    const outside = [...externalIps, ...loadBalancerIps].map((address) => ['services', to(address)] as const);
    for (const [kind, key] of nodePort > 0 ? [...outside, ['nodeports', `${protocol} . ${nodePort}`] as const] : outside) {
      if (exists) table.element(kind === 'services' ? 'service-ips' : 'service-nodeports', key, `goto ${chains.external}`);
      if (external.verdict !== 'accept') this.addRejectElement(`no-endpoint-${kind}`, key, external.verdict);
    }
    if (this.port.sourceRanges.length > 0 && loadBalancerIps.length > 0) this.writeFirewall(loadBalancerIps.map(to));
    if (exists && isAccessible) this.writeExternalChain();
    if (cluster.length > 0) this.writeBalancingRule(chains.cluster, cluster);
    if (local.length > 0) this.writeBalancingRule(chains.local, local);
    if (affinitySeconds > 0) for (const target of reachable) this.writeEndpoint(target);
  }

  private addRejectElement(map: string, key: string, verdict: 'drop' | 'reject'): void {
    this.table.element(map, key, verdict === 'drop' ? 'drop' : 'goto reject-chain', this.port.id);
  }

  private writeFirewall(keys: readonly string[]): void {
    const { firewall } = this.chains;
    for (const key of keys) this.table.element('firewall-ips', key, `goto ${firewall}`);
    this.table.rule(
      firewall,
      `${this.ip} saddr != { ${[...this.port.sourceRanges, ...loopbackSources(this.port, this.node)].join(' , ')} } drop`,
    );
  }

  private writeExternalChain(): void {
    const {
      port: {
        external: { policy, verdict },
      },
      chains,
      table,
    } = this;
    if (policy === 'cluster') table.rule(chains.external, `${MASQUERADE} comment "masquerade"`);
    else
      table.rule(
        chains.external,
        `${this.ip} saddr ${this.node.podCidr} goto ${chains.cluster} comment "short-circuit pod traffic"`,
        `${FROM_NODE} ${MASQUERADE} comment "masquerade local traffic"`,
        `${FROM_NODE} goto ${chains.cluster} comment "short-circuit local traffic"`,
      );
    if (verdict === 'accept') table.rule(chains.external, `goto ${chains[policy]}`);
  }

  private nameOf({ address, port }: Target): string {
    return hashedName(`${this.name}__${address.replaceAll(':', '.')}/${port}`);
  }

  /** Writes one rule for all endpoints. Endpoints get their own chains only with session affinity. */
  private writeBalancingRule(chain: string, targets: readonly Target[]): void {
    const {
      port: { protocol, affinitySeconds },
      ip,
      table,
    } = this;
    const numbered = (texts: readonly string[]): string => `{ ${texts.map((text, i) => `${i} : ${text}`).join(' , ')} }`;
    const random = `numgen random mod ${targets.length}`;
    if (affinitySeconds === 0) {
      table.rule(
        chain,
        `meta l4proto ${protocol} dnat ${ip} addr . port to ${random} map ${numbered(targets.map(({ address, port }) => `${address} . ${port}`))}`,
      );
      return;
    }
    const names = targets.map((target) => this.nameOf(target));
    table.rule(
      chain,
      ...names.map((name) => `${ip} saddr @affinity-${name} goto endpoint-${name}`),
      `${random} vmap ${numbered(names.map((name) => `goto endpoint-${name}`))}`,
    );
  }

  private writeEndpoint(target: Target): void {
    const {
      port: { protocol, affinitySeconds },
      ip,
      table,
    } = this;
    const name = this.nameOf(target);
    table.container(
      'set',
      `affinity-${name}`,
      `type ${ip === 'ip6' ? 'ipv6_addr' : 'ipv4_addr'} ; flags dynamic,timeout ; timeout ${affinitySeconds}s`,
    );
    table.rule(`endpoint-${name}`, `update @affinity-${name} { ${ip} saddr }`, `meta l4proto ${protocol} dnat to ${joinHostPort(target)}`);
  }
}
