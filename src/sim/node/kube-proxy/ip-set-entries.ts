// The entries that a Service port adds to the ipsets of ipvs mode.
import type { IpSet } from './ip-sets.ts';
import { loopbackSources } from './service-ports.ts';
import type { ProxyNode, ProxyPort } from './service-ports.ts';

export type Entries = Map<IpSet, Set<string>>;

export function addEntries(sets: Entries, port: ProxyPort, node: ProxyNode): void {
  const { protocol, clusterIp, externalIps, loadBalancerIps, sourceRanges, nodePort, healthCheckNodePort, external } = port;
  const add = (set: IpSet, ...entries: readonly (string | number)[]): void => {
    if (entries.length > 0) sets.set(set, new Set([...(sets.get(set) ?? []), ...entries.map(String)]));
  };
  const at = (address: string): string => `${address},${protocol}:${port.port}`;
  const isLocal = external.policy === 'local';
  add(
    'KUBE-LOOP-BACK',
    ...port.all
      .filter((target) => target.node === node.node)
      .map((target) => `${target.address},${protocol}:${target.port},${target.address}`),
  );
  add('KUBE-CLUSTER-IP', at(clusterIp));
  add('KUBE-IPVS-IPS', clusterIp, ...[...externalIps, ...loadBalancerIps].filter((address) => address !== node.address));
  add(isLocal ? 'KUBE-EXTERNAL-IP-LOCAL' : 'KUBE-EXTERNAL-IP', ...externalIps.map(at));
  add('KUBE-LOAD-BALANCER', ...loadBalancerIps.map(at));
  if (isLocal) add('KUBE-LOAD-BALANCER-LOCAL', ...loadBalancerIps.map(at));
  if (sourceRanges.length > 0) add('KUBE-LOAD-BALANCER-FW', ...loadBalancerIps.map(at));
  add('KUBE-LOAD-BALANCER-SOURCE-CIDR', ...loadBalancerIps.flatMap((address) => sourceRanges.map((range) => `${at(address)},${range}`)));
  add('KUBE-LOAD-BALANCER-SOURCE-IP', ...loopbackSources(port, node).map((address) => `${at(address)},${address}`));
  if (nodePort > 0) {
    const [name, entry] =
      protocol === 'sctp'
        ? (['SCTP-HASH', `${node.address},sctp:${nodePort}`] as const)
        : ([protocol === 'udp' ? 'UDP' : 'TCP', nodePort] as const);
    add(`KUBE-NODE-PORT-${name}`, entry);
    if (isLocal) add(`KUBE-NODE-PORT-LOCAL-${name}`, entry);
  }
  if (healthCheckNodePort > 0) add('KUBE-HEALTH-CHECK-NODE-PORT', healthCheckNodePort);
}
