// The rules for a Job's status.
import { isConditionTrue } from '../conditions.ts';
import type { Job, JobSpec, JobStatus, UncountedTerminatedPods } from '../generated/types.ts';
import { jsonEqual } from '../json-equal.ts';
import type { Check, Rules } from './engine.ts';
import { firstSharedIndex } from './indexes.ts';
import { indexList, invalidPart, isIndexed } from './job-spec.ts';
import {
  absentAs,
  derived,
  each,
  fields,
  first,
  immutable,
  invalid,
  isEmpty,
  must,
  optional,
  provided,
  range,
  reportAt,
  required,
  unique,
  using,
  when,
} from './rules.ts';
import type { Update, UpdateRules } from './updates.ts';
import { metadataChange, validateUpdate } from './updates.ts';
import { count } from './workloads.ts';

const TYPES = ['Complete', 'Failed', 'FailureTarget', 'SuccessCriteriaMet', 'Suspended'] as const;
type Type = (typeof TYPES)[number];

/** A status, with a flag for each condition that is true. */
type State = JobStatus & Partial<Record<Type | 'finished', boolean>>;

function stateOf(status: JobStatus): State {
  const flags: Partial<Record<Type, boolean>> = Object.fromEntries(TYPES.map((type) => [type, isConditionTrue(status.conditions, type)]));
  return { active: 0, completedIndexes: '', ...status, ...flags, finished: flags.Complete || flags.Failed };
}

type Row = Check<State, JobSpec>;

/** A stored status that breaks a rule may stay as it is: the rule applies only when one of the `watched` values changes. */
const onChange = (watched: readonly (keyof State)[], test: (state: State, spec: JobSpec) => unknown, verdict: Rules<State, JobSpec>): Row =>
  when((state, { old, context }) => test(state, context) && watched.some((name) => !jsonEqual(state[name], old?.[name])), verdict);

const conditions = (detail: string): Check<unknown> => reportAt('conditions', invalidPart(detail));

const lasting = (type: Type, noun = `terminal ${type}`): Row =>
  when((state, { old }) => old?.[type] && !state[type], conditions(`cannot disable the ${noun}=True condition`));

const growing = (name: string): Check<number> =>
  absentAs(
    0,
    must((next, { old = 0 }) => next >= old, `cannot decrease the ${name} counter`),
  );

const uids: Rules<UncountedTerminatedPods, Set<unknown>> = fields(
  ['succeeded', 'failed'],
  each(
    first(
      must((uid) => uid !== '', 'must not be empty'),
      unique({ among: (_, { context }) => context }),
    ),
  ),
);

const sharedIndex = ({ completedIndexes = '', failedIndexes = '' }: State, { completions }: JobSpec): number | undefined =>
  completions === undefined ? undefined : firstSharedIndex(completedIndexes, failedIndexes, completions);

const isResumed = (state: State, old: State | undefined): unknown =>
  old?.Suspended && state.conditions?.some(({ type, status }) => type === 'Suspended' && status === 'False');

const outcome: Rules<State, JobSpec> = [
  onChange(['Complete', 'Failed'], (s) => s.Complete && s.Failed, conditions('cannot set Complete=True and Failed=true conditions')),
  onChange(
    ['Complete', 'FailureTarget'],
    (s) => s.Complete && s.FailureTarget,
    conditions('cannot set Complete=True and FailureTarget=true conditions'),
  ),
  onChange(['Complete', 'completionTime'], (s) => !s.Complete, {
    completionTime: invalid('cannot set completionTime when there is no Complete=True condition'),
  }),
  onChange(['Complete', 'completionTime'], (s) => s.Complete, { completionTime: required('completionTime is required for Complete jobs') }),
  onChange(['startTime', 'completionTime'], (s) => s.startTime && s.completionTime && s.completionTime < s.startTime, {
    completionTime: invalid('must be equal to or after `startTime`'),
  }),
  onChange(
    ['Failed', 'failedIndexes'],
    (s) => s.Failed && !s.FailureTarget,
    conditions('cannot set Failed=True condition without the FailureTarget=true condition'),
  ),
  onChange(
    ['Complete', 'SuccessCriteriaMet'],
    (s) => s.Complete && !s.SuccessCriteriaMet,
    conditions('cannot set Complete=True condition without the SuccessCriteriaMet=true condition'),
  ),
  onChange(['finished', 'active'], (s) => s.finished, { active: range(-Infinity, 0, 'active>0 is invalid for finished job') }),
  onChange(['finished', 'startTime'], (s, spec) => s.finished && !(spec.suspend && spec.completions === 0), {
    startTime: required('startTime is required for finished job'),
  }),
  onChange(['finished', 'uncountedTerminatedPods'], (s) => s.finished, {
    uncountedTerminatedPods: must(
      (pods) => isEmpty(pods.succeeded) && isEmpty(pods.failed),
      'must be empty for finished job',
      (pods) => ({ Succeeded: pods.succeeded ?? null, Failed: pods.failed ?? null }),
    ),
  }),
];

