// The rules for Jobs and CronJobs.
import { isConditionTrue } from '../conditions.ts';
import { parseCron } from '../cron.ts';
import type { Container, CronJob, CronJobSpec, Job, JobSpec, PodSpec } from '../generated/types.ts';
import { internalForm } from '../internal-form.ts';
import { isTimeZone } from '../time-zone.ts';
import { jsonEqual } from '../json-equal.ts';
import { generatedLabels } from '../job-labels.ts';
import { matchesLabelSelector } from '../selectors.ts';
import type { Check, Rules } from './engine.ts';
import { byteLength } from './field.ts';
import { isIndexed, jobSpec } from './job-spec.ts';
import { orderedSelector } from './labels.ts';
import { dns1123Label, maxLengthMessage } from './names.ts';
import { cases, first, format, immutable, invalid, must, oneOf, reportAt, required, unsupported, using, when } from './rules.ts';
import type { Create, Update, UpdateRules } from './updates.ts';
import { metadataAsOnCreate, metadataChange, validateCreate, validateUpdate } from './updates.ts';
import {
  count,
  fixedSelector,
  hasUsableSelector,
  isUsableSelector,
  printedLabels,
  selectorAsStored,
  selectsTemplate,
} from './workloads.ts';

const spec: Rules<JobSpec> = [jobSpec, { selector: required(selectorAsStored) }, when(hasUsableSelector, selectsTemplate)];

/** A Job that was stored without the prefixed labels need not have them. */
function expectedLabels(job: Job, old: Job | undefined): Record<string, string> {
  const all = Object.entries(generatedLabels(job));
  const prefixed = all.filter(([name]) => name.includes('/')).reverse();
  const hasPrefixed = !old || prefixed.every(([name]) => old.spec?.template.metadata?.labels?.[name] !== undefined);
  return Object.fromEntries([...all.filter(([name]) => !name.includes('/')).reverse(), ...(hasPrefixed ? prefixed : [])]);
}

const hasExpectedLabels: Check<JobSpec, Record<string, string>> = ({ template }, at) => {
  const actual = template.metadata?.labels;
  for (const [name, value] of Object.entries(at.context)) {
    const path = at.path.child('template').child('metadata').child('labels').key(name);
    if (actual?.[name] === undefined) at.errors.required(path, `must be '${value}'`);
    else if (actual[name] !== value) at.errors.invalid(path, printedLabels(actual), `must be '${value}'`);
  }
};

const generatedParts: Rules<Job, Record<string, string>> = {
  metadata: { uid: required() },
  spec: [
    hasExpectedLabels,
    {
      selector: when(
        (selector, { context }) => isUsableSelector(selector) && !matchesLabelSelector(selector, context),
        invalid('`selector` not auto-generated', orderedSelector),
      ),
    },
  ],
};

const lastHostname = ({ metadata, spec: { completions = 0 } = { template: {} } }: Job): string =>
  `${metadata.name ?? ''}-${completions - 1}`;

const job: Rules<Job> = [
  when(
    (each) => each.spec?.selector && !each.spec.manualSelector,
    using((next, { old }) => expectedLabels(next, old), generatedParts),
  ),
  { spec },
  when(
    (each) => isIndexed(each.spec) && (each.spec?.completions ?? 0) > 0 && dns1123Label(lastHostname(each)).length > 0,
    reportAt(
      ['metadata', 'name'],
      invalid(
        (each) => `will not able to create pod with invalid DNS label: ${lastHostname(each)}`,
        ({ metadata }) => metadata.name ?? '',
      ),
    ),
  ),
];

const fixedAs = (type: string): Check<unknown> => immutable(undefined, (value) => value && internalForm(value, type));

/** A suspended Job that runs nothing may still be told where and with which resources its pods will run. */
function isIdle(stored: Job | undefined): boolean {
  const { active, startTime, conditions } = stored?.status ?? {};
  return stored?.spec?.suspend === true && !active && (!startTime || isConditionTrue(conditions, 'Suspended'));
}

