// PodTopologySpread: a DoNotSchedule constraint is a limit on each domain, and ScheduleAnyway constraints favour the emptier domains.
import type { Node, Pod, TopologySpreadConstraint } from '../../api/generated/types.ts';
import { jsonEqual } from '../../api/json-equal.ts';
import type { ApiObject } from '../../api/meta.ts';
import { matchesSelector } from '../../api/selectors.ts';
import type { FilterConflict } from '../framework/attempt.ts';
import type { EventRegistration, HintFunction } from '../framework/events.ts';
import { Action } from '../framework/events.ts';
import type { Handle, Plugin } from '../framework/plugin.ts';
import { labelPath } from '../framework/plugin.ts';
import type { Status } from '../framework/status.ts';
import { status, unresolvable, unschedulable } from '../framework/status.ts';
import type { NodeInfo } from '../node-info.ts';
import type { PodTopologySpreadArgs } from '../plugin-args.ts';
import type { PodInfo } from '../pod-info.ts';
import { DomainCounts, mapRulesWithPodCounts } from '../spread-counts.ts';
import { SpreadScorer } from '../spread-scores.ts';
import type { SpreadRule } from '../spread-rules.ts';
import { spreadRules } from '../spread-rules.ts';
import type { Topology } from '../topology-index.ts';

const NAME = 'PodTopologySpread';
const REASON = "node(s) didn't match pod topology spread constraints";
const TOO_SKEWED = unschedulable(NAME, REASON);
const UNLABELLED = unresolvable(NAME, `${REASON} (missing required label)`);
const SKIP = { status: status(NAME, 'Skip') };

/** A DoNotSchedule constraint. */
interface HardConstraint {
  readonly counts: DomainCounts;
  /** The amount that the incoming pod adds to its domain's count: 1 if it matches the selector, else 0. */
  readonly incoming: number;
}

/**
 * Checks the skew that the pod would cause on a node.
 *
 * Example: three zones hold 2, 2 and 1 matching pods, so the global minimum is 1. One more pod gives a skew of 2 in either of the first two
 * zones and of 1 in the third. With maxSkew 1, only the third zone's nodes pass.
 */
function violationOf({ counts, incoming }: HardConstraint, slot: number): Status | undefined {
  const domain = counts.topology.idAt(slot);
  if (domain < 0) return UNLABELLED;
  const skew = counts.podsIn(domain) + incoming - counts.globalMinimum;
  return skew > counts.rule.maxSkew ? TOO_SKEWED : undefined;
}

function conflictOf({ counts, incoming }: HardConstraint, slot: number): FilterConflict {
  const { index, topologyKey, maxSkew } = counts.rule;
  const paths = { pod: index < 0 ? 'spec' : `spec.topologySpreadConstraints[${index}]`, node: labelPath(topologyKey) };
  const id = counts.topology.idAt(slot);
  const domain = counts.topology.values[id];
  if (domain === undefined) return { code: 'missingLabel', ...paths, params: { topologyKey } };
  const count = Math.max(counts.podsIn(id), 0);
  return { code: 'skew', ...paths, params: { topologyKey, domain, count, self: incoming, least: counts.globalMinimum, maxSkew } };
}

const adjustBy =
  (step: 1 | -1) =>
  (constraints: readonly HardConstraint[], _handle: Handle, pod: PodInfo, other: PodInfo, node: NodeInfo): void => {
    for (const { counts } of constraints)
      if (other.namespace === pod.namespace && matchesSelector(counts.rule.selector, other.labels)) counts.adjust(node, step);
  };

const topologiesOf = ({ cache }: Handle, rules: readonly SpreadRule[]): readonly Topology[] =>
  rules.map(({ topologyKey }) => cache.topology(topologyKey));

const ownHardConstraints = ({ spec }: Pod): readonly TopologySpreadConstraint[] =>
  (spec?.topologySpreadConstraints ?? []).filter(({ whenUnsatisfiable }) => whenUnsatisfiable === 'DoNotSchedule');

