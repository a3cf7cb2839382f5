// kube-proxy test cases in the recorded format: a small cluster, seen from one node.
import type { EndpointSlice, Service } from '../../api/generated/types.ts';
import type { IpvsRules } from './ipvs.ts';
import { iptablesRules } from './iptables.ts';
import { ipvsRules } from './ipvs.ts';
import { nftablesRules } from './nftables.ts';
import { proxyPorts } from './service-ports.ts';
import type { ProxyNode } from './service-ports.ts';

interface State {
  readonly services: readonly Service[];
  readonly endpointSlices: readonly EndpointSlice[];
}

/** Addresses and ranges of the recorded cluster. IPv6 fields end in 6. */
export interface Facts {
  readonly nodeIPs: Readonly<Record<string, string>>;
  readonly nodeIPs6: Readonly<Record<string, string>>;
  readonly podCIDR: string;
  readonly podCIDR6: string;
  readonly serviceCIDR: string;
  readonly serviceCIDR6: string;
}
export interface ProxyCase extends State {
  readonly node: Facts;
  readonly nodeName: string;
  readonly nodeLabels: Readonly<Record<string, string>>;
  readonly family?: ProxyNode['family'];
  /** The state at the previous sync. */
  readonly previous?: State;
}
export interface ProxyAnswer {
  readonly iptables: { readonly nat: string; readonly filter: string };
  readonly ipvs: IpvsRules;
  readonly nftables: string;
}

export function answerCase({ node: facts, nodeName, nodeLabels, family = 'IPv4', previous, ...now }: ProxyCase): ProxyAnswer {
  const [addresses, podCidr, serviceCidr] =
    family === 'IPv6' ? [facts.nodeIPs6, facts.podCIDR6, facts.serviceCIDR6] : [facts.nodeIPs, facts.podCIDR, facts.serviceCIDR];
  const node: ProxyNode = {
    family,
    node: nodeName,
    zone: nodeLabels['topology.kubernetes.io/zone'] ?? '',
    address: addresses[nodeName] ?? '',
    podCidr,
    serviceCidr,
  };
  const portsOf = ({ services, endpointSlices }: State) => proxyPorts({ services, slices: endpointSlices }, node);
  const ports = portsOf(now);
  return {
    iptables: iptablesRules(ports, node),
    ipvs: ipvsRules(ports, node),
    nftables: String(nftablesRules(ports, node, previous && nftablesRules(portsOf(previous), node))),
  };
}
