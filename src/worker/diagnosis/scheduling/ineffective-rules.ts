// Notes the placement rules that can have no effect, because they select no pod or name a label that no node has.
import type { Pod } from '#sim/api/generated/types.ts';
import type { ApiObject } from '#sim/api/meta.ts';
import { type Labels, type Selector, matchesNodeSelectorTerm, matchesSelector, selectorOf } from '#sim/api/selectors.ts';
import { termSelects, termsOf } from '#sim/scheduler/affinity-terms.ts';
import { isActive } from '../../reading/census.ts';
import type { ClusterReader } from '../../reading/cluster-reader.ts';
import { topLevelWorkloads } from '../../reading/owners.ts';
import type { Examination } from '../examination.ts';
import { type Details, kubectl, similarName, specField, templateOf } from '../finding.ts';
import { fullLabelKey, nodeLabelKeys } from './label-keys.ts';

const REQUIRED = 'requiredDuringSchedulingIgnoredDuringExecution';
const PREFERRED = 'preferredDuringSchedulingIgnoredDuringExecution';
const SHOW_NODE_LABELS = ['kubectl get nodes --show-labels'];

interface LabelledPod {
  readonly namespace: string;
  readonly labels: Labels;
}

/** A spread constraint, or a term of pod affinity or anti-affinity. */
interface PodRule {
  readonly name: 'topologySpreadConstraints' | 'podAffinity' | 'podAntiAffinity';
  readonly path: string;
  readonly topologyKey: string;
  /** The rule excludes nodes without the topology key, so a missing label is a problem and not a note. */
  readonly requiresLabel: boolean;
  readonly selector: Selector;
  selects(pod: LabelledPod): boolean;
}

/** Includes the templates of workloads, since a rule may be meant for a CronJob or a workload that is scaled to zero. */
function selectablePods({ cluster }: Examination): readonly LabelledPod[] {
  const pods = (cluster.listAll('pods') as readonly Pod[]).filter(isActive);
  return [...topLevelWorkloads(cluster), ...pods].map((object) => ({
    namespace: object.metadata.namespace ?? '',
    labels: templateOf(object).metadata?.labels ?? {},
  }));
}

const labelKeysOfNodes = ({ cluster }: Examination): readonly string[] => nodeLabelKeys(cluster);

function spreadConstraints({ metadata, spec }: Pod): readonly PodRule[] {
  return (spec?.topologySpreadConstraints ?? []).map(({ topologyKey, whenUnsatisfiable, labelSelector }, index) => {
    const selector = selectorOf(labelSelector);
    return {
      name: 'topologySpreadConstraints',
      path: `topologySpreadConstraints[${index}]`,
      topologyKey,
      requiresLabel: whenUnsatisfiable === 'DoNotSchedule',
      selector,
      // The scheduler counts no pod for an empty selector.
      selects: ({ namespace, labels }) =>
        namespace === metadata.namespace && selector.requirements.length > 0 && matchesSelector(selector, labels),
    };
  });
}

function affinityTerms(cluster: ClusterReader, pod: Pod, name: 'podAffinity' | 'podAntiAffinity', workload: ApiObject): readonly PodRule[] {
  // The template's terms lack what mismatchLabelKeys adds, which rightly selects nothing until another tenant arrives.
  const { required, preferred } = termsOf(templateOf(workload).spec?.affinity?.[name], pod.metadata.namespace ?? '');
  const namespaceLabels = (namespace: string): Labels | undefined => cluster.get(`/registry/namespaces/${namespace}`)?.metadata.labels;
  // A required affinity that cannot be met keeps the pod Pending, which is a problem.
  const terms = [
    ...(name === 'podAntiAffinity' ? required : []).map((term, index) => ({ term, path: `${REQUIRED}[${index}]` })),
    ...preferred.map((term, index) => ({ term, path: `${PREFERRED}[${index}].podAffinityTerm` })),
  ];

  return terms.map(({ term, path }) => ({
    name,
    path: `affinity.${name}.${path}`,
    topologyKey: term.topologyKey,
    requiresLabel: false,
    selector: term.selector,
    selects: (other) => termSelects(term, other, namespaceLabels),
  }));
}

