// The rules for the fields that say where a pod may run: affinity, topology spread and tolerations.
import type {
  Affinity,
  LabelSelectorRequirement,
  NodeSelector,
  NodeSelectorTerm,
  PodAffinity,
  PodAffinityTerm,
  PodSpec,
  Toleration,
  TopologySpreadConstraint,
} from '../generated/types.ts';
import type { Check, Rules } from './engine.ts';
import { expression, labelSelector } from './labels.ts';
import { dns1123Label, dns1123Subdomain, labelValue, qualifiedName } from './names.ts';
import {
  absentAs,
  atLeast,
  cases,
  derived,
  duplicate,
  each,
  first,
  forbidden,
  format,
  missing,
  must,
  oneOf,
  optional,
  provided,
  range,
  reportAt,
  required,
  unsupported,
  when,
} from './rules.ts';

const oneValue = (detail: string): Rules<LabelSelectorRequirement> =>
  when(({ values }) => values?.length !== 1, { values: missing(detail) });

const comparison = oneValue("must be specified single value when `operator` is 'Lt' or 'Gt'");

const fieldExpression: Rules<LabelSelectorRequirement> = [
  first(
    { operator: must((operator) => operator === 'In' || operator === 'NotIn', 'not a valid selector operator') },
    oneValue("must be only one value when `operator` is 'In' or 'NotIn' for node field selector"),
  ),
  first({ key: must((name) => name === 'metadata.name', 'not a valid field selector key') }, { values: each(format(dns1123Subdomain)) }),
];

const nodeTerm = (value: Rules<string>): Rules<NodeSelectorTerm> => ({
  matchExpressions: each<LabelSelectorRequirement, unknown, unknown>(expression(value, { Gt: comparison, Lt: comparison })),
  matchFields: each<LabelSelectorRequirement, unknown, unknown>(fieldExpression),
});

const selectorOf = (value: Rules<string>): Rules<NodeSelector> => ({
  nodeSelectorTerms: required('must have at least one node selector term', each(nodeTerm(value))),
});

export const nodeSelector = selectorOf(format(labelValue));
/** A node selector that may name values that no label can have. */
export const lenientNodeSelector = selectorOf([]);

type LabelTerm = Pick<PodAffinityTerm, 'labelSelector' | 'matchLabelKeys' | 'mismatchLabelKeys'>;

const labelKeys: Check<readonly string[], unknown, LabelTerm> = optional(
  first(
    provided(({ parent }) => !parent.labelSelector, forbidden('must not be specified when labelSelector is not set')),
    each(format(qualifiedName)),
  ),
);

/** Each of matchLabelKeys has been added to the selector as an expression, so a key that the user selects too appears twice. */
const keysNotSelected: Check<LabelTerm> = ({ labelSelector: selector, matchLabelKeys }, at) => {
  if (!matchLabelKeys || !selector?.matchExpressions) return;
  const given = Object.keys(selector.matchLabels ?? {});
  const selected = [...given, ...selector.matchExpressions.map((each) => each.key)];
  for (const name of selected.filter((each, i) => selected.indexOf(each) < i && matchLabelKeys.includes(each)))
    at.errors.invalid(at.path.index(matchLabelKeys.lastIndexOf(name)), name, 'exists in both matchLabelKeys and labelSelector');
};

const podTerm: Rules<PodAffinityTerm> = [
  {
    labelSelector,
    namespaceSelector: labelSelector,
    namespaces: each(reportAt(['..', '..', 'namespace'], format(dns1123Label))),
    matchLabelKeys: labelKeys,
    mismatchLabelKeys: labelKeys,
  },
  keysNotSelected,
  {
    matchLabelKeys: each(
      must((name, { parent }) => !parent.mismatchLabelKeys?.includes(name), 'exists in both matchLabelKeys and mismatchLabelKeys'),
    ),
    topologyKey: [required('can not be empty'), format(qualifiedName)],
  },
];

const weight = range(1, 100, 'must be in the range 1-100');

const podAffinity: Rules<PodAffinity> = {
  requiredDuringSchedulingIgnoredDuringExecution: each(podTerm),
  preferredDuringSchedulingIgnoredDuringExecution: each({ weight, podAffinityTerm: podTerm }),
};

export const affinity: Rules<Affinity> = {
  nodeAffinity: {
    requiredDuringSchedulingIgnoredDuringExecution: nodeSelector,
    preferredDuringSchedulingIgnoredDuringExecution: each({ weight, preference: nodeTerm([]) }),
  },
  podAffinity,
  podAntiAffinity: podAffinity,
};

const pairOf = ({ topologyKey, whenUnsatisfiable }: TopologySpreadConstraint): string => `{${topologyKey}, ${whenUnsatisfiable}}`;
const positive = atLeast(1, 'must be greater than zero');
const inclusionPolicy = oneOf(['Honor', 'Ignore']);

export const spreadConstraint: Rules<TopologySpreadConstraint, unknown, PodSpec> = [
  { maxSkew: positive, topologyKey: required('can not be empty'), whenUnsatisfiable: oneOf(['DoNotSchedule', 'ScheduleAnyway']) },
  when(
    (own, { parent, index }) => parent.topologySpreadConstraints?.some((other, i) => i > index && pairOf(other) === pairOf(own)),
    reportAt('{topologyKey, whenUnsatisfiable}', duplicate(pairOf)),
  ),
  {
    minDomains: [
      positive,
      must(
        (_, { parent }) => parent.whenUnsatisfiable === 'DoNotSchedule',
        (_, { parent }) => `can only use minDomains if whenUnsatisfiable=DoNotSchedule, not ${parent.whenUnsatisfiable}`,
      ),
    ],
    nodeAffinityPolicy: inclusionPolicy,
    nodeTaintsPolicy: inclusionPolicy,
    matchLabelKeys: labelKeys,
  },
  keysNotSelected,
  { labelSelector },
];

export const taintEffects: readonly string[] = ['NoSchedule', 'PreferNoSchedule', 'NoExecute'];

type TolerationText = Check<string, unknown, Toleration>;

/** Errors in the value are reported at the operator. */
const valueMust = (problems: (value: string) => string): TolerationText =>
  derived(
    (_, { parent }) => parent.value ?? '',
    must((value) => problems(value) === '', problems),
  );

const equal = valueMust((value) => labelValue(value).join(';'));
const gated = unsupported(['Equal', 'Exists', 'Lt', 'Gt']);

const operatorForKey: TolerationText = absentAs(
  '',
  must(
    (operator, { parent }) => operator === 'Exists' || Boolean(parent.key),
    'operator must be Exists when `key` is empty, which means "match all values and all keys"',
  ),
);

const effectForSeconds: TolerationText = absentAs(
  '',
  must(
    (effect, { parent }) => effect === 'NoExecute' || parent.tolerationSeconds === undefined,
    "effect must be 'NoExecute' when `tolerationSeconds` is set",
  ),
);

const operatorForValue: TolerationText = absentAs(
  '',
  cases(
    (operator) => operator,
    {
      '': equal,
      Equal: equal,
      Exists: valueMust((value) => value && "value must be empty when `operator` is 'Exists'"),
      Lt: gated,
      Gt: gated,
    },
    unsupported(['Equal', 'Exists']),
  ),
);

export const tolerations: Check<readonly Toleration[]> = each(
  { key: optional(format(qualifiedName)), operator: operatorForKey, effect: effectForSeconds },
  { operator: operatorForValue, effect: optional(oneOf(taintEffects)) },
);
