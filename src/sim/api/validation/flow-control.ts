// The rules for FlowSchemas and PriorityLevelConfigurations.
import type {
  FlowcontrolSubject,
  FlowSchema,
  LimitResponse,
  NonResourcePolicyRule,
  PolicyRulesWithSubjects,
  PriorityLevelConfiguration,
  PriorityLevelConfigurationSpec,
  QueuingConfiguration,
  ResourcePolicyRule,
} from '../generated/types.ts';
import { jsonEqual } from '../json-equal.ts';
import { MANDATORY_FLOW_SCHEMAS, MANDATORY_PRIORITY_LEVELS } from '../kinds/flow-control-defaults.ts';
import type { Check, Rules } from './engine.ts';
import { compile } from './engine.ts';
import { dns1123Label, dns1123Subdomain } from './names.ts';
import {
  absentAs,
  atLeast,
  cases,
  each,
  first,
  forbidden,
  format,
  ifAbsent,
  invalid,
  isEmpty,
  loneWildcard,
  missing,
  must,
  oneOf,
  provided,
  range,
  reportAt,
  required,
  unique,
  unsupported,
  when,
} from './rules.ts';

export const flowConditions = compile<
  { readonly status?: { readonly conditions?: readonly { readonly type?: string }[] } },
  unknown,
  unknown
>({ status: { conditions: each({ type: absentAs('', unique(), required('must not be empty')) }) } });

const VERBS = ['create', 'delete', 'deletecollection', 'get', 'list', 'patch', 'proxy', 'update', 'watch'];

/** The rules apply to a list without a wildcard. */
const wildcardOr = (noun: string, rules: Rules<readonly string[]>): Check<readonly string[]> =>
  cases((list) => list.includes('*'), { true: loneWildcard(noun), false: rules });

const verbs: Check<readonly string[]> = required(
  'verbs must contain at least one value',
  wildcardOr(
    'verbs',
    when((list) => list.some((verb) => !VERBS.includes(verb)), unsupported(VERBS)),
  ),
);

const resourceRule: Rules<ResourcePolicyRule> = {
  verbs,
  apiGroups: required('resource rules must supply at least one api group', loneWildcard('api groups')),
  resources: required('resource rules must supply at least one resource', loneWildcard('resources')),
  namespaces: [
    provided(
      ({ parent }) => !parent.clusterScope,
      required('resource rules that are not cluster scoped must supply at least one namespace'),
    ),
    wildcardOr(
      'namespaces',
      each(format((name) => dns1123Label(name).map((message) => `each member of this list must be '*' or a DNS-1123 label; ${message}`))),
    ),
  ],
};

const url: Check<string> = first(
  must(Boolean, 'must not be empty'),
  must((path) => path.startsWith('/'), 'must start with slash'),
  must((path) => !path.includes(' '), 'must not contain white-space'),
  must((path) => !path.includes('//'), 'must not contain double slash'),
  must((path) => !path.replace(/\/\*$/, '').includes('*'), 'wildcard can only do suffix matching'),
);

const nonResourceRule: Rules<NonResourcePolicyRule> = {
  verbs,
  nonResourceURLs: required('nonResourceURLs must contain at least one value', wildcardOr('non-resource URLs', each(url))),
};

const SUBJECTS = [
  ['serviceAccount', 'ServiceAccount'],
  ['user', 'User'],
  ['group', 'Group'],
] as const;

const subject: Check<FlowcontrolSubject> = first({ kind: oneOf(['Group', 'ServiceAccount', 'User']) }, [
  SUBJECTS.map(([member, kind]) =>
    when((sent: FlowcontrolSubject) => sent.kind === kind, {
      [member]: required<{ readonly name: string }, unknown, unknown>(`${member} is required when subject kind is '${kind}'`, {
        name: required(),
      }),
    }),
  ),
  when(({ kind }) => kind === 'ServiceAccount', {
    serviceAccount: {
      name: when((name) => name !== '' && name !== '*', format(dns1123Subdomain)),
      namespace: required('must specify namespace for service account', format(dns1123Label)),
    },
  }),
  SUBJECTS.map(([member, kind]) =>
    when((sent: FlowcontrolSubject) => sent.kind !== kind, {
      [member]: forbidden(`${member} is forbidden when subject kind is not '${kind}'`),
    }),
  ),
]);

