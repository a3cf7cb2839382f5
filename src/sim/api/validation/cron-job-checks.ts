// Validation for kinds/cron-job.ts.
import type { CronJob, CronJobSpec } from '../generated/types.ts';
import { isTimeZone, parseCron } from '../cron.ts';
import type { Errors } from './field.ts';
import { byteLength, Path } from './field.ts';
import { validateJobTemplate } from './job.ts';
import { metadataPath, nonNegative, orderedSelector } from './metadata.ts';
import type { UpdateChecks } from '../kinds/define.ts';

const specPath = new Path('spec');
const schedulePath = specPath.child('schedule');
const zonePath = specPath.child('timeZone');
const jobPath = specPath.child('jobTemplate').child('spec');
const policies = ['Allow', 'Forbid', 'Replace'];
/** Job names are limited to 63 characters, and the controller appends 11 to the CronJob's name. */
const maxNameBytes = 52;
const emptySpec = {} as CronJobSpec;

function validateSchedule({ schedule, timeZone }: CronJobSpec, old: CronJobSpec | undefined, errors: Errors): void {
  if (!schedule) {
    errors.required(schedulePath);
    return;
  }
  const parsed = parseCron(schedule);
  if (!parsed.ok) errors.invalid(schedulePath, schedule, parsed.message);
  if (!schedule.includes('TZ')) return;
  if (old?.schedule.includes('TZ') !== true)
    errors.invalid(schedulePath, schedule, 'cannot use TZ or CRON_TZ in schedule, use timeZone field instead');
  else if (timeZone !== undefined) errors.invalid(schedulePath, schedule, 'cannot use both timeZone field and TZ or CRON_TZ in schedule');
}

function validateZone(zone: string, errors: Errors): void {
  if (zone === '') {
    errors.invalid(zonePath, zone, 'timeZone must be nil or non-empty string');
    return;
  }
  const unknown = `unknown time zone ${zone}`;
  const isName = (part: string): boolean => part !== '.' && part !== '..' && !part.startsWith('-') && /^[A-Za-z.\-_0-9+]{1,14}$/.test(part);
  if (!zone.split('/').every(isName)) {
    errors.invalid(zonePath, zone, unknown);
    return;
  }
  if (zone.toLowerCase() === 'local')
    errors.invalid(zonePath, zone, 'timeZone must be an explicit time zone as defined in https://www.iana.org/time-zones');
  if (!isTimeZone(zone)) errors.invalid(zonePath, zone, unknown);
}

function validateSpec(spec: CronJobSpec, old: CronJobSpec | undefined, errors: Errors): void {
  validateSchedule(spec, old, errors);
  nonNegative(spec.startingDeadlineSeconds, specPath.child('startingDeadlineSeconds'), errors);
  if (spec.timeZone !== undefined && spec.timeZone !== old?.timeZone) validateZone(spec.timeZone, errors);
  const policy = spec.concurrencyPolicy ?? '';
  if (policy === '') errors.required(specPath.child('concurrencyPolicy'));
  else if (!policies.includes(policy)) errors.notSupported(specPath.child('concurrencyPolicy'), policy, policies);
  const job = spec.jobTemplate?.spec;
  validateJobTemplate(job ?? ({} as NonNullable<typeof job>), jobPath, errors);
  if (job?.selector) errors.invalid(jobPath.child('selector'), orderedSelector(job.selector), '`selector` will be auto-generated');
  if (job?.manualSelector === true) errors.notSupported(jobPath.child('manualSelector'), true, ['nil', 'false']);
  nonNegative(spec.successfulJobsHistoryLimit, specPath.child('successfulJobsHistoryLimit'), errors);
  nonNegative(spec.failedJobsHistoryLimit, specPath.child('failedJobsHistoryLimit'), errors);
}

export function validateCronJobCreate({ metadata, spec }: CronJob, errors: Errors): void {
  validateSpec(spec ?? emptySpec, undefined, errors);
  if (byteLength(metadata.name ?? '') > maxNameBytes)
    errors.invalid(metadataPath.child('name'), metadata.name, 'must be no more than 52 characters');
}

export function validateCronJobUpdate(next: CronJob, old: CronJob, errors: Errors, checks: UpdateChecks): void {
  checks.metadata();
  validateSpec(next.spec ?? emptySpec, old.spec, errors);
}
