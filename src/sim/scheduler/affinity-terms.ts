// A pod's affinity or anti-affinity to other pods, as terms that are ready for matching.
import type { PodAffinity, WeightedPodAffinityTerm } from '../api/generated/types.ts';
import { matchesSelector, selectorOf } from '../api/selectors.ts';
import type { Labels, Selector } from '../api/selectors.ts';

/** Where a term looks for pods: in the named namespaces, in all, or also in those whose labels match. */
type NamespaceScope = { readonly names: readonly string[] } & (
  | { readonly type: 'named' | 'all' }
  | { readonly type: 'selected'; readonly selector: Selector }
);

export interface AffinityTerm {
  readonly scope: NamespaceScope;
  readonly selector: Selector;
  readonly topologyKey: string;
  /** 0 for a required term. */
  readonly weight: number;
}

type Terms = Readonly<Record<'required' | 'preferred', readonly AffinityTerm[]>>;

const NO_TERMS: Terms = { required: [], preferred: [] };

export function termsOf(rules: PodAffinity | undefined, ownNamespace: string): Terms {
  if (!rules) return NO_TERMS;
  const required = (rules.requiredDuringSchedulingIgnoredDuringExecution ?? []).map((podAffinityTerm) => ({ podAffinityTerm, weight: 0 }));
  const all: readonly WeightedPodAffinityTerm[] = [...required, ...(rules.preferredDuringSchedulingIgnoredDuringExecution ?? [])];
  const terms = all.map(({ weight, podAffinityTerm: { labelSelector, namespaces, namespaceSelector, topologyKey } }): AffinityTerm => {
    const names = namespaces ?? [];
    const selector = selectorOf(namespaceSelector ?? undefined);
    const scope: NamespaceScope =
      selector.requirements.length > 0
        ? { type: 'selected', names, selector }
        : { type: selector.nothing ? 'named' : 'all', names: names.length > 0 ? names : [ownNamespace] };
    return { scope, selector: selectorOf(labelSelector ?? undefined), topologyKey, weight };
  });
  return { required: terms.slice(0, required.length), preferred: terms.slice(required.length) };
}

/** Whether a term selects a pod. `labelsOf` is asked for the labels of the pod's namespace only if they matter. */
export function termSelects(
  { scope, selector }: AffinityTerm,
  { namespace, labels }: { readonly namespace: string; readonly labels: Labels },
  labelsOf: (namespace: string) => Labels | undefined,
): boolean {
  const isInScope =
    scope.type === 'all' ||
    scope.names.includes(namespace) ||
    (scope.type === 'selected' && matchesSelector(scope.selector, labelsOf(namespace)));
  return isInScope && matchesSelector(selector, labels);
}
