// The CustomResourceDefinitions of the host. A field that Karmada has but Wheelhouse does not simulate is rejected by name.
import { DOES_NOT_SIMULATE } from '#lib/kubernetes/messages/phrases.ts';
import type { JsonObject } from '#lib/base/json.ts';
import type { ApiObject } from '../../api/meta.ts';
import { KARMADA_KINDS, TEMPLATE_KINDS } from './types.ts';

const STRING = { type: 'string' };
const ANY_OBJECT = { type: 'object', 'x-kubernetes-preserve-unknown-fields': true };
const object = (properties: JsonObject, ...required: readonly string[]): JsonObject => ({
  type: 'object',
  properties,
  ...(required.length > 0 && { required }),
});
const listOf = (items: JsonObject): JsonObject => ({ type: 'array', items });
const oneOf = (...values: readonly string[]): JsonObject => ({ type: 'string', enum: values });

const VALIDATIONS = 'x-kubernetes-validations';

interface Schema extends JsonObject {
  readonly type: string;
  readonly items?: JsonObject;
  readonly properties?: Readonly<Record<string, JsonObject>>;
  readonly [VALIDATIONS]?: readonly JsonObject[];
}

/** The CEL expression for a value that equals leaving the field out, by the field's type. */
const IS_UNSET: Readonly<Record<string, string>> = { boolean: '!self', string: "self == ''", array: 'self.size() == 0' };

function unsupported(fields: Readonly<Record<string, JsonObject>>): JsonObject {
  const rules = (field: string): readonly JsonObject[] => [
    { rule: 'false', reason: 'FieldValueForbidden', message: `${DOES_NOT_SIMULATE} ${field}; remove this field` },
  ];
  return Object.fromEntries(Object.entries(fields).map(([field, schema]) => [field, { ...schema, [VALIDATIONS]: rules(field) }]));
}

/** Lets every unsupported field have its default value, which asks for nothing that is not simulated. */
function acceptingDefaults(schema: JsonObject): JsonObject {
  const { type, items, properties, [VALIDATIONS]: rules } = schema as Schema;
  const rule = IS_UNSET[type];
  return {
    ...schema,
    ...(items && { items: acceptingDefaults(items) }),
    ...(properties && {
      properties: Object.fromEntries(Object.entries(properties).map(([name, each]) => [name, acceptingDefaults(each)])),
    }),
    ...(rules && rule !== undefined && { [VALIDATIONS]: rules.map((each) => ({ ...each, rule })) }),
  };
}

const LABEL_SELECTOR = object({
  matchLabels: { type: 'object', additionalProperties: STRING },
  matchExpressions: listOf(
    object({ key: STRING, operator: oneOf('In', 'NotIn', 'Exists', 'DoesNotExist'), values: listOf(STRING) }, 'key', 'operator'),
  ),
});

const AFFINITY = object({
  clusterNames: listOf(STRING),
  exclude: listOf(STRING),
  labelSelector: LABEL_SELECTOR,
  ...unsupported({ fieldSelector: ANY_OBJECT }),
});

const PLACEMENT = object({
  clusterAffinity: AFFINITY,
  replicaScheduling: object({
    replicaSchedulingType: { ...oneOf('Duplicated', 'Divided'), default: 'Divided' },
    replicaDivisionPreference: oneOf('Weighted'),
    weightPreference: object({
      staticWeightList: listOf(object({ targetCluster: AFFINITY, weight: { type: 'integer', minimum: 1 } }, 'targetCluster', 'weight')),
      ...unsupported({ dynamicWeight: STRING }),
    }),
  }),
  ...unsupported({
    clusterAffinities: listOf(ANY_OBJECT),
    clusterTolerations: listOf(ANY_OBJECT),
    spreadConstraints: listOf(ANY_OBJECT),
    workloadAffinity: ANY_OBJECT,
  }),
});

const RESOURCE_SELECTOR = object(
  { apiVersion: STRING, kind: oneOf(...Object.keys(TEMPLATE_KINDS)), namespace: STRING, name: STRING, labelSelector: LABEL_SELECTOR },
  'apiVersion',
  'kind',
);

const POLICY_SPEC = object(
  {
    resourceSelectors: { ...listOf(RESOURCE_SELECTOR), minItems: 1 },
    placement: PLACEMENT,
    priority: { type: 'integer', default: 0 },
    conflictResolution: { ...oneOf('Abort'), default: 'Abort' },
    preemption: oneOf('Never'),
    schedulerName: oneOf('default-scheduler'),
    ...unsupported({
      activationPreference: STRING,
      association: { type: 'boolean' },
      dependentOverrides: listOf(STRING),
      failover: ANY_OBJECT,
      preserveResourcesOnDeletion: { type: 'boolean' },
      propagateDeps: { type: 'boolean' },
      schedulePriority: ANY_OBJECT,
      suspension: ANY_OBJECT,
    }),
  },
  'resourceSelectors',
);

