// Reads the rules that kube-proxy has written on a node for one Service port.
import { isSystemNamespace } from '../../../base/workload.ts';
import type { NetworkQuery, PortRules } from '../../../protocol/index.ts';
import { joinHostPort } from '../../../sim/net/endpoints.ts';
import { proxyNodeOf } from '../../../sim/node/args.ts';
import { proxyPorts } from '../../../sim/node/kube-proxy/service-ports.ts';
import type { ProxyPort } from '../../../sim/node/kube-proxy/service-ports.ts';
import { userspacePort } from '../../../sim/node/kube-proxy/userspace.ts';
import type { NetworkState } from './cluster.ts';
import { podAt } from './service-hops.ts';

const isBuiltIn = ({ namespace, id }: ProxyPort): boolean => isSystemNamespace(namespace) || id.startsWith('default/kubernetes:');

/** Defaults to the first node that has rules, and to the first of the user's own Services. Returns undefined if no node has rules. */
export function portRulesOf(state: NetworkState, wanted: NonNullable<NetworkQuery['rules']>): PortRules | undefined {
  const names = state.nodes.map(({ metadata }) => metadata.name ?? '');
  const node = [wanted.node, ...names].find((name) => state.plugin(name)?.agent?.table) ?? '';
  const plugin = state.plugin(node);
  const rules = plugin?.agent?.table?.rules;
  if (!plugin || !rules) return undefined;
  const ports = proxyPorts(rules, proxyNodeOf(plugin.args)).toSorted((a, b) => Number(isBuiltIn(a)) - Number(isBuiltIn(b)));
  const port = ports.find(({ id }) => id === wanted.port) ?? ports[0];
  const slices = rules.slices.filter(({ metadata }) => metadata.namespace === port?.namespace);
  return {
    node,
    mode: rules.mode,
    scheduler: rules.scheduler,
    ids: ports.map(({ id }) => id),
    port: port && {
      id: port.id,
      namespace: port.namespace,
      service: port.service,
      address: joinHostPort({ address: port.clusterIp, port: port.port }),
      isSticky: port.affinitySeconds > 0,
      proxyPort: userspacePort(port.id),
      verdict: port.internal.verdict === 'drop' ? 'drop' : 'reject',
      targets: port[port.internal.policy].map((target) => ({ address: joinHostPort(target), pod: podAt(slices, target.address).key })),
    },
  };
}
