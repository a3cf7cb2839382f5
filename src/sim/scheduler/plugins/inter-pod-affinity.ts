// InterPodAffinity: filters and scores nodes by the pods in their topology domains. Each required rule counts its own matches, and all
// preferred terms add up to one score.
import type { Pod } from '../../api/generated/types.ts';
import type { ApiObject } from '../../api/meta.ts';
import { AffinityMatches, noNamespaceLabels } from '../affinity-matches.ts';
import type { TermSource } from '../affinity-matches.ts';
import { termSelects } from '../affinity-terms.ts';
import type { DomainSums } from '../domain-sums.ts';
import type { FilterConflict } from '../framework/attempt.ts';
import { Action } from '../framework/events.ts';
import type { EventRegistration, HintFunction } from '../framework/events.ts';
import type { Handle, Plugin } from '../framework/plugin.ts';
import { MAX_NODE_SCORE, labelPath } from '../framework/plugin.ts';
import type { Status } from '../framework/status.ts';
import { status, unresolvable, unschedulable } from '../framework/status.ts';
import type { NodeInfo } from '../node-info.ts';
import type { InterPodAffinityArgs } from '../plugin-args.ts';
import type { PodInfo } from '../pod-info.ts';
import { podInfoOf } from '../pod-info.ts';

const NAME = 'InterPodAffinity';
const SKIP = { status: status(NAME, 'Skip') };

/** Required affinity admits only the domains with a match, and required anti-affinity only those without one. */
interface Rule extends TermSource {
  readonly lists: readonly [{ readonly list: 'requiredAffinity' | 'requiredAntiAffinity'; readonly factor: 1 }];
  readonly code: string;
  readonly refusal: Status;
}

/** In the order in which they are reported. */
const RULES: readonly Rule[] = [
  {
    code: 'affinity',
    owner: 'incoming',
    lists: [{ list: 'requiredAffinity', factor: 1 }],
    needsAllTerms: true,
    refusal: unresolvable(NAME, "node(s) didn't match pod affinity rules"),
  },
  {
    code: 'antiAffinity',
    owner: 'incoming',
    lists: [{ list: 'requiredAntiAffinity', factor: 1 }],
    needsAllTerms: false,
    refusal: unschedulable(NAME, "node(s) didn't match pod anti-affinity rules"),
  },
  {
    code: 'existingAntiAffinity',
    owner: 'placed',
    lists: [{ list: 'requiredAntiAffinity', factor: 1 }],
    needsAllTerms: false,
    refusal: unschedulable(NAME, "node(s) didn't satisfy existing pods anti-affinity rules"),
  },
];

const isAffinity = (rule: Rule): boolean => rule.needsAllTerms === true;
const termsFor = ({ lists: [{ list }] }: Rule, pod: PodInfo): PodInfo['requiredAffinity'] => pod[list];

/** A rule as it applies to one incoming pod. */
interface RuleState {
  readonly rule: Rule;
  readonly matches: AffinityMatches;
  /** The pod matches its own affinity terms. If no other pod does, it may go to any domain, or the first replica could never start. */
  readonly matchesItself: boolean;
}

function ruleStatesOf(handle: Handle, pod: PodInfo): readonly RuleState[] {
  return RULES.filter((rule) => rule.owner === 'placed' || termsFor(rule, pod).length > 0).map((rule) => {
    const matches = new AffinityMatches(handle, pod, [rule]);
    // `rejectsNode` checks only the keys in `topologySums`, and an affinity term without any match must still reject nodes.
    if (isAffinity(rule)) matches.includeKeysOf(termsFor(rule, pod));
    return { rule, matches, matchesItself: isAffinity(rule) && matches.matchesWith(pod, rule).length > 0 };
  });
}

const domainOf = ({ topology }: DomainSums, slot: number): string | undefined => topology.values[topology.idAt(slot)];
const isIrrelevant = ({ rule, matches }: RuleState): boolean => rule.owner === 'placed' && matches.isEmpty;
const isViolated = (rule: Rule, count: number): boolean => (isAffinity(rule) ? count <= 0 : count > 0);

function rejectsNode({ rule, matches, matchesItself }: RuleState, slot: number): boolean {
  for (let i = 0; i < matches.topologySums.length; i++) {
    const sums = matches.topologySums[i] as DomainSums;
    if (!isViolated(rule, sums.at(slot))) continue;
    const mayBeFirst = matchesItself && matches.isEmpty && domainOf(sums, slot) !== undefined;
    if (!mayBeFirst) return true;
  }
  return false;
}

function conflictsAt({ rule, matches }: RuleState, pod: PodInfo, slot: number): readonly FilterConflict[] {
  const path = `spec.affinity.${isAffinity(rule) ? 'podAffinity' : 'podAntiAffinity'}.requiredDuringSchedulingIgnoredDuringExecution`;
  const isOwn = rule.owner === 'incoming';
  const topologySums = isOwn ? termsFor(rule, pod).map(({ topologyKey }) => matches.getOrCreateSums(topologyKey)) : matches.topologySums;
  return topologySums.flatMap((sums, i) => {
    const topologyKey = sums.topology.key;
    const count = sums.at(slot);
    const domain = domainOf(sums, slot);
    const params = { topologyKey, count, ...(domain !== undefined && { domain }) };
    return isViolated(rule, count) ? { code: rule.code, ...(isOwn && { pod: `${path}[${i}]` }), node: labelPath(topologyKey), params } : [];
  });
}