const CONDITIONS = listOf(
  object(
    { conditionType: STRING, operator: oneOf('In', 'NotIn'), statusValues: listOf(STRING) },
    'conditionType',
    'operator',
    'statusValues',
  ),
);
const TAINTS = listOf(object({ key: STRING, value: STRING, effect: oneOf('NoSchedule', 'NoExecute'), timeAdded: STRING }, 'key', 'effect'));
const TAINT_POLICY_SPEC = object(
  { targetClusters: AFFINITY, addOnConditions: CONDITIONS, removeOnConditions: CONDITIONS, taints: { ...TAINTS, minItems: 1 } },
  'taints',
);

const CLUSTER_SPEC = object({ apiEndpoint: STRING, syncMode: oneOf('Push'), zones: listOf(STRING), taints: TAINTS });

const BINDING_SPEC = object(
  {
    resource: object({ apiVersion: STRING, kind: STRING, namespace: STRING, name: STRING }, 'apiVersion', 'kind', 'namespace', 'name'),
    replicas: { type: 'integer', minimum: 0 },
    placement: PLACEMENT,
    clusters: listOf(object({ name: STRING, replicas: { type: 'integer' } }, 'name')),
    gracefulEvictionTasks: listOf(
      object({ fromCluster: STRING, reason: STRING, producer: STRING, creationTimestamp: STRING }, 'fromCluster', 'creationTimestamp'),
    ),
  },
  'resource',
);

const MANIFEST = { ...ANY_OBJECT, ...object({ apiVersion: STRING, kind: STRING, metadata: ANY_OBJECT }, 'apiVersion', 'kind', 'metadata') };
const WORK_SPEC = object({ workload: object({ manifests: { ...listOf(MANIFEST), minItems: 1, maxItems: 1 } }, 'manifests') }, 'workload');

const CONDITION = object({ type: STRING, status: STRING, reason: STRING, message: STRING, lastTransitionTime: STRING });
const STATUS = {
  ...ANY_OBJECT,
  properties: { conditions: listOf(CONDITION), aggregatedStatus: listOf(ANY_OBJECT), manifestStatuses: listOf(ANY_OBJECT) },
};

const condition = (type: string): string => `.status.conditions[?(@.type=="${type}")].status`;

interface Definition {
  readonly scope: 'Cluster' | 'Namespaced';
  readonly shortNames: readonly string[];
  readonly spec: JsonObject;
  readonly columns: Readonly<Record<string, string>>;
}

const DEFINITIONS: Readonly<Record<keyof typeof KARMADA_KINDS, Definition>> = {
  Cluster: {
    scope: 'Cluster',
    shortNames: [],
    spec: CLUSTER_SPEC,
    columns: { Version: '.status.kubernetesVersion', Mode: '.spec.syncMode', Ready: condition('Ready') },
  },
  PropagationPolicy: {
    scope: 'Namespaced',
    shortNames: ['pp'],
    spec: POLICY_SPEC,
    columns: { 'Conflict-Resolution': '.spec.conflictResolution', Priority: '.spec.priority' },
  },
  ClusterTaintPolicy: { scope: 'Cluster', shortNames: [], spec: TAINT_POLICY_SPEC, columns: {} },
  ResourceBinding: {
    scope: 'Namespaced',
    shortNames: ['rb'],
    spec: BINDING_SPEC,
    columns: { Scheduled: condition('Scheduled'), FullyApplied: condition('FullyApplied') },
  },
  Work: {
    scope: 'Namespaced',
    shortNames: ['wk'],
    spec: WORK_SPEC,
    columns: { 'Workload-Kind': '.spec.workload.manifests[*].kind', Applied: condition('Applied') },
  },
};

function definitionOf(kind: keyof typeof KARMADA_KINDS, schemaOf: typeof acceptingDefaults): ApiObject {
  const { group, version, resource: plural } = KARMADA_KINDS[kind];
  const { scope, shortNames, spec, columns } = DEFINITIONS[kind];
  const additionalPrinterColumns = [
    ...Object.entries(columns).map(([name, jsonPath]) => ({ name, jsonPath, type: 'string' })),
    { name: 'Age', jsonPath: '.metadata.creationTimestamp', type: 'date' },
  ];
  const schema = { openAPIV3Schema: object({ spec: schemaOf(spec), status: STATUS }, 'spec') };
  const definition = {
    apiVersion: 'apiextensions.k8s.io/v1',
    kind: 'CustomResourceDefinition',
    metadata: { name: `${plural}.${group}` },
    spec: {
      group,
      scope,
      names: { kind, plural, singular: kind.toLowerCase(), shortNames, categories: ['karmada-io'] },
      versions: [{ name: version, served: true, storage: true, schema, subresources: { status: {} }, additionalPrinterColumns }],
    },
  };
  return definition;
}

export const karmadaDefinitions = (schemaOf = acceptingDefaults): readonly ApiObject[] =>
  (Object.keys(KARMADA_KINDS) as (keyof typeof KARMADA_KINDS)[]).map((kind) => definitionOf(kind, schemaOf));