const policyRule: Rules<PolicyRulesWithSubjects> = [
  { subjects: required('subjects must contain at least one value', each(subject)) },
  when(
    (rule) => isEmpty(rule.resourceRules) && isEmpty(rule.nonResourceRules),
    missing('at least one of resourceRules and nonResourceRules has to be non-empty'),
  ),
  { resourceRules: each(resourceRule), nonResourceRules: each(nonResourceRule) },
];

interface Named {
  readonly metadata: { readonly name?: string };
}

/** The server's own objects have a fixed spec. `ignored` hides the fields that are free. */
const asMandated = (
  mandatory: readonly { readonly name: string; readonly spec: object }[],
  ignored: object = {},
  except = '',
): Check<object, unknown, Named> =>
  must(
    (spec, { parent }) =>
      mandatory.every((each) => each.name !== parent.metadata.name || jsonEqual({ ...each.spec, ...ignored }, { ...spec, ...ignored })),
    (_, { parent }) => `spec of '${parent.metadata.name}'${except} must equal the fixed value`,
  );

const isExempt = ({ metadata }: Named): boolean => metadata.name === 'exempt';

export const flowSchemaRules: Rules<FlowSchema> = [
  { spec: { matchingPrecedence: [atLeast(1, 'must be a positive value'), range(-Infinity, 10_000, 'must not be greater than 10000')] } },
  when((schema) => !isExempt(schema), {
    spec: { matchingPrecedence: must((rank) => rank !== 1, "only the schema named 'exempt' may have matchingPrecedence 1") },
  }),
  {
    spec: [
      {
        distinguisherMethod: when(
          ({ type }) => type !== 'ByNamespace' && type !== 'ByUser',
          reportAt('type', unsupported(['ByNamespace', 'ByUser'])),
        ),
        priorityLevelConfiguration: { name: required('must reference a priority level', format(dns1123Subdomain)) },
        rules: each(policyRule),
      },
      asMandated(MANDATORY_FLOW_SCHEMAS),
    ],
  },
  flowConditions,
];

const positive = atLeast(1, 'must be positive');

const queuing: Rules<QueuingConfiguration> = {
  queueLengthLimit: positive,
  queues: [positive, range(-Infinity, 1e7, 'must not be greater than 10000000')],
  handSize: first(
    positive,
    must(
      (size, { parent: { queues = 0 } }) => size <= queues,
      (_, { parent }) => `should not be greater than queues (${parent.queues})`,
    ),
    must(
      (size, { parent: { queues = 0 } }) => Math.log2(queues) * size <= 60,
      (size, { parent }) => `required entropy bits of deckSize ${parent.queues} and handSize ${size} should not be greater than 60`,
    ),
  ),
};

const limitResponse: Rules<LimitResponse> = cases(
  ({ type }) => type,
  {
    Queue: { queuing: required('must not be empty if limited.limitResponse.type is Limited', queuing) },
    Reject: { queuing: forbidden('must be nil if limited.limitResponse.type is not Limited') },
  },
  { type: absentAs('', unsupported(['Queue', 'Reject'])) },
);

const nominalConcurrencyShares = atLeast(0, 'must be a non-negative integer');
const lendablePercent = range(0, 100);

const level: Rules<PriorityLevelConfigurationSpec, unknown, Named> = [
  when(({ type }, { parent }) => isExempt(parent) !== (type === 'Exempt'), {
    type: invalid("type must be 'Exempt' if and only if name is 'exempt'"),
  }),
  cases(
    ({ type }) => type,
    {
      Exempt: { limited: forbidden('must be nil if the type is not Limited'), exempt: { nominalConcurrencyShares, lendablePercent } },
      Limited: {
        exempt: forbidden('must be nil if the type is not Exempt'),
        limited: [
          ifAbsent(missing('must not be empty when type is Limited')),
          {
            nominalConcurrencyShares,
            limitResponse,
            lendablePercent,
            borrowingLimitPercent: atLeast(0, 'if specified, must be a non-negative integer'),
          },
        ],
      },
    },
    { type: unsupported(['Exempt', 'Limited']) },
  ),
  cases((_, { parent }) => isExempt(parent), {
    true: asMandated(MANDATORY_PRIORITY_LEVELS, { exempt: undefined }, " except the 'spec.exempt' field"),
    false: asMandated(MANDATORY_PRIORITY_LEVELS),
  }),
];

export const priorityLevelRules: Rules<PriorityLevelConfiguration> = [{ spec: level }, flowConditions];
