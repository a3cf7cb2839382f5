// The components that a cluster starts with and that run in pods: kube-proxy and CoreDNS.
import { parseAllDocuments } from 'yaml';
import { COREDNS_MANIFEST } from '#lib/kubernetes/manifests/coredns.ts';
import { kubeProxyObjects } from '#lib/kubernetes/manifests/kube-proxy.ts';
import type { ApiObject } from '#sim/api/meta.ts';
import type { Boot } from '#sim/cluster.ts';
import { clusterDnsOf } from '#sim/node/args.ts';
import { KUBE_PROXY_OPTION } from '#sim/wire/proxy.ts';
import { kubernetesOf } from '#lib/kubernetes/version.ts';

function coreDnsObjects(clusterIp: string, isWeightless: boolean): readonly ApiObject[] {
  const overrides = new Map<string, unknown>([['clusterIP', clusterIp]]);
  if (isWeightless) overrides.set('requests', { cpu: '0', memory: '0' });
  const objects = parseAllDocuments(COREDNS_MANIFEST.text).map((document): unknown => document.toJS());
  return JSON.parse(JSON.stringify(objects), (key, value: unknown) => overrides.get(key) ?? value) as ApiObject[];
}

/**
 * Adds the objects of the listed components to a boot message. With `isWeightless`, CoreDNS has no resource requests, so it uses no node
 * capacity and does not affect scores.
 */
export function withSystemPods(boot: Boot, isWeightless = false): Boot {
  const hasProxy = boot.components.includes('kube-proxy');
  const hasDns = boot.components.includes('coredns');
  if (!hasProxy && !hasDns) return boot;
  const proxyObjects = hasProxy ? kubeProxyObjects(kubernetesOf(boot.options)) : [];
  const addons = [...proxyObjects, ...(hasDns ? coreDnsObjects(clusterDnsOf(boot.options), isWeightless) : [])];
  return { ...boot, addons, options: hasProxy ? { ...boot.options, [KUBE_PROXY_OPTION]: 'true' } : boot.options };
}
