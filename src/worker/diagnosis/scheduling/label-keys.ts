// The keys of the nodes' labels. The views show only the part after the prefix, which is therefore what users type.
import type { ClusterReader } from '../../reading/cluster-reader.ts';

export const nodeLabelKeys = (cluster: ClusterReader): readonly string[] => [
  ...new Set(cluster.listAll('minions').flatMap(({ metadata }) => Object.keys(metadata.labels ?? {}))),
];

/** Returns the nodes' key for a short key that no node has, such as `topology.kubernetes.io/zone` for `zone`. */
export function fullLabelKey(cluster: ClusterReader, shortKey: string): string | undefined {
  const keys = nodeLabelKeys(cluster);
  if (keys.includes(shortKey)) return undefined;

  const matching = keys.filter((key) => key.endsWith(`/${shortKey}`));
  return matching.find((key) => !key.startsWith('beta.')) ?? matching[0];
}
