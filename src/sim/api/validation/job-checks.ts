// Validation for kinds/job.ts.
import { sortedMembers } from '../../../base/order.ts';
import { isConditionTrue } from '../conditions.ts';
import type { Job, JobSpec, PodTemplateSpec } from '../generated/types.ts';
import { withMeta } from '../meta.ts';
import { matchesLabelSelector } from '../selectors.ts';
import type { Errors } from './field.ts';
import { Path } from './field.ts';
import { validateJobStatusUpdate } from './job-status.ts';
import type { JobUpdateRules } from './job.ts';
import { validateJobSpec, validateJobSpecUpdate } from './job.ts';
import { collect, metadataPath, orderedSelector, validateLabelSelector } from './metadata.ts';
import { dns1123Label } from './names.ts';
import { isUsableSelector } from './workloads.ts';
import type { UpdateChecks } from '../kinds/define.ts';

const specPath = new Path('spec');
const labelsPath = specPath.child('template').child('metadata').child('labels');
const emptySpec = {} as JobSpec;
/** Each label also exists without the domain prefix, for old clients. */
const nameLabels = ['job-name', 'batch.kubernetes.io/job-name'];
const uidLabels = ['controller-uid', 'batch.kubernetes.io/controller-uid'];

/** Generates the selector and labels that match only this Job's pods. */
export function withSelector(job: Job): Job {
  const { spec } = job;
  if (spec === undefined || spec.manualSelector === true) return job;
  const { name = '', uid = '' } = job.metadata;
  const labels: Record<string, string> = {};
  for (const key of nameLabels) labels[key] = name;
  for (const key of uidLabels) labels[key] = uid;
  const metadata = { ...spec.template?.metadata, labels: { ...labels, ...spec.template?.metadata?.labels } };
  const template: PodTemplateSpec = { ...spec.template, metadata };
  const selector = { ...spec.selector, matchLabels: { 'batch.kubernetes.io/controller-uid': uid, ...spec.selector?.matchLabels } };
  // If the Job's labels were defaulted from its template they are the same map, so the Job gets the new labels too.
  const shared = job.metadata.labels !== undefined && job.metadata.labels === spec.template?.metadata?.labels;
  return { ...(shared ? withMeta(job, { labels: metadata.labels }) : job), spec: { ...spec, selector, template } };
}

function validateSelector(job: Job, requirePrefixed: boolean, errors: Errors): void {
  const { spec, metadata } = job;
  if (spec?.manualSelector === true || !spec?.selector) return;
  const { name = '', uid = '' } = metadata;
  if (uid === '') errors.required(metadataPath.child('uid'));
  const labels = spec.template?.metadata?.labels ?? {};
  const expected: Record<string, string> = {};
  const expect = (key: string, value: string): void => {
    expected[key] = value;
    if (labels[key] === undefined) errors.required(labelsPath.key(key), `must be '${value}'`);
    else if (labels[key] !== value) errors.invalid(labelsPath.key(key), sortedMembers(labels), `must be '${value}'`);
  };
  for (const i of requirePrefixed ? [0, 1] : [0]) {
    expect(uidLabels[i] ?? '', uid);
    expect(nameLabels[i] ?? '', name);
  }
  if (isUsableSelector(spec.selector) && !matchesLabelSelector(spec.selector, expected))
    errors.invalid(specPath.child('selector'), orderedSelector(spec.selector), '`selector` not auto-generated');
}

function validateJob(job: Job, requirePrefixed: boolean, allowInvalidValues: boolean, errors: Errors): void {
  const spec = job.spec ?? emptySpec;
  const name = job.metadata.name ?? '';
  validateSelector(job, requirePrefixed, errors);
  validateJobSpec(spec, allowInvalidValues, specPath, errors);
  if (spec.completionMode !== 'Indexed' || (spec.completions ?? 0) <= 0) return;
  const longest = `${name}-${(spec.completions ?? 0) - 1}`;
  if (dns1123Label(longest).length > 0)
    errors.invalid(metadataPath.child('name'), name, `will not able to create pod with invalid DNS label: ${longest}`);
}

function updateRules({ spec, status }: Job): JobUpdateRules {
  const suspended = isConditionTrue(status?.conditions, 'Suspended');
  const mutable = spec?.suspend === true && (status?.startTime === undefined || suspended) && (status?.active ?? 0) === 0;
  const allowInvalidValues = collect((errors) => validateLabelSelector(spec?.selector, specPath, errors)).length > 0;
  return { allowInvalidValues, mutableScheduling: mutable, mutableResources: mutable };
}

export function validateJobCreate(job: Job, errors: Errors): void {
  validateJob(job, true, false, errors);
}

export function validateJobUpdate(next: Job, old: Job, errors: Errors, checks: UpdateChecks): void {
  const rules = updateRules(old);
  const labels = old.spec?.template?.metadata?.labels;
  const hadLabels = labels?.[nameLabels[1] ?? ''] !== undefined && labels[uidLabels[1] ?? ''] !== undefined;
  checks.names();
  validateJob(next, hadLabels, rules.allowInvalidValues, errors);
  checks.metadata();
  validateJobSpecUpdate(next.spec ?? emptySpec, old.spec ?? emptySpec, rules, specPath, errors);
}

export function validateJobStatusWrite(next: Job, old: Job, errors: Errors, checks: UpdateChecks): void {
  checks.metadata();
  validateJobStatusUpdate(next, old, errors);
}