const progress: Rules<State, JobSpec> = [
  onChange(['completedIndexes'], (_, spec) => spec.completions !== undefined, { completedIndexes: indexList('completedIndexes') }),
  onChange(['failedIndexes'], (_, spec) => spec.completions !== undefined && spec.backoffLimitPerIndex !== undefined, {
    failedIndexes: indexList('failedIndexes'),
  }),
  onChange(['completedIndexes'], (_, spec) => !isIndexed(spec), {
    completedIndexes: optional(invalid('cannot set non-empty completedIndexes when non-indexed completion mode')),
  }),
  onChange(['failedIndexes'], (_, spec) => spec.backoffLimitPerIndex === undefined, {
    failedIndexes: invalid('cannot set non-null failedIndexes when backoffLimitPerIndex is null'),
  }),
  onChange(['completedIndexes', 'failedIndexes'], (s, spec) => s.failedIndexes && sharedIndex(s, spec) !== undefined, {
    failedIndexes: invalid(
      (_, { parent, context }) => `failedIndexes and completedIndexes overlap at index: ${sharedIndex(parent, context)}`,
    ),
  }),
  onChange(['finished', 'terminating'], (s) => s.finished, {
    terminating: range(-Infinity, 0, 'terminating>0 is invalid for finished job'),
  }),
  onChange(['ready', 'active'], ({ ready = -Infinity, active = 0 }) => ready > active, {
    ready: invalid('cannot set more ready pods than active'),
  }),
];

const success: Rules<State, JobSpec> = [
  when((s) => s.SuccessCriteriaMet && s.Failed, conditions('cannot set SuccessCriteriaMet=True and Failed=true conditions')),
  when((s) => s.SuccessCriteriaMet && s.FailureTarget, conditions('cannot set SuccessCriteriaMet=True and FailureTarget=true conditions')),
  when(
    (s, { context }) => s.Complete && !s.SuccessCriteriaMet && context.successPolicy,
    conditions('cannot set Complete=True for Job with SuccessPolicy unless SuccessCriteriaMet=True'),
  ),
];

/** Rules that keep a status update from undoing recorded progress. */
const history: Rules<State, JobSpec> = [
  lasting('Failed'),
  lasting('Complete'),
  lasting('FailureTarget'),
  {
    failed: growing('failed'),
    // An Indexed Job that can be scaled down loses indexes.
    succeeded: provided(({ context }) => !isIndexed(context) || context.completions !== context.parallelism, growing('succeeded')),
    completionTime: when((_, { old }) => old, immutable()),
  },
  when((s, { old, context }) => old?.startTime && !context.suspend && !isResumed(s, old), {
    startTime: immutable('field is immutable for unsuspended job once set'),
  }),
  lasting('SuccessCriteriaMet', 'SuccessCriteriaMet'),
  when(
    (s, { old }) => old?.Complete && !old.SuccessCriteriaMet && s.SuccessCriteriaMet,
    conditions('cannot set SuccessCriteriaMet=True for Job already has Complete=true conditions'),
  ),
];

const status: Rules<Job, JobSpec> = {
  status: absentAs(
    {},
    fields(['active', 'succeeded', 'failed', 'ready', 'terminating'], count),
    { uncountedTerminatedPods: using(() => new Set(), uids) },
    derived(stateOf, outcome, progress, success, history),
  ),
};

const update: UpdateRules<Job> = [metadataChange, using(({ spec = { template: {} } }: Job) => spec, status)];

export const validateJobStatusWrite = (...args: Update<Job>): void => validateUpdate(update, ...args);
