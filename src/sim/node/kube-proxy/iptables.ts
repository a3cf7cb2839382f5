// kube-proxy's rules in iptables mode (models pkg/proxy/iptables/proxier.go). A sync's output does not depend on the previous state,
// because unused chains are deleted.
import { joinHostPort } from '../../net/endpoints.ts';
import type { Target } from '../../net/endpoints.ts';
import { MARK, Table, comment } from './iptables-save.ts';
import { digest, loopbackSources } from './service-ports.ts';
import type { ProxyNode, ProxyPort } from './service-ports.ts';

/** Above this many endpoints, rule comments are omitted to reduce the load on the kernel. */
const LARGE_CLUSTER_ENDPOINTS = 1000;
const MASQUERADE = '-j KUBE-MARK-MASQ';
const NEW = '-m conntrack --ctstate NEW';
const FROM_NODE = '-m addrtype --src-type LOCAL';

export function iptablesRules(ports: readonly ProxyPort[], node: ProxyNode): { readonly nat: string; readonly filter: string } {
  const isLarge = ports.reduce((sum, { all }) => sum + all.length, 0) > LARGE_CLUSTER_ENDPOINTS;
  const [nat, filter] = [natTable(), filterTable(node)];
  for (const port of ports) new PortRules(port, node, isLarge, nat, filter).write();
  // IPv6 cannot route from the loopback address to other addresses.
  const localhost = node.family === 'IPv6' ? ' ! -d ::1/128' : '';
  nat.add(
    'KUBE-SERVICES',
    `${comment('kubernetes service nodeports; NOTE: this must be the last rule in this chain')} -m addrtype --dst-type LOCAL${localhost} -j KUBE-NODEPORTS`,
  );
  return { nat: String(nat), filter: String(filter) };
}

function natTable(): Table {
  const table = new Table('nat', ['PREROUTING', 'INPUT', 'OUTPUT', 'POSTROUTING', 'KUBE-SERVICES', 'KUBE-NODEPORTS']);
  for (const hook of ['PREROUTING', 'OUTPUT']) table.add(hook, `${comment('kubernetes service portals')} -j KUBE-SERVICES`);
  table.add('POSTROUTING', `${comment('kubernetes postrouting rules')} -j KUBE-POSTROUTING`);
  table.add('KUBE-POSTROUTING', ...masqueradeRules());
  table.add('KUBE-MARK-MASQ', `-j MARK --or-mark ${MARK}`);
  return table;
}

/** Unmarked packets pass unchanged. Marked packets are unmarked and masqueraded. */
export function masqueradeRules(): readonly string[] {
  return [
    `-m mark ! --mark ${MARK}/${MARK} -j RETURN`,
    `-j MARK --xor-mark ${MARK}`,
    `${comment('kubernetes service traffic requiring SNAT')} -j MASQUERADE --random-fully`,
  ];
}

function filterTable({ family }: ProxyNode): Table {
  const table = new Table('filter', [
    'INPUT',
    'FORWARD',
    'OUTPUT',
    'KUBE-EXTERNAL-SERVICES',
    'KUBE-FIREWALL',
    'KUBE-NODEPORTS',
    'KUBE-PROXY-FIREWALL',
    'KUBE-SERVICES',
  ]);
  const firewall = `${NEW} ${comment('kubernetes load balancer firewall')} -j KUBE-PROXY-FIREWALL`;
  const external = `${NEW} ${comment('kubernetes externally-visible service portals')} -j KUBE-EXTERNAL-SERVICES`;
  const services = `${NEW} ${comment('kubernetes service portals')} -j KUBE-SERVICES`;
  table.add('INPUT', '-j KUBE-FIREWALL', firewall, `${comment('kubernetes health check service ports')} -j KUBE-NODEPORTS`, external);
  table.add('FORWARD', firewall, `${comment('kubernetes forwarding rules')} -j KUBE-FORWARD`, services, external);
  table.add('OUTPUT', '-j KUBE-FIREWALL', firewall, services);
  // Node ports on 127.0.0.1 need route_localnet, which would let neighbouring hosts reach localhost services.
  if (family === 'IPv4')
    table.add(
      'KUBE-FIREWALL',
      `${comment('block incoming localnet connections')} -d 127.0.0.0/8 ! -s 127.0.0.0/8 -m conntrack ! --ctstate RELATED,ESTABLISHED,DNAT -j DROP`,
    );
  table.add(
    'KUBE-FORWARD',
    '-m conntrack --ctstate INVALID -m nfacct --nfacct-name ct_state_invalid_dropped_pkts -j DROP',
    ...forwardRules(),
  );
  return table;
}

