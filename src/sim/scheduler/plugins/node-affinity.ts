// Node affinity comes from two sources, the pod and the scheduler's profile. Each may have required and preferred terms.
import type { Node, Pod, PreferredSchedulingTerm } from '../../api/generated/types.ts';
import { requiredNodeAffinityMatches } from '../../api/node-affinity.ts';
import { matchesNodeSelector, matchesNodeSelectorTerm, parseInt64 } from '../../api/selectors.ts';
import { Action } from '../framework/events.ts';
import type { Plugin } from '../framework/plugin.ts';
import { normalizeByMax } from '../framework/plugin.ts';
import type { Status } from '../framework/status.ts';
import { status, unresolvable } from '../framework/status.ts';
import { affinityCollisions, hasRequiredNodeAffinity } from '../node-affinity.ts';
import type { NodeInfo } from '../node-info.ts';
import type { NodeAffinityArgs } from '../plugin-args.ts';

const NAME = 'NodeAffinity';
const SKIP = { status: status(NAME, 'Skip') };
const TERMS_CONFLICT = { status: unresolvable(NAME, 'pod affinity terms conflict') };

type Preferences = readonly PreferredSchedulingTerm[];

interface RequiredAffinity {
  readonly refusal: Status;
  appliesTo(pod: Pod): boolean;
  isMet(pod: Pod, node: Node): boolean;
}

const FROM_POD: RequiredAffinity = {
  refusal: unresolvable(NAME, "node(s) didn't match Pod's node affinity/selector"),
  appliesTo: hasRequiredNodeAffinity,
  isMet: requiredNodeAffinityMatches,
};

/** If a node matches neither the profile's affinity nor the pod's, the profile's is reported. */
function requiredAffinities({ addedAffinity }: NodeAffinityArgs): readonly RequiredAffinity[] {
  const selector = addedAffinity?.requiredDuringSchedulingIgnoredDuringExecution;
  if (!selector) return [FROM_POD];
  const refusal = unresolvable(NAME, "node(s) didn't match scheduler-enforced node affinity");
  return [{ refusal, appliesTo: () => true, isMet: (_pod, node) => matchesNodeSelector(selector, node) }, FROM_POD];
}

/**
 * Narrows the search to the nodes that `matchFields` names, unless some term names none. Terms are ORed, and their fields ANDed.
 *
 * Example: one term requires the name a, and another both b and c. No node can satisfy the second, so the filters run only on node a.
 */
function nodesNamedBy({ spec }: Pod): { readonly nodes?: ReadonlySet<string> } | typeof TERMS_CONFLICT {
  const terms = spec?.affinity?.nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution?.nodeSelectorTerms ?? [];
  const listsByTerm = terms.map(({ matchFields }) =>
    (matchFields ?? []).filter(({ key, operator }) => key === 'metadata.name' && operator === 'In').map(({ values }) => values ?? []),
  );
  if (terms.length === 0 || listsByTerm.some((lists) => lists.length === 0)) return {};
  const names = listsByTerm.flatMap((lists) => lists.reduce((common, list) => common.filter((name) => list.includes(name))));
  return names.length > 0 ? { nodes: new Set(names) } : TERMS_CONFLICT;
}

/** Returns an error for a Gt or Lt preference whose value is not an integer, which the API server does not reject. */
function preferenceError(preferences: Preferences): { readonly status: Status } | undefined {
  const errors = preferences.flatMap(({ weight, preference }, i) =>
    (preference.matchExpressions ?? []).flatMap(({ operator, values }, j) => {
      const bound = values?.[0] ?? '';
      if (weight === 0 || !['Gt', 'Lt'].includes(operator) || parseInt64(bound) !== undefined) return [];
      return `[${i}].matchExpressions[${j}].values[0]: Invalid value: ${JSON.stringify(bound)}: for 'Gt', 'Lt' operators, the value must be an integer`;
    }),
  );
  const text = errors.join(', ');
  return errors.length === 0 ? undefined : { status: status(NAME, 'Error', errors.length === 1 ? text : `[${text}]`) };
}

const scoreOf = ({ weight, preference }: PreferredSchedulingTerm, { labels, name }: NodeInfo): number =>
  matchesNodeSelectorTerm(preference, labels, name) ? weight : 0;

export function nodeAffinity(args: NodeAffinityArgs): Plugin<undefined, Preferences> {
  const required = requiredAffinities(args);
  const added = args.addedAffinity?.preferredDuringSchedulingIgnoredDuringExecution ?? [];
  const refusalOf = (pod: Pod, node: Node | undefined): Status | undefined =>
    node ? required.find((affinity) => !affinity.isMet(pod, node))?.refusal : FROM_POD.refusal;
  return {
    name: NAME,
    nodeLocal: true,
    scoreNodeLocal: true,
    events: [
      {
        resource: 'Node',
        action: Action.Add | Action.UpdateNodeLabel,
        hint: (pod, before, after) =>
          refusalOf(pod, before as Node | undefined) !== undefined && !refusalOf(pod, after as Node | undefined),
      },
    ],
    preFilter: (_handle, { pod }) => (required.some((affinity) => affinity.appliesTo(pod)) ? nodesNamedBy(pod) : SKIP),
    filter: (_state, { pod }, { node }) => refusalOf(pod, node),
    explainFilter: (_state, { pod }, { node }) => (node ? affinityCollisions(pod, node) : []),
    preScore(_handle, { pod }) {
      const own = pod.spec?.affinity?.nodeAffinity?.preferredDuringSchedulingIgnoredDuringExecution;
      if (!own && added.length === 0) return SKIP;
      return preferenceError(own ?? []) ?? { state: added.concat(own ?? []) };
    },
    score: (preferences, _pod, slot, { cache }) => preferences.reduce((sum, term) => sum + scoreOf(term, cache.at(slot)), 0),
    explainScore: (preferences, _pod, node) =>
      preferences.map((term, index) => ({ code: 'preference', params: { index, weight: term.weight, score: scoreOf(term, node) } })),
    normalization: 'byMax',
    normalizeScore: (_state, scores) => normalizeByMax(scores, false),
  };
}
