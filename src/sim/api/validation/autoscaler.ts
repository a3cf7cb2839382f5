// The rules for HorizontalPodAutoscalers.
import type {
  CrossVersionObjectReference,
  HorizontalPodAutoscaler,
  HorizontalPodAutoscalerSpec,
  HPAScalingRules,
  MetricIdentifier,
  MetricSpec,
  MetricTarget,
} from '../generated/types.ts';
import type { QuantityText } from '../quantity.ts';
import { canonicalQuantity, parseQuantity } from '../quantity.ts';
import type { Check, Rules, Table } from './engine.ts';
import { urlSegment } from './metadata.ts';
import { dns1123Label } from './names.ts';
import { containerResourceName } from './resources.ts';
import {
  absentAs,
  atLeast,
  cases,
  each,
  exactlyOne,
  fields,
  first,
  forbidden,
  format,
  missing,
  must,
  oneOf,
  provided,
  range,
  reportAt,
  required,
  setFields,
  using,
  when,
} from './rules.ts';
import type { Create, Update, UpdateRules } from './updates.ts';
import { metadataChange, validateCreate, validateUpdate } from './updates.ts';

type Autoscaler = HorizontalPodAutoscaler;
type Reference = CrossVersionObjectReference;

const isGroupVersion = (text = ''): boolean => text.indexOf('/') === text.lastIndexOf('/');
const groupVersion: Check<string> = must(
  (text) => isGroupVersion(text),
  (text) => `unexpected GroupVersion string: ${text}`,
);
const named: Rules<Reference> = { kind: required(urlSegment), name: required(urlSegment) };

const scaleTargetRef: Rules<Reference> = [
  named,
  when((next, { old }) => !old || next.kind !== old.kind || next.apiVersion !== old.apiVersion, {
    apiVersion: absentAs(
      '',
      first(
        groupVersion,
        must((text, { parent }) => text.indexOf('/') > 0 || parent.kind === 'ReplicationController', 'apiVersion must specify API group'),
      ),
    ),
  }),
];

const positiveAmount: Check<QuantityText> = must((amount) => parseQuantity(amount).nano > 0n, 'must be positive');

type Goal = 'value' | 'averageValue' | 'averageUtilization';

/** One of `goals` must be set, and the error is at the first. With `both`, they exclude each other, and that error is at the second. */
const target = (goals: readonly [Goal, ...Goal[]], none: string, both?: string): Rules<MetricTarget> => [
  {
    type: [
      required('must specify a metric target type'),
      must((type) => ['Utilization', 'Value', 'AverageValue'].includes(type), 'must be either Utilization, Value, or AverageValue'),
    ],
    value: positiveAmount,
    averageValue: positiveAmount,
    averageUtilization: atLeast(1, 'must be greater than 0'),
  },
  cases((sent) => String(setFields(sent, goals).length), {
    0: reportAt(goals[0], missing(none)),
    2: both ? reportAt(goals.slice(1), forbidden(both)) : [],
  }),
];

const metric: Rules<MetricIdentifier> = { name: required('must specify a metric name', urlSegment) };
const NO_RESOURCE = 'must specify a resource name';

const usageTarget = target(
  ['averageUtilization', 'averageValue'],
  'must set either a target raw value or a target utilization',
  'may not set both a target raw value and a target utilization',
);

/** The sources in their order of precedence. The context has the stored metrics. */
const sources: Table<MetricSpec, readonly MetricSpec[]> = {
  object: {
    describedObject: [
      named,
      provided(
        ({ context }) => context.every(({ type, object }) => type !== 'Object' || isGroupVersion(object?.describedObject.apiVersion)),
        { apiVersion: groupVersion },
      ),
    ],
    metric,
    target: target(['averageValue', 'value'], 'must set either a target value or averageValue'),
  },
  external: {
    metric,
    target: target(
      ['averageValue', 'value'],
      'must set either a target value for metric or a per-pod target',
      'may not set both a target value for metric and a per-pod target',
    ),
  },
  pods: { metric, target: target(['averageValue'], 'must specify a positive target averageValue') },
  resource: { name: required(NO_RESOURCE), target: usageTarget },
  containerResource: {
    name: required(NO_RESOURCE, containerResourceName),
    container: required('must specify a container', format(dns1123Label)),
    target: usageTarget,
  },
};

const MEMBERS = Object.keys(sources) as (keyof MetricSpec)[];
const typeOf = (member: string): string => member.charAt(0).toUpperCase() + member.slice(1);
const knownType = oneOf(MEMBERS.map(typeOf).sort());

const metricSpec: Rules<MetricSpec, readonly MetricSpec[]> = [
  { type: [required('must specify a metric source type'), knownType] },
  exactlyOne(sources, { extra: [] }),
  { type: knownType },
  fields(
    MEMBERS,
    provided(
      ({ parent, step }) => parent.type === typeOf(step as string),
      required('must populate information for the given metric source'),
    ),
  ),
  when(
    (sent) => setFields(sent, MEMBERS).length > 1,
    fields(
      MEMBERS,
      provided(({ parent, step }) => parent.type !== typeOf(step as string), forbidden('must populate the given metric source only')),
    ),
  ),
];

const upTo = (max: number): Check<number> => range(-Infinity, max, `must be less than or equal to ${max}`);
const positive = atLeast(1, 'must be greater than zero');

const scaling: Rules<HPAScalingRules> = {
  stabilizationWindowSeconds: [atLeast(0, 'must be greater than or equal to zero'), upTo(3600)],
  selectPolicy: oneOf(['Disabled', 'Max', 'Min']),
  policies: required(
    'must specify at least one Policy',
    each({ type: oneOf(['Percent', 'Pods']), value: positive, periodSeconds: [positive, upTo(1800)] }),
  ),
  tolerance: must((amount) => parseQuantity(amount).nano >= 0n, 'must be greater than or equal to 0', canonicalQuantity),
};

const spec: Rules<HorizontalPodAutoscalerSpec> = {
  minReplicas: cases((_, { old }) => old === 0, { true: atLeast(0), false: atLeast(1) }),
  maxReplicas: [
    first(
      when((max) => max === 0, missing('must be set and greater than 0')),
      atLeast(1),
    ),
    must((max, { parent }) => max >= (parent.minReplicas ?? max), 'must be greater than or equal to `minReplicas`'),
  ],
  scaleTargetRef,
  metrics: absentAs(
    [],
    using((_, { old = [] }) => old, each<MetricSpec, readonly MetricSpec[], unknown>(metricSpec)),
    when(
      (list, { parent }) => parent.minReplicas === 0 && !list.some(({ type }) => type === 'Object' || type === 'External'),
      forbidden('must specify at least one Object or External metric to support scaling to zero replicas'),
    ),
  ),
  behavior: { scaleUp: scaling, scaleDown: scaling },
};

const autoscaler: Rules<Autoscaler> = { spec };
const update: UpdateRules<Autoscaler> = [metadataChange, autoscaler];
const status: UpdateRules<Autoscaler> = [metadataChange, { status: { currentReplicas: atLeast(0), desiredReplicas: atLeast(0) } }];

export const validateHorizontalPodAutoscaler = (...args: Create<Autoscaler>): void => validateCreate(autoscaler, ...args);
export const validateHorizontalPodAutoscalerUpdate = (...args: Update<Autoscaler>): void => validateUpdate(update, ...args);
export const validateHorizontalPodAutoscalerStatusWrite = (...args: Update<Autoscaler>): void => validateUpdate(status, ...args);
