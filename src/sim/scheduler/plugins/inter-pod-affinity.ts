import type { Node, Pod } from '../../api/generated/types.ts';
import type { Labels } from '../../api/selectors.ts';
import type { FilterConflict } from '../framework/attempt.ts';
import { Action } from '../framework/events.ts';
import type { Handle, Plugin, PreFilterResult, PreScoreResult } from '../framework/plugin.ts';
import { labelPath, MAX_NODE_SCORE } from '../framework/plugin.ts';
import type { Status } from '../framework/status.ts';
import { status, unresolvable, unschedulable } from '../framework/status.ts';
import type { Listers } from '../listers.ts';
import type { NodeInfo } from '../node-info.ts';
import type { InterPodAffinityArgs } from '../plugin-args.ts';
import type { PodGroup } from '../pod-groups.ts';
import type { AffinityTerm } from '../affinity-terms.ts';
import { isAbout } from '../affinity-terms.ts';
import type { PodInfo } from '../pod-info.ts';
import { podInfoOf } from '../pod-info.ts';
import { TermCounts } from '../term-counts.ts';

const NAME = 'InterPodAffinity';
const SKIP = { status: status(NAME, 'Skip') };
const AFFINITY_MISMATCH = unresolvable(NAME, "node(s) didn't match pod affinity rules");
const ANTI_AFFINITY_MISMATCH = unschedulable(NAME, "node(s) didn't match pod anti-affinity rules");
const EXISTING_ANTI_AFFINITY_MISMATCH = unschedulable(NAME, "node(s) didn't satisfy existing pods anti-affinity rules");

type NamespaceLabels = (namespace: string) => Labels | undefined;

interface AffinityState {
  readonly namespaceLabels: NamespaceLabels;
  /** Existing pods whose required anti-affinity the incoming pod matches. */
  readonly existingAntiAffinity: TermCounts;
  /** Existing pods that match all required affinity terms of the incoming pod, once per term. */
  readonly affinity: TermCounts;
  /** Whether the incoming pod matches all its own required affinity terms. */
  readonly attractsItself: boolean;
  /** Existing pods that match a required anti-affinity term of the incoming pod. */
  readonly antiAffinity: TermCounts;
}

function namespaceLabels(listers: Listers): NamespaceLabels {
  return (namespace) => listers.get('namespaces', namespace)?.metadata.labels;
}

const withoutLabels: NamespaceLabels = () => undefined;

/**
 * Whether a term of the incoming pod matches `pod`. The real plugin resolves namespaces first and then also evaluates the namespace
 * selector against empty labels, so a selector such as `!team` matches every namespace.
 */
function incomingTermMatches(term: AffinityTerm, pod: PodInfo, labelsOf: NamespaceLabels): boolean {
  return isAbout(term, pod, labelsOf) || (term.scope.type === 'selected' && isAbout(term, pod, withoutLabels));
}

function allTermsMatch(terms: readonly AffinityTerm[], pod: PodInfo, labelsOf: NamespaceLabels): boolean {
  return terms.length > 0 && terms.every((term) => incomingTermMatches(term, pod, labelsOf));
}

/** Returns the pod groups that the terms could match: those in the named namespaces, or all groups. */
function groupsFor(handle: Handle, terms: readonly AffinityTerm[]): readonly PodGroup[] {
  if (terms.length === 0) return [];
  const groups = handle.cache.groups();
  if (terms.some((term) => term.scope.type !== 'named')) return [...groups.all()];
  const namespaces = new Set(terms.flatMap((term) => term.scope.names));
  return [...namespaces].flatMap((namespace) => [...groups.inNamespace(namespace)]);
}

// ---- filter ----

/** Says in which topologies an existing pod, `other`, counts for or against the incoming pod. */
interface CountingRule {
  readonly tally: 'affinity' | 'antiAffinity' | 'existingAntiAffinity';
  /** The groups in which such pods can be found. */
  readonly groups: (handle: Handle, pod: PodInfo) => Iterable<PodGroup>;
  readonly terms: (pod: PodInfo, other: PodInfo, labelsOf: NamespaceLabels) => readonly AffinityTerm[];
}

