// Whether a node satisfies a pod's nodeSelector and required node affinity.
import { matchesNodeSelector } from './selectors.ts';
import type { Node, Pod } from './generated/types.ts';

export function requiredNodeAffinityMatches(pod: Pod, node: Node): boolean {
  const { nodeSelector, affinity } = pod.spec ?? {};
  const labels = node.metadata.labels;
  for (const key in nodeSelector) {
    if (labels === undefined || !Object.hasOwn(labels, key) || labels[key] !== nodeSelector[key]) return false;
  }
  const required = affinity?.nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution;
  return required === undefined || matchesNodeSelector(required, node);
}
