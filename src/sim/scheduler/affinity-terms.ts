// The terms of inter-pod affinity and anti-affinity.
import type { PodAffinityTerm, WeightedPodAffinityTerm } from '../api/generated/types.ts';
import type { Labels, Selector } from '../api/selectors.ts';
import { matchesSelector, selectorOf } from '../api/selectors.ts';

/** An affinity term with its selectors parsed (framework.AffinityTerm). */
export interface AffinityTerm {
  readonly namespaces: ReadonlySet<string>;
  readonly namespaceSelector: Selector;
  readonly selector: Selector;
  readonly topologyKey: string;
  /** 0 for required terms. */
  readonly weight: number;
}

const NO_TERMS: readonly AffinityTerm[] = [];

function termNamespaces(term: PodAffinityTerm, podNamespace: string): ReadonlySet<string> {
  const named = term.namespaces ?? [];
  if (named.length === 0 && term.namespaceSelector === undefined) return new Set([podNamespace]);
  return new Set(named);
}

function parseTerm(term: PodAffinityTerm, podNamespace: string, weight: number): AffinityTerm {
  return {
    namespaces: termNamespaces(term, podNamespace),
    namespaceSelector: selectorOf(term.namespaceSelector),
    selector: selectorOf(term.labelSelector),
    topologyKey: term.topologyKey,
    weight,
  };
}

export function requiredTerms(terms: readonly PodAffinityTerm[] | undefined, podNamespace: string): readonly AffinityTerm[] {
  return terms === undefined ? NO_TERMS : terms.map((term) => parseTerm(term, podNamespace, 0));
}

export function preferredTerms(terms: readonly WeightedPodAffinityTerm[] | undefined, podNamespace: string): readonly AffinityTerm[] {
  return terms === undefined ? NO_TERMS : terms.map((term) => parseTerm(term.podAffinityTerm, podNamespace, term.weight));
}

/**
 * Whether `term` is about pods of this namespace with these labels. `namespaceLabels` gives a namespace's labels.
 * Models AffinityTerm.Matches.
 */
export function termMatches(
  term: AffinityTerm,
  namespace: string,
  labels: Labels,
  namespaceLabels: (name: string) => Labels | undefined,
): boolean {
  if (!term.namespaces.has(namespace)) {
    const { namespaceSelector } = term;
    if (namespaceSelector.nothing) return false;
    if (namespaceSelector.requirements.length > 0 && !matchesSelector(namespaceSelector, namespaceLabels(namespace))) return false;
  }
  return matchesSelector(term.selector, labels);
}