function withoutPlacement(pod: PodSpec): unknown {
  const bare = (list: readonly Container[] | undefined): unknown => list?.map((container) => ({ ...container, resources: undefined }));
  const free = { nodeSelector: undefined, tolerations: undefined, schedulingGates: undefined };
  const affinity = { ...pod.affinity, nodeAffinity: undefined };
  return { ...pod, ...free, affinity, containers: bare(pod.containers), initContainers: bare(pod.initContainers) };
}

const update: UpdateRules<Job> = [
  metadataAsOnCreate,
  job,
  metadataChange,
  {
    spec: [
      spec,
      cases(isIndexed, {
        true: {
          completions: must(
            (next, { old, parent }) => next === old || next === parent.parallelism,
            'can only be modified in tandem with spec.parallelism',
          ),
        },
        false: { completions: immutable() },
      }),
      { selector: fixedSelector },
    ],
  },
  cases((_, { old }) => isIdle(old), {
    true: {
      spec: {
        template: {
          spec: when(
            (next, { old = next }) => !next.containers || !jsonEqual(withoutPlacement(next), withoutPlacement(old)),
            invalid('field is immutable', (pod) => internalForm(pod, 'core.PodSpec')),
          ),
        },
      },
    },
    false: { spec: { template: fixedAs('core.PodTemplateSpec') } },
  }),
  {
    spec: {
      completionMode: immutable(),
      podFailurePolicy: fixedAs('batch.PodFailurePolicy'),
      backoffLimitPerIndex: immutable(),
      managedBy: immutable(),
      successPolicy: fixedAs('batch.SuccessPolicy'),
    },
  },
];

function scheduleProblems(schedule: string): readonly string[] {
  const parsed = parseCron(schedule);
  return parsed.ok ? [] : [parsed.message];
}

const zoneInSchedule: Check<string, unknown, CronJobSpec> = first(
  must((_, { old }) => old?.includes('TZ') ?? false, 'cannot use TZ or CRON_TZ in schedule, use timeZone field instead'),
  must((_, { parent }) => parent.timeZone === undefined, 'cannot use both timeZone field and TZ or CRON_TZ in schedule'),
);

const unknownZone = (zone: string): string => `unknown time zone ${zone}`;

const timeZone: Check<string> = first(
  must((zone) => zone !== '', 'timeZone must be nil or non-empty string'),
  must((zone) => zone.split('/').every((part) => /^(?!-|\.\.?$)[-\w.+]{1,14}$/.test(part)), unknownZone),
  [
    must((zone) => zone.toLowerCase() !== 'local', 'timeZone must be an explicit time zone as defined in https://www.iana.org/time-zones'),
    must(isTimeZone, unknownZone),
  ],
);

const cronJobSpec: Rules<CronJobSpec> = {
  schedule: required(
    format(scheduleProblems),
    when((schedule) => schedule.includes('TZ'), zoneInSchedule),
  ),
  startingDeadlineSeconds: count,
  timeZone: when((zone, { old }) => zone !== old, timeZone),
  concurrencyPolicy: oneOf(['Allow', 'Forbid', 'Replace']),
  jobTemplate: {
    spec: [
      jobSpec,
      {
        selector: invalid('`selector` will be auto-generated', orderedSelector),
        manualSelector: when(Boolean, unsupported(['nil', 'false'])),
      },
    ],
  },
  successfulJobsHistoryLimit: count,
  failedJobsHistoryLimit: count,
};

/** The name leaves room for the suffix of a Job's name. */
const cronJob: Rules<CronJob> = { spec: cronJobSpec, metadata: { name: must((name) => byteLength(name) <= 52, maxLengthMessage(52)) } };
const cronJobUpdate: UpdateRules<CronJob> = [metadataChange, { spec: cronJobSpec }];

export const validateJob = (...args: Create<Job>): void => validateCreate(job, ...args);
export const validateJobUpdate = (...args: Update<Job>): void => validateUpdate(update, ...args);
export const validateCronJob = (...args: Create<CronJob>): void => validateCreate(cronJob, ...args);
export const validateCronJobUpdate = (...args: Update<CronJob>): void => validateUpdate(cronJobUpdate, ...args);