export function forwardRules(): readonly string[] {
  return [
    `${comment('kubernetes forwarding rules')} -m mark --mark ${MARK}/${MARK} -j ACCEPT`,
    `${comment('kubernetes forwarding conntrack rule')} -m conntrack --ctstate RELATED,ESTABLISHED -j ACCEPT`,
  ];
}

/** The rules for one port of a Service. */
class PortRules {
  private readonly port: ProxyPort;
  private readonly node: ProxyNode;
  private readonly isLarge: boolean;
  private readonly nat: Table;
  private readonly filter: Table;
  private readonly chains: Readonly<Record<'cluster' | 'local' | 'external' | 'firewall', string>>;

  constructor(port: ProxyPort, node: ProxyNode, isLarge: boolean, nat: Table, filter: Table) {
    this.port = port;
    this.node = node;
    this.isLarge = isLarge;
    this.nat = nat;
    this.filter = filter;
    const hash = digest(port.id + port.protocol, 16);
    this.chains = { cluster: `KUBE-SVC-${hash}`, local: `KUBE-SVL-${hash}`, external: `KUBE-EXT-${hash}`, firewall: `KUBE-FW-${hash}` };
  }

  write(): void {
    const {
      port: { id, clusterIp, internal, healthCheckNodePort, exists, isAccessible, cluster, local, reachable },
      chains,
    } = this;
    const toClusterIp = `${comment(`${id} cluster IP`)} ${this.to(clusterIp)}`;
    if (internal.verdict === 'accept') {
      this.nat.add('KUBE-SERVICES', `${toClusterIp} -j ${chains[internal.policy]}`);
      // Masquerade traffic from outside the pod CIDR, so that replies return through this node.
      this.nat.add(chains[internal.policy], `${toClusterIp} ! -s ${this.node.podCidr} ${MASQUERADE}`);
    } else this.writeRejectRule('KUBE-SERVICES', internal.verdict, this.to(clusterIp));
    this.writeExternal();
    if (healthCheckNodePort > 0)
      this.filter.add(
        'KUBE-NODEPORTS',
        `${comment(`${id} health check node port`)} -m tcp -p tcp --dport ${healthCheckNodePort} -j ACCEPT`,
      );
    if (exists && isAccessible) this.writeExternalChain();
    if (cluster.length > 0) this.writeBalancingRules(chains.cluster, cluster);
    if (local.length > 0) this.writeBalancingRules(chains.local, local);
    for (const target of reachable) this.writeEndpoint(target);
  }

  private to(address: string): string {
    const { protocol, port } = this.port;
    return `-m ${protocol} -p ${protocol} -d ${address} --dport ${port}`;
  }

  private writeRejectRule(chain: string, verdict: 'drop' | 'reject', match: string): void {
    this.filter.add(
      chain,
      `${comment(`${this.port.id} has no ${verdict === 'drop' ? 'local ' : ''}endpoints`)} ${match} -j ${verdict.toUpperCase()}`,
    );
  }

  /** Writes the rules for external IPs, load balancer IPs and the node port. */
  private writeExternal(): void {
    const {
      port: {
        id,
        protocol,
        externalIps,
        loadBalancerIps,
        sourceRanges,
        nodePort,
        exists,
        external: { verdict },
      },
      chains: { external, firewall },
    } = this;
    const hasFirewall = exists && sourceRanges.length > 0;
    const toNodePort = `-m ${protocol} -p ${protocol} --dport ${nodePort}`;
    if (exists) {
      for (const address of externalIps)
        this.nat.add('KUBE-SERVICES', `${comment(`${id} external IP`)} ${this.to(address)} -j ${external}`);
      for (const address of loadBalancerIps)
        this.nat.add('KUBE-SERVICES', `${comment(`${id} loadbalancer IP`)} ${this.to(address)} -j ${hasFirewall ? firewall : external}`);
      if (nodePort > 0 && this.node.family === 'IPv4')
        this.nat.add(
          'KUBE-NODEPORTS',
          `${comment(id)} -m ${protocol} -p ${protocol} -d 127.0.0.0/8 --dport ${nodePort} -m nfacct --nfacct-name localhost_nps_accepted_pkts -j ${external}`,
        );
      if (nodePort > 0) this.nat.add('KUBE-NODEPORTS', `${comment(id)} ${toNodePort} -j ${external}`);
    }
    if (verdict !== 'accept') {
      for (const address of [...externalIps, ...loadBalancerIps]) this.writeRejectRule('KUBE-EXTERNAL-SERVICES', verdict, this.to(address));
      if (nodePort > 0) this.writeRejectRule('KUBE-EXTERNAL-SERVICES', verdict, `-m addrtype --dst-type LOCAL ${toNodePort}`);
    }
    if (hasFirewall && loadBalancerIps.length > 0) this.writeFirewall();
  }