/** The node's domains and taints. Undefined if it lacks the topology key of one of the pod's DoNotSchedule constraints. */
function relevantNodeFields(pod: Pod, node: ApiObject | undefined): object | undefined {
  const domains = ownHardConstraints(pod).map(({ topologyKey }) => node?.metadata.labels?.[topologyKey]);
  return node && !domains.includes(undefined) ? { domains, taints: (node as Node).spec?.taints } : undefined;
}

function eventsFor(args: PodTopologySpreadArgs): readonly EventRegistration[] {
  const changesCount: HintFunction = (pod, before, after, listers) =>
    (after ?? before)?.metadata.namespace === pod.metadata.namespace &&
    spreadRules(pod, listers, args, 'DoNotSchedule').some(({ selector }) => {
      const [matchedBefore, matchesNow] = [before, after].map(
        (other) => other !== undefined && matchesSelector(selector, other.metadata.labels ?? {}),
      );
      return matchedBefore !== matchesNow;
    });
  const ifItself =
    (hint: HintFunction): HintFunction =>
    (pod, before, after, listers) =>
      after?.metadata.uid === pod.metadata.uid && hint(pod, before, after, listers);
  return [
    { resource: 'AssignedPod', action: Action.Add | Action.Delete | Action.UpdatePodLabel, hint: changesCount },
    { resource: 'UnscheduledPod', action: Action.UpdatePodLabel, hint: ifItself(changesCount) },
    {
      resource: 'UnscheduledPod',
      action: Action.UpdatePodToleration,
      hint: ifItself((pod) => ownHardConstraints(pod).some(({ nodeTaintsPolicy }) => nodeTaintsPolicy === 'Honor')),
    },
    {
      resource: 'Node',
      action: Action.Add | Action.Delete | Action.UpdateNodeLabel | Action.UpdateNodeTaint,
      hint: (pod, before, after) => !jsonEqual(relevantNodeFields(pod, before), relevantNodeFields(pod, after)),
    },
  ];
}

export function podTopologySpread(args: PodTopologySpreadArgs): Plugin<readonly HardConstraint[], SpreadScorer> {
  return {
    name: NAME,
    events: eventsFor(args),

    preFilter(handle, { pod, namespace, labels }) {
      const rules = spreadRules(pod, handle.listers, args, 'DoNotSchedule');
      if (rules.length === 0) return SKIP;
      const required = topologiesOf(handle, rules);
      const state = mapRulesWithPodCounts(handle, namespace, rules, (rule, podsPerSlot) => ({
        counts: new DomainCounts(handle.cache, rule, required, podsPerSlot),
        incoming: matchesSelector(rule.selector, labels) ? 1 : 0,
      }));
      return { state };
    },
    addPod: adjustBy(1),
    removePod: adjustBy(-1),
    filter(constraints, _pod, { slot }) {
      let violation: Status | undefined;
      for (const constraint of constraints) violation ??= violationOf(constraint, slot);
      return violation;
    },
    explainFilter: (constraints, _pod, { slot }) =>
      constraints.filter((constraint) => violationOf(constraint, slot)).map((constraint) => conflictOf(constraint, slot)),

    preScore(handle, { pod, namespace }, feasible) {
      const rules = spreadRules(pod, handle.listers, args, 'ScheduleAnyway');
      if (rules.length === 0) return SKIP;
      // The built-in defaults must also work in a cluster without zones, so they require no label.
      const isBuiltIn = args.defaultingType === 'System' && rules.every(({ index }) => index < 0);
      return { state: new SpreadScorer(handle, namespace, rules, isBuiltIn ? [] : topologiesOf(handle, rules), feasible) };
    },
    scoreAll: (scorer, slots, scores) => scorer.score(slots, scores),
    normalizeScore: (scorer, scores, slots) => scorer.normalize(slots, scores),
    normalization: 'fewestPods',
    explainScore: (scorer, _pod, { slot }) => scorer.explain(slot),
  };
}