const COUNTING_RULES: readonly CountingRule[] = [
  {
    tally: 'existingAntiAffinity',
    groups: ({ cache }) => cache.groups().withRequiredAntiAffinity,
    terms: (pod, other, labelsOf) => other.requiredAntiAffinity.filter((term) => isAbout(term, pod, labelsOf)),
  },
  {
    tally: 'affinity',
    groups: (handle, pod) => groupsFor(handle, pod.requiredAffinity),
    terms: ({ requiredAffinity }, other, labelsOf) => (allTermsMatch(requiredAffinity, other, labelsOf) ? requiredAffinity : []),
  },
  {
    tally: 'antiAffinity',
    groups: (handle, pod) => groupsFor(handle, pod.requiredAntiAffinity),
    terms: (pod, other, labelsOf) => pod.requiredAntiAffinity.filter((term) => incomingTermMatches(term, other, labelsOf)),
  },
];

function countAll(handle: Handle, pod: PodInfo): PreFilterResult<AffinityState> {
  const { cache, listers } = handle;
  const labelsOf = namespaceLabels(listers);
  const state: AffinityState = {
    namespaceLabels: labelsOf,
    existingAntiAffinity: new TermCounts(cache),
    affinity: new TermCounts(cache),
    attractsItself: allTermsMatch(pod.requiredAffinity, pod, labelsOf),
    antiAffinity: new TermCounts(cache),
  };
  // Every required term gets its tally here, so that the filter looks nothing up for each node.
  for (const { topologyKey } of pod.requiredAffinity) state.affinity.tally(topologyKey);
  for (const { tally, groups, terms } of COUNTING_RULES)
    for (const group of groups(handle, pod))
      for (const { topologyKey } of terms(pod, group.sample, labelsOf)) state[tally].addGroup(topologyKey, group, 1);
  return pod.requiredAffinity.length + pod.requiredAntiAffinity.length + state.existingAntiAffinity.nonZero === 0 ? SKIP : { state };
}

function countOne(state: AffinityState, pod: PodInfo, other: PodInfo, { slot }: NodeInfo, amount: number): void {
  for (const { tally, terms } of COUNTING_RULES)
    for (const { topologyKey } of terms(pod, other, state.namespaceLabels)) state[tally].add(topologyKey, slot, amount);
}

function lacksCompany({ affinity, attractsItself }: AffinityState, { slot }: NodeInfo): boolean {
  // The first pod of a group that wants to be together may go to any domain.
  const least = attractsItself && affinity.nonZero === 0 ? 0 : 1;
  for (const { topology, counts } of affinity.tallies) if ((counts[topology.idAt(slot)] ?? -1) < least) return true;
  return false;
}

function refusalOf(state: AffinityState, _pod: PodInfo, node: NodeInfo): Status | undefined {
  if (lacksCompany(state, node)) return AFFINITY_MISMATCH;
  if (hasMatchInDomain(state.antiAffinity, node)) return ANTI_AFFINITY_MISMATCH;
  return hasMatchInDomain(state.existingAntiAffinity, node) ? EXISTING_ANTI_AFFINITY_MISMATCH : undefined;
}

function hasMatchInDomain(counts: TermCounts, node: NodeInfo): boolean {
  if (counts.nonZero === 0) return false;
  for (const { topology, counts: tally } of counts.tallies) if ((tally[topology.idAt(node.slot)] ?? 0) > 0) return true;
  return false;
}

const AFFINITY = 'requiredDuringSchedulingIgnoredDuringExecution';

