// The rules for the spec of a Job, which are also those for a CronJob's template.
import type { JobSpec, PodFailurePolicyRule, SuccessPolicyRule } from '../generated/types.ts';
import { internalForm } from '../internal-form.ts';
import type { Check, Rules } from './engine.ts';
import { countIndexes, indexFault } from './indexes.ts';
import { domainPrefixedPath } from './metadata.ts';
import { qualifiedName } from './names.ts';
import { podTemplate } from './pod.ts';
import {
  absentAs,
  cases,
  each,
  fields,
  first,
  format,
  ifPresent,
  invalid,
  isEmpty,
  maxBytes,
  maxItems,
  missing,
  must,
  oneOf,
  provided,
  range,
  required,
  unique,
  using,
  when,
} from './rules.ts';
import { count } from './workloads.ts';

const MAX_INDEXED = 100_000;

export const isIndexed = (spec: JobSpec | undefined): boolean => spec?.completionMode === 'Indexed';

const notAbove = (max: number): string => `must be less than or equal to ${max}`;
const upTo = (max: number, reason = ''): Check<number> => range(-Infinity, max, notAbove(max) + reason);
const choice = (...names: readonly string[]): Check<string> => required(`valid values: ["${names.join('" "')}"]`, oneOf(names));

/** An error that shows no value. */
export const invalidPart =
  (detail: string): Check<unknown> =>
  (_, at) =>
    at.errors.invalidPart(at.path, detail);

const isContainerOf = ({ template: { spec } }: JobSpec, name: string): boolean =>
  [spec?.containers, spec?.initContainers].some((list) => list?.some((container) => container.name === name));

const failureRule: Rules<PodFailurePolicyRule, JobSpec> = [
  {
    action: [
      choice('Count', 'FailIndex', 'FailJob', 'Ignore'),
      must(
        (action, { context }) => action !== 'FailIndex' || context.backoffLimitPerIndex !== undefined,
        'requires the backoffLimitPerIndex to be set',
      ),
    ],
    onExitCodes: {
      operator: choice('In', 'NotIn'),
      containerName: must(
        (name, { context }) => isContainerOf(context, name),
        'must be one of the container or initContainer names in the pod template',
      ),
      values: absentAs(
        [],
        when(isEmpty, invalid('at least one value is required')),
        maxItems(255),
        each(
          must((code, { parent }) => code !== 0 || parent.operator !== 'In', 'must not be 0 for the In operator'),
          unique(),
        ),
        must((codes) => codes.every((code, i) => code >= (codes[i - 1] ?? code)), 'must be ordered'),
      ),
    },
    onPodConditions: [maxItems(20), each({ type: format(qualifiedName), status: choice('False', 'True', 'Unknown') })],
  },
  when(
    (rule) => rule.onExitCodes && !isEmpty(rule.onPodConditions),
    invalidPart('specifying both OnExitCodes and OnPodConditions is not supported'),
  ),
  when(
    (rule) => !rule.onExitCodes && isEmpty(rule.onPodConditions),
    invalidPart('specifying one of OnExitCodes and OnPodConditions is required'),
  ),
];

/** Checks a list of indexes. The context is the Job's spec. */
export const indexList =
  (field: string): Check<string, JobSpec> =>
  (text, at) => {
    const fault = indexFault(text, at.context.completions ?? 0);
    if (fault) at.errors.invalid(at.path, text, `error parsing ${field}: ${fault}`);
  };

const countUpTo =
  (what: string, limit: (rule: SuccessPolicyRule, completions: number) => number): Check<number, JobSpec, SuccessPolicyRule> =>
  (value, at) => {
    const max = limit(at.parent, at.context.completions ?? 0);
    if (value > max) at.errors.invalid(at.path, value, `${notAbove(max)} (the number of ${what})`);
  };

const successRule: Rules<SuccessPolicyRule, JobSpec> = [
  when(
    (rule) => (rule.succeededCount ?? rule.succeededIndexes) === undefined,
    missing('at least one of succeededCount or succeededIndexes must be specified'),
  ),
  {
    succeededIndexes: [maxBytes(65536), indexList('succeededIndexes')],
    succeededCount: [
      count,
      countUpTo('specified completions', (_, completions) => completions),
      countUpTo('indexes in the specified succeededIndexes field', ({ succeededIndexes: text }, completions) =>
        text === undefined ? Infinity : countIndexes(text, completions),
      ),
    ],
  },
];

const NEEDS_INDEXES = 'requires indexed completion mode';
const ofHugeJob = upTo(10_000, ` when completions are above ${MAX_INDEXED} and used with backoff limit per index`);

const plain: Rules<JobSpec> = fields(['backoffLimitPerIndex', 'maxFailedIndexes'], invalid(NEEDS_INDEXES));

const indexed: Rules<JobSpec> = [
  {
    completions: required('when completion mode is Indexed'),
    parallelism: upTo(MAX_INDEXED, ' when completion mode is Indexed'),
    maxFailedIndexes: [
      must((max, { parent }) => max <= (parent.completions ?? max), 'must be less than or equal to completions'),
      upTo(MAX_INDEXED),
    ],
  },
  when(
    ({ completions = 0, backoffLimitPerIndex }) => completions > MAX_INDEXED && backoffLimitPerIndex !== undefined,
    { maxFailedIndexes: required(`must be specified when completions is above ${MAX_INDEXED}`) },
    { parallelism: ofHugeJob, maxFailedIndexes: ofHugeJob },
  ),
];

const restartPolicy: Check<string, JobSpec> = absentAs(
  '',
  first(
    when((policy) => policy === '' || policy === 'Always', missing('valid values: "OnFailure", "Never"')),
    oneOf(['OnFailure', 'Never']),
    must(
      (policy, { context }) => policy === 'Never' || !context.podFailurePolicy,
      'only "Never" is supported when podFailurePolicy is specified',
    ),
  ),
);

const table: Rules<JobSpec, JobSpec> = [
  fields(
    [
      'parallelism',
      'completions',
      'activeDeadlineSeconds',
      'backoffLimit',
      'ttlSecondsAfterFinished',
      'backoffLimitPerIndex',
      'maxFailedIndexes',
    ],
    count,
  ),
  {
    backoffLimitPerIndex: provided(({ parent }) => parent.maxFailedIndexes !== undefined, required('when maxFailedIndexes is specified')),
    managedBy: ifPresent(required(domainPrefixedPath), maxBytes(63)),
    completionMode: oneOf(['NonIndexed', 'Indexed']),
  },
  cases(({ completionMode = 'NonIndexed' }) => completionMode, { NonIndexed: plain, Indexed: indexed }),
  {
    podFailurePolicy: { rules: [maxItems(20), each(failureRule)] },
    successPolicy: first(
      must(
        (_, { parent }) => isIndexed(parent),
        NEEDS_INDEXES,
        (policy) => internalForm(policy, 'batch.SuccessPolicy'),
      ),
      { rules: required('at least one rules must be specified when the successPolicy is specified', maxItems(20), each(successRule)) },
    ),
    podReplacementPolicy: cases((_, { parent }) => !parent.podFailurePolicy, {
      true: oneOf(['Failed', 'TerminatingOrFailed']),
      false: oneOf(['Failed']),
    }),
    template: [podTemplate, { spec: { restartPolicy } }],
  },
];

export const jobSpec: Check<JobSpec> = using((spec: JobSpec) => spec, table);
