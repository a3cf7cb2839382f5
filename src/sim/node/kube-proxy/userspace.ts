// The rules of kube-proxy's userspace mode, which was removed in 1.26. They only divert a Service's traffic to a port of the proxy process.
import { Table, comment } from './iptables-save.ts';
import { digest } from './service-ports.ts';
import type { ProxyNode, ProxyPort } from './service-ports.ts';

const FIRST_EPHEMERAL_PORT = 32_768;
const EPHEMERAL_PORTS = 28_232;

/** Returns the local port on which the proxy process listens for a Service port. */
export function userspacePort(id: string): number {
  return FIRST_EPHEMERAL_PORT + (Number.parseInt(digest(id, 6), 36) % EPHEMERAL_PORTS);
}

export function userspaceRules(ports: readonly ProxyPort[], node: ProxyNode): string {
  const chains = ['KUBE-NODEPORT-CONTAINER', 'KUBE-NODEPORT-HOST', 'KUBE-PORTALS-CONTAINER', 'KUBE-PORTALS-HOST'];
  const nat = new Table('nat', ['PREROUTING', 'INPUT', 'OUTPUT', 'POSTROUTING', ...chains]);
  for (const [hook, origin] of [
    ['PREROUTING', 'CONTAINER'],
    ['OUTPUT', 'HOST'],
  ] as const) {
    nat.add(hook, `${comment('handle ClusterIPs')} -j KUBE-PORTALS-${origin}`);
    nat.add(hook, `-m addrtype --dst-type LOCAL ${comment('handle service NodePorts')} -j KUBE-NODEPORT-${origin}`);
    for (const { id, protocol, port, nodePort, clusterIp, externalIps, loadBalancerIps } of ports) {
      const local = userspacePort(id);
      const action = origin === 'HOST' ? `DNAT --to-destination ${node.address}:${local}` : `REDIRECT --to-ports ${local}`;
      const rule = (to: number): string => `-p ${protocol} ${comment(id)} -m ${protocol} --dport ${to} -j ${action}`;
      for (const address of [clusterIp, ...externalIps, ...loadBalancerIps])
        nat.add(`KUBE-PORTALS-${origin}`, `-d ${address}/32 ${rule(port)}`);
      if (nodePort > 0) nat.add(`KUBE-NODEPORT-${origin}`, rule(nodePort));
    }
  }
  return String(nat);
}