const withoutPrefix = (key: string): string => key.slice(key.indexOf('/') + 1);

/** Whether each condition of a selector holds for some pod, and all of them for none, as with `app in (web)` and `app in (db)`. */
function isMetOnlySeparately(selector: Selector, pods: readonly LabelledPod[]): boolean {
  const isMet = (requirements: Selector['requirements']): boolean =>
    pods.some(({ labels }) => matchesSelector({ ...selector, requirements }, labels));
  return selector.requirements.length > 1 && !isMet(selector.requirements) && selector.requirements.every((each) => isMet([each]));
}

function podRuleNote(examination: Examination, workload: ApiObject, rule: PodRule): Details | undefined {
  const { name, path, topologyKey: label } = rule;
  const keys = examination.once(labelKeysOfNodes);
  if (!rule.requiresLabel && !keys.includes(label))
    return {
      cause: { code: 'placementTopology', params: { rule: name, label } },
      fields: [specField(workload, `${path}.topologyKey`)],
      fix: keys.find((key) => withoutPrefix(key) === withoutPrefix(label)) ?? similarName(label, keys),
      commands: SHOW_NODE_LABELS,
    };

  const pods = examination.once(selectablePods);
  if (pods.some((pod) => rule.selects(pod))) return undefined;

  // A spread constraint cannot look beyond its namespace.
  const isAffinity = name !== 'topologySpreadConstraints';
  const elsewhere = isAffinity ? pods.find(({ labels }) => matchesSelector(rule.selector, labels)) : undefined;
  if (elsewhere)
    return {
      cause: { code: 'placementNamespace', params: { rule: name, namespace: elsewhere.namespace } },
      fields: [specField(workload, `${path}.labelSelector`)],
      commands: ['kubectl get pods -A --show-labels'],
    };

  return {
    cause: { code: isMetOnlySeparately(rule.selector, pods) ? 'placementConditions' : 'placementSelector', params: { rule: name } },
    fields: [specField(workload, `${path}.labelSelector`)],
    commands: [kubectl('get pods --show-labels', workload)],
  };
}

function nodePreferenceNotes(cluster: ClusterReader, workload: ApiObject, { spec }: Pod): readonly Details[] {
  return (spec?.affinity?.nodeAffinity?.[PREFERRED] ?? []).flatMap(({ preference: { matchExpressions = [] } }, term): Details[] => {
    const unmet = matchExpressions.find((expression) => {
      const matches = ({ metadata: { labels, name = '' } }: ApiObject): boolean =>
        matchesNodeSelectorTerm({ matchExpressions: [expression] }, labels, name);
      const asksForLabel = expression.operator === 'In' || expression.operator === 'Exists';
      return asksForLabel && !cluster.listAll('minions').some(matches);
    });
    if (!unmet) return [];

    const label = unmet.values?.length ? `${unmet.key}=${unmet.values.join('|')}` : unmet.key;
    const path = `affinity.nodeAffinity.${PREFERRED}[${term}].preference.matchExpressions[${matchExpressions.indexOf(unmet)}].key`;
    const details = { fields: [specField(workload, path)], commands: SHOW_NODE_LABELS };

    const fullKey = fullLabelKey(cluster, unmet.key);
    if (fullKey) return [{ ...details, cause: { code: 'preferencePrefix', params: { label: unmet.key, fullKey } }, fix: fullKey }];
    return [{ ...details, cause: { code: 'placementPreference', params: { label } } }];
  });
}

/** Takes a pod of the workload's current template. */
export function ineffectiveRuleNotes(examination: Examination, workload: ApiObject, pod: Pod): readonly Details[] {
  const { cluster } = examination;
  const rules = [
    ...spreadConstraints(pod),
    ...affinityTerms(cluster, pod, 'podAffinity', workload),
    ...affinityTerms(cluster, pod, 'podAntiAffinity', workload),
  ];
  return [...rules.flatMap((rule) => podRuleNote(examination, workload, rule) ?? []), ...nodePreferenceNotes(cluster, workload, pod)];
}
