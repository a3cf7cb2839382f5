// Which nodes a pod accepts: spec.nodeSelector and the required terms of node affinity, both of which must hold
// (component-helpers nodeaffinity.RequiredNodeAffinity).
import type { Node, NodeSelectorTerm, Pod } from '../api/generated/types.ts';
import { matchesNodeSelector, matchesNodeSelectorTerm } from '../api/selectors.ts';
import type { FilterConflict } from './framework/attempt.ts';
import { labelPath } from './framework/plugin.ts';

export function hasRequiredNodeAffinity(pod: Pod): boolean {
  return (
    pod.spec?.nodeSelector !== undefined || pod.spec?.affinity?.nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution !== undefined
  );
}

const TERMS = 'spec.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms';

/** Returns the first failing requirement of a node selector term. */
function termCollisions(term: NodeSelectorTerm, path: string, node: Node): readonly FilterConflict[] {
  const { labels, name = '' } = node.metadata;
  for (const list of ['matchExpressions', 'matchFields'] as const) {
    for (const [i, requirement] of (term[list] ?? []).entries()) {
      if (matchesNodeSelectorTerm({ [list]: [requirement] }, labels, name)) continue;
      const { key, operator, values = [] } = requirement;
      const actual = list === 'matchFields' ? name : labels?.[key];
      return [
        {
          code: 'nodeAffinity',
          pod: `${path}.${list}[${i}]`,
          node: list === 'matchFields' ? key : labelPath(key),
          params: { key, operator, values: values.join(', '), ...(actual !== undefined && { actual }) },
        },
      ];
    }
  }
  return [];
}

/** Lists the nodeSelector entries and required affinity terms that the node fails. */
export function affinityCollisions(pod: Pod, node: Node): readonly FilterConflict[] {
  const labels = node.metadata.labels ?? {};
  const selectors = Object.entries(pod.spec?.nodeSelector ?? {})
    .filter(([key, value]) => labels[key] !== value)
    .map(([key, wanted]) => {
      const actual = labels[key];
      return {
        code: 'nodeSelector',
        pod: `spec.nodeSelector["${key}"]`,
        node: labelPath(key),
        params: { key, wanted, ...(actual !== undefined && { actual }) },
      };
    });
  const required = pod.spec?.affinity?.nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution;
  if (required === undefined || matchesNodeSelector(required, node)) return selectors;
  return [...selectors, ...required.nodeSelectorTerms.flatMap((term, i) => termCollisions(term, `${TERMS}[${i}]`, node))];
}
