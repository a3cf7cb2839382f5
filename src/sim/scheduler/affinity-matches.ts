// Sums the matches of inter-pod affinity terms by topology domain. A term of the incoming pod may match a placed pod, or the other way
// round. Either way, the match counts in the domain of the placed pod's node.
//
// Example: the incoming pod prefers the zones of app=cache with weight 10. Zone a has two such pods, and a pod whose preferred
// anti-affinity of weight 5 matches the incoming pod. The sum for every node in zone a is 2 × 10 − 5 = 15.
import { termSelects } from './affinity-terms.ts';
import type { AffinityTerm } from './affinity-terms.ts';
import { DomainSums } from './domain-sums.ts';
import type { Handle } from './framework/plugin.ts';
import type { PodGroup, PodGroups } from './pod-groups.ts';
import type { PodInfo } from './pod-info.ts';

export type TermList = 'requiredAffinity' | 'requiredAntiAffinity' | 'preferredAffinity' | 'preferredAntiAffinity';

/** The terms to match, and the pod whose spec has them. */
export interface TermSource {
  readonly owner: 'incoming' | 'placed';
  /** The lists of terms to match. Each match adds `factor` times the term's weight; a required term weighs 1. */
  readonly lists: readonly { readonly list: TermList; readonly factor: number }[];
  /** Whether a pod counts only if it matches every term, as required affinity demands. */
  readonly needsAllTerms?: boolean;
}

interface Match {
  readonly key: string;
  readonly weight: number;
}

export const noNamespaceLabels = (): undefined => undefined;

/** The groups of placed pods that may have a match. */
function groupsFor({ owner, lists }: TermSource, pod: PodInfo, groups: PodGroups): Iterable<PodGroup> {
  if (owner === 'placed')
    return lists.every(({ list }) => list === 'requiredAntiAffinity') ? groups.withRequiredAntiAffinity : groups.withAffinity;
  const namespaces = new Set<string>();
  for (const { list } of lists)
    for (const { scope } of pod[list]) {
      if (scope.type !== 'named') return groups.all();
      for (const name of scope.names) namespaces.add(name);
    }
  const found: PodGroup[] = [];
  for (const name of namespaces) for (const group of groups.inNamespace(name)) found.push(group);
  return found;
}

/** The matches of one incoming pod, summed by topology key and domain. */
export class AffinityMatches {
  /** One for each topology key, in the order of first use. */
  readonly topologySums: DomainSums[] = [];
  private readonly handle: Handle;
  private readonly pod: PodInfo;

  constructor(handle: Handle, pod: PodInfo, sources: readonly TermSource[]) {
    this.handle = handle;
    this.pod = pod;
    for (const source of sources)
      for (const group of groupsFor(source, pod, handle.cache.groups()))
        for (const { key, weight } of this.matchesWith(group.sample, source)) this.getOrCreateSums(key).addGroup(group, weight);
  }

  /** Whether no match falls in any domain. */
  get isEmpty(): boolean {
    return this.topologySums.every(({ pods }) => pods === 0);
  }

  /** Adds these terms' topology keys to `topologySums`, even if no pod matches them. */
  includeKeysOf(terms: readonly AffinityTerm[]): void {
    for (const { topologyKey } of terms) this.getOrCreateSums(topologyKey);
  }

  getOrCreateSums(key: string): DomainSums {
    let sums = this.topologySums.find(({ topology }) => topology.key === key);
    if (!sums) {
      sums = new DomainSums(this.handle.cache.topology(key));
      this.topologySums.push(sums);
    }
    return sums;
  }

  /** Counts a pod that the cache does not hold (1), such as a nominated pod, or discounts one that it does (-1), such as a victim. */
  adjustForPod(placed: PodInfo, source: TermSource, slot: number, sign: 1 | -1): void {
    for (const { key, weight } of this.matchesWith(placed, source)) this.getOrCreateSums(key).add(slot, sign, weight);
  }

  matchesWith(placed: PodInfo, { owner, lists, needsAllTerms }: TermSource): readonly Match[] {
    const matches: Match[] = [];
    const termOwner = owner === 'placed' ? placed : this.pod;
    for (const { list, factor } of lists)
      for (const term of termOwner[list]) {
        const isMatch =
          owner === 'placed' ? this.selects(term, this.pod) : this.selects(term, placed) || termSelects(term, placed, noNamespaceLabels);
        if (isMatch) matches.push({ key: term.topologyKey, weight: factor * (list.startsWith('required') ? 1 : term.weight) });
        else if (needsAllTerms) return [];
      }
    return matches;
  }

  private selects(term: AffinityTerm, pod: PodInfo): boolean {
    return termSelects(term, pod, (namespace) => this.handle.listers.get('namespaces', namespace)?.metadata.labels);
  }
}
