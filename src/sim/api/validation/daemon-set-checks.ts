// Validation for kinds/daemon-set.ts.
import { sortedMembers } from '../../../base/order.ts';
import type { DaemonSet, DaemonSetSpec, DaemonSetUpdateStrategy } from '../generated/types.ts';
import { internalForm } from '../internal-form.ts';
import { matchesLabelSelector } from '../selectors.ts';
import type { Errors } from './field.ts';
import { Path } from './field.ts';
import { immutable, isEmptySelector, nonNegative, orderedSelector, validateLabelSelector } from './metadata.ts';
import { validatePodTemplateSpec } from './pod.ts';
import {
  intOrPercentValue,
  isUsableSelector,
  validateAtMost100Percent,
  validateCollisionCount,
  validateCounts,
  validateIntOrPercent,
  validateLongRunningTemplate,
} from './workloads.ts';
import type { UpdateChecks } from '../kinds/define.ts';

const specPath = new Path('spec');
const statusPath = new Path('status');
const templatePath = specPath.child('template');

function generationOf(set: DaemonSet): number {
  return Number(set.metadata.annotations?.['deprecated.daemonset.template.generation'] ?? 0);
}

function validateStrategy(strategy: DaemonSetUpdateStrategy, path: Path, errors: Errors): void {
  if (strategy.type === 'OnDelete') return;
  if (strategy.type !== 'RollingUpdate') {
    errors.notSupported(path, internalForm(strategy, 'apps.DaemonSetUpdateStrategy'), ['RollingUpdate', 'OnDelete']);
    return;
  }
  const at = path.child('rollingUpdate');
  if (strategy.rollingUpdate === undefined) {
    errors.required(at);
    return;
  }
  const { maxUnavailable = 0, maxSurge = 0 } = strategy.rollingUpdate;
  validateIntOrPercent(maxUnavailable, at.child('maxUnavailable'), errors);
  validateIntOrPercent(maxSurge, at.child('maxSurge'), errors);
  validateAtMost100Percent(maxUnavailable, at.child('maxUnavailable'), errors);
  validateAtMost100Percent(maxSurge, at.child('maxSurge'), errors);
  const hasUnavailable = intOrPercentValue(maxUnavailable) !== 0;
  const hasSurge = intOrPercentValue(maxSurge) !== 0;
  if (hasUnavailable && hasSurge) errors.invalid(at.child('maxSurge'), maxSurge, 'may not be set when maxUnavailable is non-zero');
  else if (!hasUnavailable && !hasSurge) errors.required(at.child('maxUnavailable'), 'cannot be 0 when maxSurge is 0');
}

function validateSpec(spec: DaemonSetSpec, generation: number, errors: Errors): void {
  const { selector } = spec;
  const template = spec.template ?? {};
  validateLabelSelector(selector, specPath.child('selector'), errors);
  const labels = template.metadata?.labels;
  if (isUsableSelector(selector) && !matchesLabelSelector(selector ?? undefined, labels)) {
    errors.invalid(
      templatePath.child('metadata').child('labels'),
      labels === undefined ? null : sortedMembers(labels),
      '`selector` does not match template `labels`',
    );
  }
  if (selector && isEmptySelector(selector))
    errors.invalid(specPath.child('selector'), orderedSelector(selector), 'empty selector is invalid for daemonset');
  validatePodTemplateSpec(template, templatePath, errors);
  validateLongRunningTemplate(template, 'DaemonSet', templatePath, errors);
  nonNegative(spec.minReadySeconds, specPath.child('minReadySeconds'), errors);
  nonNegative(generation, specPath.child('templateGeneration'), errors);
  validateStrategy(spec.updateStrategy ?? {}, specPath.child('updateStrategy'), errors);
  nonNegative(spec.revisionHistoryLimit, specPath.child('revisionHistoryLimit'), errors);
}

const counts = [
  'currentNumberScheduled',
  'numberMisscheduled',
  'desiredNumberScheduled',
  'numberReady',
  'observedGeneration',
  'updatedNumberScheduled',
  'numberAvailable',
  'numberUnavailable',
  'collisionCount',
];
const emptySpec = {} as DaemonSetSpec;

export function validateDaemonSetCreate(set: DaemonSet, errors: Errors): void {
  validateSpec(set.spec ?? emptySpec, generationOf(set), errors);
}

export function validateDaemonSetUpdate(next: DaemonSet, old: DaemonSet, errors: Errors, checks: UpdateChecks): void {
  checks.metadata();
  immutable(next.spec?.selector, old.spec?.selector, specPath.child('selector'), errors, orderedSelector(next.spec?.selector));
  validateSpec(next.spec ?? emptySpec, generationOf(next), errors);
}

export function validateDaemonSetStatusWrite(next: DaemonSet, old: DaemonSet, errors: Errors, checks: UpdateChecks): void {
  checks.metadata();
  validateCounts({ ...next.status }, counts, statusPath, errors);
  validateCollisionCount(next.status?.collisionCount, old.status?.collisionCount, statusPath, errors);
}