const adjustBy =
  (sign: 1 | -1) =>
  (states: readonly RuleState[], _handle: Handle, _pod: PodInfo, placed: PodInfo, { slot }: NodeInfo): void => {
    for (const { rule, matches } of states) matches.adjustForPod(placed, rule, slot, sign);
  };

/**
 * Whether the rule applies between a waiting pod and another pod: the one that `rule.owner` names has terms for it, and all of them select
 * the other one. A namespaceSelector is matched as if namespaces had no labels.
 */
function ruleMatches(rule: Rule, waiting: Pod, other: ApiObject | undefined): boolean {
  if (!other) return false;
  const owner = rule.owner === 'incoming' ? waiting : (other as Pod);
  const subject = rule.owner === 'incoming' ? (other as Pod) : waiting;
  const terms = termsFor(rule, podInfoOf(owner));
  return terms.length > 0 && terms.every((term) => termSelects(term, podInfoOf(subject), noNamespaceLabels));
}

/**
 * Queueing hint for a change of a placed pod. The waiting pod is retried if the placed pod starts to match its affinity, stops matching its
 * anti-affinity, or is deleted and had an anti-affinity against it.
 */
const podChangeMayHelp: HintFunction = (pod, before, after) =>
  RULES.some((rule) => {
    if (rule.owner === 'placed' && after) return false;
    if (isAffinity(rule)) return ruleMatches(rule, pod, after) && !ruleMatches(rule, pod, before);
    return ruleMatches(rule, pod, before) && !ruleMatches(rule, pod, after);
  });

/** Queueing hint for a node. It may satisfy an affinity by entering a domain, and an anti-affinity by leaving one or by being new. */
const nodeChangeMayHelp: HintFunction = (pod, before, after) =>
  RULES.filter(({ owner }) => owner === 'incoming').some((rule) =>
    termsFor(rule, podInfoOf(pod)).some(({ topologyKey }) => {
      const oldDomain = before?.metadata.labels?.[topologyKey];
      const newDomain = after?.metadata.labels?.[topologyKey];
      const hasMoved = oldDomain !== newDomain;
      if (isAffinity(rule)) return hasMoved && newDomain !== undefined;
      return !before || (hasMoved && oldDomain !== undefined);
    }),
  );

const EVENTS: readonly EventRegistration[] = [
  { resource: 'AssignedPod', action: Action.Add | Action.Delete | Action.UpdatePodLabel, hint: podChangeMayHelp },
  { resource: 'UnscheduledPod', action: Action.UpdatePodLabel, hint: (pod, _before, after) => after?.metadata.uid === pod.metadata.uid },
  { resource: 'Node', action: Action.Add | Action.UpdateNodeLabel, hint: nodeChangeMayHelp },
];

const PREFERENCES: TermSource['lists'] = [
  { list: 'preferredAffinity', factor: 1 },
  { list: 'preferredAntiAffinity', factor: -1 },
];

export function interPodAffinity(args: InterPodAffinityArgs): Plugin<readonly RuleState[], readonly DomainSums[]> {
  const { hardPodAffinityWeight: hardWeight, ignorePreferredTermsOfExistingPods } = args;
  const scoring: readonly TermSource[] = [
    { owner: 'placed', lists: hardWeight > 0 ? [{ list: 'requiredAffinity', factor: hardWeight }, ...PREFERENCES] : PREFERENCES },
    { owner: 'incoming', lists: PREFERENCES },
  ];
  return {
    name: NAME,
    events: EVENTS,
    preFilter(handle, pod) {
      const states = ruleStatesOf(handle, pod);
      return states.every(isIrrelevant) ? SKIP : { state: states };
    },
    addPod: adjustBy(1),
    removePod: adjustBy(-1),
    filter(states, _pod, { slot }) {
      // This runs for hundreds of nodes in a cycle, and an index is measurably faster than an iterator.
      for (let i = 0; i < states.length; i++) if (rejectsNode(states[i] as RuleState, slot)) return states[i]?.rule.refusal;
      return undefined;
    },
    explainFilter: (states, pod, { slot }) =>
      states.filter((state) => rejectsNode(state, slot)).flatMap((state) => conflictsAt(state, pod, slot)),
    preScore(handle, pod) {
      const isIgnored = ignorePreferredTermsOfExistingPods && PREFERENCES.every(({ list }) => pod[list].length === 0);
      const matches = new AffinityMatches(handle, pod, isIgnored ? [] : scoring);
      return matches.isEmpty ? SKIP : { state: matches.topologySums };
    },
    score(topologySums, _pod, slot) {
      let sum = 0;
      for (const sums of topologySums) sum += sums.at(slot);
      return sum;
    },
    explainScore: (topologySums, _pod, { slot }) =>
      topologySums.map((sums) => ({
        code: 'domain',
        params: { topologyKey: sums.topology.key, domain: domainOf(sums, slot) ?? '', sum: sums.at(slot) },
      })),
    normalization: 'minMax',
    normalizeScore(_topologySums, scores) {
      let min = Infinity;
      let max = -Infinity;
      for (const score of scores) {
        min = Math.min(min, score);
        max = Math.max(max, score);
      }
      const range = max - min || 1;
      for (let i = 0; i < scores.length; i++) {
        const fraction = ((scores[i] ?? 0) - min) / range;
        scores[i] = Math.trunc(MAX_NODE_SCORE * fraction);
      }
    },
  };
}
