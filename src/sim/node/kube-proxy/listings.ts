// A node's rules as iptables-save, ipvsadm and nft print them.
import { joinHostPort } from '../../net/endpoints.ts';
import type { RulesListing } from '../../wire/network.ts';
import type { ServiceTable } from '../network/service-table.ts';
import { iptablesRules } from './iptables.ts';
import { ipvsRules } from './ipvs.ts';
import { nftablesRules } from './nftables.ts';
import { proxyPorts } from './service-ports.ts';
import type { ProxyNode, ProxyPort } from './service-ports.ts';
import { userspaceRules } from './userspace.ts';

const IPVS_HEADER = `IP Virtual Server version 1.2.1 (size=4096)
Prot LocalAddress:Port Scheduler Flags
  -> RemoteAddress:Port           Forward Weight ActiveConn InActConn
`;

/** Returns a tool's listing of the rules. It has none if the tool belongs to another proxy mode. */
export function listRules(listing: RulesListing, table: ServiceTable, node: ProxyNode, nowUs: number): string {
  const { rules } = table;
  const ports = proxyPorts(rules, node);
  if (listing === 'ipvs') return IPVS_HEADER + (rules.mode === 'ipvs' ? listVirtualServers(ports, table, node, nowUs) : '');
  if (rules.services.length === 0) return '';
  if (listing === 'nftables') return rules.mode === 'nftables' ? nftablesRules(ports, node).list() : '';
  if (rules.mode === 'nftables') return '';
  if (rules.mode === 'userspace') return userspaceRules(ports, node);
  const { filter, nat } = rules.mode === 'ipvs' ? ipvsRules(ports, node) : iptablesRules(ports, node);
  return filter + nat;
}

function listVirtualServers(ports: readonly ProxyPort[], table: ServiceTable, node: ProxyNode, nowUs: number): string {
  const servers = ports.flatMap((port) =>
    ipvsRules([port], node).virtualServers.map(({ address, timeout, realServers }) => {
      const [at = '', protocol = ''] = address.split('/');
      const isClusterIp = at === joinHostPort({ address: port.clusterIp, port: port.port });
      const reals = realServers.map((real) => {
        const inactive = isClusterIp ? table.recentConnections(port.id, real.address, nowUs) : 0;
        return `  -> ${real.address.padEnd(28)} Masq    ${String(real.weight).padEnd(6)} 0          ${String(inactive).padEnd(10)}\n`;
      });
      return `${protocol.padEnd(4)} ${at} ${table.rules.scheduler}${timeout > 0 ? ` persistent ${timeout}` : ''}\n${reals.join('')}`;
    }),
  );
  return servers.sort().join('');
}
