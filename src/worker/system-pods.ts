// The components that a cluster starts with and that run in pods: kube-proxy and CoreDNS.
import { parseAllDocuments } from 'yaml';
import { COREDNS_MANIFEST } from '../base/manifests/coredns.ts';
import { KUBE_PROXY_MANIFEST } from '../base/manifests/kube-proxy.ts';
import type { ApiObject } from '../sim/api/meta.ts';
import type { Boot } from '../sim/cluster.ts';
import { clusterDnsOf } from '../sim/node/args.ts';
import { KUBE_PROXY_OPTION } from '../sim/wire/proxy.ts';

const parseObjects = (text: string): readonly ApiObject[] => parseAllDocuments(text).map((document) => document.toJS() as ApiObject);

/**
 * Adds the objects of the listed components to a boot message. With `isWeightless`, CoreDNS has no resource requests, so it uses no node
 * capacity and does not affect scores.
 */
export function withSystemPods(boot: Boot, isWeightless = false): Boot {
  const hasProxy = boot.components.includes('kube-proxy');
  const hasDns = boot.components.includes('coredns');
  if (!hasProxy && !hasDns) return boot;
  const dns = COREDNS_MANIFEST.text.replace(/(clusterIP: )[\d.]+/, `$1${clusterDnsOf(boot.options)}`);
  const addons = [
    ...(hasProxy ? parseObjects(KUBE_PROXY_MANIFEST) : []),
    ...(hasDns ? parseObjects(isWeightless ? dns.replace('cpu: 100m', 'cpu: "0"').replace('memory: 70Mi', 'memory: "0"') : dns) : []),
  ];
  return { ...boot, addons, options: hasProxy ? { ...boot.options, [KUBE_PROXY_OPTION]: 'true' } : boot.options };
}