function collision(code: string, path: string | undefined, counts: TermCounts, topologyKey: string, node: NodeInfo): FilterConflict {
  const { topology } = counts.tally(topologyKey);
  const domain = topology.values[topology.idAt(node.slot)];
  const params = { topologyKey, count: counts.at(topologyKey, node), ...(domain !== undefined && { domain }) };
  return { code, ...(path !== undefined && { pod: path }), node: labelPath(topologyKey), params };
}

/** Lists unmet affinity terms, violated anti-affinity terms, and topologies excluded by existing pods' anti-affinity. */
function collisions(state: AffinityState, pod: PodInfo, node: NodeInfo): readonly FilterConflict[] {
  const alone = lacksCompany(state, node);
  const near = pod.requiredAffinity.flatMap(({ topologyKey }, i) =>
    alone && state.affinity.at(topologyKey, node) <= 0
      ? [collision('affinity', `spec.affinity.podAffinity.${AFFINITY}[${i}]`, state.affinity, topologyKey, node)]
      : [],
  );
  const far = pod.requiredAntiAffinity.flatMap(({ topologyKey }, i) =>
    state.antiAffinity.at(topologyKey, node) > 0
      ? [collision('antiAffinity', `spec.affinity.podAntiAffinity.${AFFINITY}[${i}]`, state.antiAffinity, topologyKey, node)]
      : [],
  );
  const existing = state.existingAntiAffinity.tallies
    .filter(({ topology }) => state.existingAntiAffinity.at(topology.key, node) > 0)
    .map(({ topology }) => collision('existingAntiAffinity', undefined, state.existingAntiAffinity, topology.key, node));
  return [...near, ...far, ...existing];
}

// ---- score ----

/** Scores existing pods' terms against the incoming pod: preferred terms, and required affinity at a fixed weight. */
function addPreferencesOf(group: PodGroup, pod: PodInfo, labelsOf: NamespaceLabels, hardWeight: number, scores: TermCounts): void {
  const add = (terms: readonly AffinityTerm[], weightOf: (term: AffinityTerm) => number) => {
    for (const term of terms) {
      if (isAbout(term, pod, labelsOf)) scores.addGroup(term.topologyKey, group, weightOf(term));
    }
  };
  if (hardWeight > 0) add(group.sample.requiredAffinity, () => hardWeight);
  add(group.sample.preferredAffinity, (term) => term.weight);
  add(group.sample.preferredAntiAffinity, (term) => -term.weight);
}

/** Scores the incoming pod's preferred terms against existing pods. */
function addPreferencesFor(group: PodGroup, pod: PodInfo, labelsOf: NamespaceLabels, scores: TermCounts): void {
  for (const [terms, sign] of [
    [pod.preferredAffinity, 1],
    [pod.preferredAntiAffinity, -1],
  ] as const) {
    for (const term of terms) {
      if (incomingTermMatches(term, group.sample, labelsOf)) scores.addGroup(term.topologyKey, group, sign * term.weight);
    }
  }
}

function preScore(handle: Handle, pod: PodInfo, args: InterPodAffinityArgs): PreScoreResult<TermCounts> {
  const own = pod.preferredAffinity.length > 0 || pod.preferredAntiAffinity.length > 0;
  if (args.ignorePreferredTermsOfExistingPods && !own) return SKIP;
  const labelsOf = namespaceLabels(handle.listers);
  const scores = new TermCounts(handle.cache);
  for (const group of handle.cache.groups().withAffinity) {
    addPreferencesOf(group, pod, labelsOf, args.hardPodAffinityWeight, scores);
  }
  if (own) {
    for (const group of groupsFor(handle, [...pod.preferredAffinity, ...pod.preferredAntiAffinity])) {
      addPreferencesFor(group, pod, labelsOf, scores);
    }
  }
  return scores.touched ? { state: scores } : SKIP;
}

function score(scores: TermCounts, slot: number): number {
  let sum = 0;
  for (const { topology, counts } of scores.tallies) sum += counts[topology.idAt(slot)] ?? 0;
  return sum;
}