  /**
   * Traffic from outside the source ranges is not forwarded, so it hits the rule that drops packets still addressed to the load balancer.
   */
  private writeFirewall(): void {
    const {
      port: { id, loadBalancerIps, sourceRanges },
      chains: { external, firewall },
    } = this;
    for (const address of loadBalancerIps)
      this.filter.add('KUBE-PROXY-FIREWALL', `${comment(`${id} traffic not accepted by ${firewall}`)} ${this.to(address)} -j DROP`);
    for (const source of [...sourceRanges, ...loopbackSources(this.port, this.node)])
      this.nat.add(firewall, `${comment(`${id} loadbalancer IP`)} -s ${source} -j ${external}`);
    this.nat.add(firewall, comment(`other traffic to ${id} will be dropped by KUBE-PROXY-FIREWALL`));
  }

  private writeExternalChain(): void {
    const {
      port: {
        id,
        external: { policy, verdict },
      },
      chains,
    } = this;
    if (policy === 'cluster')
      this.nat.add(chains.external, `${comment(`masquerade traffic for ${id} external destinations`)} ${MASQUERADE}`);
    // Traffic policy Local applies only to external clients. Pods and the node itself can reach any endpoint.
    else
      this.nat.add(
        chains.external,
        `${comment(`pod traffic for ${id} external destinations`)} -s ${this.node.podCidr} -j ${chains.cluster}`,
        `${comment(`masquerade LOCAL traffic for ${id} external destinations`)} ${FROM_NODE} ${MASQUERADE}`,
        `${comment(`route LOCAL traffic for ${id} external destinations`)} ${FROM_NODE} -j ${chains.cluster}`,
      );
    if (verdict === 'accept') this.nat.add(chains.external, `-j ${chains[policy]}`);
  }

  private chainOf(target: Target): string {
    return `KUBE-SEP-${digest(this.port.id + this.port.protocol + joinHostPort(target), 16)}`;
  }

  private commentArgument(text: string): string {
    return this.isLarge ? '' : `${comment(text)} `;
  }

  /** Writes one rule per endpoint, with probabilities that make all endpoints equally likely. */
  private writeBalancingRules(chain: string, targets: readonly Target[]): void {
    const { id, affinitySeconds } = this.port;
    const named = targets.map((target) => ({ to: this.chainOf(target), text: this.commentArgument(`${id} -> ${joinHostPort(target)}`) }));
    if (affinitySeconds > 0)
      this.nat.add(
        chain,
        ...named.map(({ to, text }) => `${text}-m recent --name ${to} --rcheck --seconds ${affinitySeconds} --reap -j ${to}`),
      );
    this.nat.add(
      chain,
      ...named.map(({ to, text }, i) => {
        const left = targets.length - i;
        return `${text}${left > 1 ? `-m statistic --mode random --probability ${(1 / left).toFixed(10)} ` : ''}-j ${to}`;
      }),
    );
  }

  private writeEndpoint(target: Target): void {
    const { id, protocol, affinitySeconds } = this.port;
    const chain = this.chainOf(target);
    this.nat.add(
      chain,
      `${this.commentArgument(id)}-s ${target.address} ${MASQUERADE}`,
      `${this.commentArgument(id)}${affinitySeconds > 0 ? `-m recent --name ${chain} --set ` : ''}-m ${protocol} -p ${protocol} -j DNAT --to-destination ${joinHostPort(target)}`,
    );
  }
}
