// The components that a cluster starts with and that run in pods: kube-proxy and CoreDNS.
import { KUBE_PROXY_OBJECTS } from '../base/manifests/kube-proxy.ts';
import type { ApiObject } from '../sim/api/meta.ts';
import type { Boot } from '../sim/cluster.ts';
import { clusterDnsOf } from '../sim/node/args.ts';
import { KUBE_PROXY_OPTION } from '../sim/wire/proxy.ts';
import coreDnsDocument from './generated/coredns.json';

/** Starts from a parsed copy of the CoreDNS manifest, so that a boot needs no YAML parser. system-pods.test.ts keeps the copy current. */
function coreDnsObjects(clusterIp: string, isWeightless: boolean): readonly ApiObject[] {
  const overrides = new Map<string, unknown>([['clusterIP', clusterIp]]);
  if (isWeightless) overrides.set('requests', { cpu: '0', memory: '0' });
  return JSON.parse(JSON.stringify(coreDnsDocument), (key, value: unknown) => overrides.get(key) ?? value) as ApiObject[];
}

/**
 * Adds the objects of the listed components to a boot message. With `isWeightless`, CoreDNS has no resource requests, so it uses no node
 * capacity and does not affect scores.
 */
export function withSystemPods(boot: Boot, isWeightless = false): Boot {
  const hasProxy = boot.components.includes('kube-proxy');
  const hasDns = boot.components.includes('coredns');
  if (!hasProxy && !hasDns) return boot;
  const addons = [...(hasProxy ? KUBE_PROXY_OBJECTS : []), ...(hasDns ? coreDnsObjects(clusterDnsOf(boot.options), isWeightless) : [])];
  return { ...boot, addons, options: hasProxy ? { ...boot.options, [KUBE_PROXY_OPTION]: 'true' } : boot.options };
}