function normalize(scores: Float64Array): void {
  let min = Number.POSITIVE_INFINITY;
  let max = Number.NEGATIVE_INFINITY;
  for (const value of scores) {
    if (value < min) min = value;
    if (value > max) max = value;
  }
  const spread = max - min;
  for (let i = 0; i < scores.length; i++) {
    scores[i] = spread > 0 ? Math.trunc(MAX_NODE_SCORE * (((scores[i] ?? 0) - min) / spread)) : 0;
  }
}

// ---- queueing hints ----

/**
 * Whether a pod matching the pending pod's affinity appeared, or one with an anti-affinity conflict in either direction went away. The real
 * hints do not resolve namespaces, so a namespace selector matches all or none.
 */
function podChangeMayHelp(pod: Pod, before: Pod | undefined, after: Pod | undefined): boolean {
  const waiting = podInfoOf(pod);
  const matchesAll = (terms: readonly AffinityTerm[], other: Pod | undefined) =>
    other !== undefined && terms.length > 0 && terms.every((term) => isAbout(term, podInfoOf(other), withoutLabels));
  if (!matchesAll(waiting.requiredAffinity, before) && matchesAll(waiting.requiredAffinity, after)) return true;
  if (matchesAll(waiting.requiredAntiAffinity, before) && !matchesAll(waiting.requiredAntiAffinity, after)) return true;
  return before !== undefined && after === undefined && matchesAll(podInfoOf(before).requiredAntiAffinity, pod);
}

/** Whether a node joined a topology domain relevant to the pod's affinity, or left one relevant to its anti-affinity. */
function nodeChangeMayHelp(pod: Pod, before: Node | undefined, after: Node | undefined): boolean {
  const { requiredAffinity, requiredAntiAffinity } = podInfoOf(pod);
  const value = (node: Node | undefined, { topologyKey }: AffinityTerm) => node?.metadata.labels?.[topologyKey];
  const domainChanged = (term: AffinityTerm) => value(before, term) !== value(after, term);
  if (requiredAffinity.some((term) => value(after, term) !== undefined && domainChanged(term))) return true;
  return requiredAntiAffinity.some((term) => before === undefined || (value(before, term) !== undefined && domainChanged(term)));
}

/** Models InterPodAffinity: filters by required terms and scores by preferred terms, of both the incoming and the existing pods. */
export function interPodAffinity(args: InterPodAffinityArgs): Plugin<AffinityState, TermCounts> {
  return {
    name: NAME,
    events: [
      {
        resource: 'AssignedPod',
        action: Action.Add | Action.Delete | Action.UpdatePodLabel,
        hint: (pod, before, after) => podChangeMayHelp(pod, before as Pod | undefined, after as Pod | undefined),
      },
      {
        resource: 'UnscheduledPod',
        action: Action.UpdatePodLabel,
        hint: (pod, _before, after) => after?.metadata.uid === pod.metadata.uid,
      },
      {
        resource: 'Node',
        action: Action.Add | Action.UpdateNodeLabel,
        hint: (pod, before, after) => nodeChangeMayHelp(pod, before as Node | undefined, after as Node | undefined),
      },
    ],
    preFilter: countAll,
    addPod: (state, _handle, pod, added, node) => countOne(state, pod, added, node, 1),
    removePod: (state, _handle, pod, removed, node) => countOne(state, pod, removed, node, -1),
    filter: refusalOf,
    preScore: (handle, pod) => preScore(handle, pod, args),
    score: (scores, _pod, slot) => score(scores, slot),
    explainFilter: collisions,
    explainScore: (scores, _pod, node) =>
      scores.tallies.map(({ topology, counts }) => ({
        code: 'domain',
        params: {
          topologyKey: topology.key,
          domain: topology.values[topology.idAt(node.slot)] ?? '',
          sum: counts[topology.idAt(node.slot)] ?? 0,
        },
      })),
    normalization: 'minMax',
    normalizeScore: (_scores, values) => normalize(values),
  };
}
