// The rules for StatefulSets.
import type { PodTemplateSpec, StatefulSet, StatefulSetSpec, StatefulSetUpdateStrategy } from '../generated/types.ts';
import { internalForm } from '../internal-form.ts';
import { jsonEqual } from '../json-equal.ts';
import { checkClaimSpec } from './claims.ts';
import type { Check, Rules } from './engine.ts';
import { validate } from './engine.ts';
import { annotations, labels, labelSelector, orderedSelector } from './labels.ts';
import { collect } from './metadata.ts';
import { dns1123Label } from './names.ts';
import { podAnnotations } from './pod-annotations.ts';
import { emptySpec } from './pod-context.ts';
import { podTemplate } from './pod.ts';
import {
  cases,
  derived,
  each,
  fields,
  forbidden,
  format,
  invalid,
  must,
  oneOf,
  optional,
  provided,
  reportAt,
  required,
  using,
  when,
} from './rules.ts';
import type { Create, Update, UpdateRules } from './updates.ts';
import { metadataChange, validateCreate, validateUpdate } from './updates.ts';
import { atMost, count, hasUsableSelector, neverDecremented, notEmpty, runsForever, selectsTemplate } from './workloads.ts';

/** Valid templates are remembered by identity, so each spec keeps its copy. */
const templatesAsRun = new WeakMap<StatefulSetSpec, PodTemplateSpec>();

/** The controller names each pod's host, and gives it a volume for each claim. */
function templateAsRun(spec: StatefulSetSpec): PodTemplateSpec {
  const { template, volumeClaimTemplates = [] } = spec;
  const { hostname, subdomain, volumes = [], ...rest } = template.spec ?? emptySpec;
  if (volumeClaimTemplates.length === 0 && !hostname && !subdomain) return template;
  const names = new Set(volumeClaimTemplates.map(({ metadata }) => metadata?.name ?? ''));
  const claims = [...names].map((name) => ({ name, persistentVolumeClaim: { claimName: name } }));
  const asRun = templatesAsRun.get(spec) ?? {
    ...template,
    spec: { ...rest, volumes: [...claims, ...volumes.filter(({ name }) => !names.has(name))] },
  };
  templatesAsRun.set(spec, asRun);
  return asRun;
}

const updateStrategy: Rules<StatefulSetUpdateStrategy> = cases(
  ({ type }) => type,
  {
    OnDelete: {
      rollingUpdate: invalid("only allowed for updateStrategy 'RollingUpdate'", (value) =>
        internalForm(value, 'apps.RollingUpdateStatefulSetStrategy'),
      ),
    },
    RollingUpdate: { rollingUpdate: { partition: count } },
  },
  invalid("must be 'RollingUpdate' or 'OnDelete'", (value) => internalForm(value, 'apps.StatefulSetUpdateStrategy')),
);

const templateMetadata: Check<PodTemplateSpec> = using(({ spec = emptySpec }: PodTemplateSpec) => ({ spec }), {
  metadata: reportAt('..', { labels, annotations: [annotations, podAnnotations] }),
});

/** The context says which of the rules apply that an existing StatefulSet may break. */
const spec: Rules<StatefulSetSpec, { readonly isNew?: boolean; readonly skipsPod?: boolean }> = [
  {
    podManagementPolicy: must((policy) => policy === 'OrderedReady' || policy === 'Parallel', "must be 'OrderedReady' or 'Parallel'"),
    updateStrategy,
    persistentVolumeClaimRetentionPolicy: fields(['whenDeleted', 'whenScaled'], oneOf(['Retain', 'Delete'])),
    volumeClaimTemplates: provided(({ context }) => context.isNew, each({ spec: checkClaimSpec })),
    replicas: count,
    minReadySeconds: count,
    ordinals: { start: count },
    serviceName: provided(({ context }) => context.isNew, optional(format(dns1123Label))),
    selector: required(labelSelector, notEmpty('statefulset')),
  },
  cases(hasUsableSelector, {
    true: [
      selectsTemplate,
      provided(({ context }) => !context.skipsPod, derived(templateAsRun, reportAt('template', podTemplate))),
      { template: templateMetadata },
    ],
    false: { selector: invalid('', orderedSelector) },
  }),
  { template: runsForever('StatefulSet') },
];

const statefulSet: Rules<StatefulSet> = { spec: using(() => ({ isNew: true }), spec) };

const MUTABLE = [
  'replicas',
  'ordinals',
  'template',
  'updateStrategy',
  'revisionHistoryLimit',
  'persistentVolumeClaimRetentionPolicy',
  'minReadySeconds',
];
const quoted = MUTABLE.map((name) => `'${name}'`);

const fixedPart = (whole: StatefulSetSpec): object => Object.fromEntries(Object.entries(whole).filter(([name]) => !MUTABLE.includes(name)));
const isInvalid = (stored: StatefulSetSpec | undefined): boolean =>
  collect((errors) => validate(spec, stored, errors, { context: {} })).length > 0;

const update: UpdateRules<StatefulSet> = [
  metadataChange,
  {
    spec: [
      using((_, { old }) => ({ skipsPod: isInvalid(old) }), spec),
      when(
        (next, { old = next }) => !jsonEqual(fixedPart(next), fixedPart(old)),
        forbidden(`updates to statefulset spec for fields other than ${quoted.slice(0, -1).join(', ')} and ${quoted.at(-1)} are forbidden`),
      ),
    ],
  },
];

const statusUpdate: UpdateRules<StatefulSet> = [
  {
    status: [
      fields(
        ['replicas', 'readyReplicas', 'currentReplicas', 'updatedReplicas', 'availableReplicas', 'observedGeneration', 'collisionCount'],
        count,
      ),
      fields(['readyReplicas', 'currentReplicas', 'updatedReplicas', 'availableReplicas'], atMost('replicas')),
      { availableReplicas: atMost('readyReplicas') },
    ],
  },
  metadataChange,
  { status: { collisionCount: neverDecremented } },
];

export const validateStatefulSet = (...args: Create<StatefulSet>): void => validateCreate(statefulSet, ...args);
export const validateStatefulSetUpdate = (...args: Update<StatefulSet>): void => validateUpdate(update, ...args);
export const validateStatefulSetStatusWrite = (...args: Update<StatefulSet>): void => validateUpdate(statusUpdate, ...args);
