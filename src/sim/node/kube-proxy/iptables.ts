// kube-proxy's rules in iptables mode (models pkg/proxy/iptables/proxier.go). A sync's output does not depend on the previous state,
// because unused chains are deleted.
import { portRules } from './iptables-port.ts';
import { MARK, Table, comment } from './iptables-save.ts';
import type { ProxyNode, ProxyPort } from './service-ports.ts';

/** Above this many endpoints, rule comments are omitted to reduce the load on the kernel. */
const LARGE_CLUSTER_ENDPOINTS = 1000;
const NEW = '-m conntrack --ctstate NEW';
export function iptablesRules(ports: readonly ProxyPort[], node: ProxyNode): { readonly nat: string; readonly filter: string } {
  const isLarge = ports.reduce((sum, { all }) => sum + all.length, 0) > LARGE_CLUSTER_ENDPOINTS;
  const [nat, filter] = [natTable(['KUBE-SERVICES', 'KUBE-NODEPORTS']), filterTable(node)];
  for (const port of ports)
    for (const [table, chain, rule] of portRules(port, node, isLarge)) (table === 'nat' ? nat : filter).add(chain, rule);
  // IPv6 cannot route from the loopback address to other addresses.
  const localhost = node.family === 'IPv6' ? ' ! -d ::1/128' : '';
  nat.add(
    'KUBE-SERVICES',
    `${comment('kubernetes service nodeports; NOTE: this must be the last rule in this chain')} -m addrtype --dst-type LOCAL${localhost} -j KUBE-NODEPORTS`,
  );
  return { nat: String(nat), filter: String(filter) };
}

/** Returns the nat rules that iptables and ipvs mode share. `beforeMasquerading` come first in KUBE-POSTROUTING. */
export function natTable(chains: readonly string[], beforeMasquerading: readonly string[] = []): Table {
  const table = new Table('nat', ['PREROUTING', 'INPUT', 'OUTPUT', 'POSTROUTING', ...chains]);
  for (const hook of ['PREROUTING', 'OUTPUT']) table.add(hook, `${comment('kubernetes service portals')} -j KUBE-SERVICES`);
  table.add('POSTROUTING', `${comment('kubernetes postrouting rules')} -j KUBE-POSTROUTING`);
  // Unmarked packets pass unchanged. Marked packets are unmarked and masqueraded.
  table.add(
    'KUBE-POSTROUTING',
    ...beforeMasquerading,
    `-m mark ! --mark ${MARK}/${MARK} -j RETURN`,
    `-j MARK --xor-mark ${MARK}`,
    `${comment('kubernetes service traffic requiring SNAT')} -j MASQUERADE --random-fully`,
  );
  table.add('KUBE-MARK-MASQ', `-j MARK --or-mark ${MARK}`);
  return table;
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
