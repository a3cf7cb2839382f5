// Validation for kinds/deployment.ts.
import type { Deployment, DeploymentSpec, DeploymentStatus, DeploymentStrategy } from '../generated/types.ts';
import { internalForm } from '../internal-form.ts';
import type { Errors } from './field.ts';
import { Path } from './field.ts';
import { immutable, nonNegative, orderedSelector } from './metadata.ts';
import {
  intOrPercentValue,
  validateAtMost100Percent,
  validateCollisionCount,
  validateCounts,
  validateIntOrPercent,
  validateNotAbove,
  validateSelectedTemplate,
} from './workloads.ts';
import type { UpdateChecks } from '../kinds/define.ts';

const specPath = new Path('spec');
const statusPath = new Path('status');
const emptySpec: Partial<DeploymentSpec> = {};

function validateStrategy(strategy: DeploymentStrategy, path: Path, errors: Errors): void {
  const rolling = strategy.rollingUpdate;
  const at = path.child('rollingUpdate');
  if (strategy.type === 'Recreate') {
    if (rolling !== undefined) errors.forbidden(at, "may not be specified when strategy `type` is 'Recreate'");
  } else if (strategy.type !== 'RollingUpdate') {
    errors.notSupported(path, internalForm(strategy, 'apps.DeploymentStrategy'), ['Recreate', 'RollingUpdate']);
  } else if (rolling === undefined) {
    errors.required(at, 'this should be defaulted and never be nil');
  } else {
    validateIntOrPercent(rolling.maxUnavailable, at.child('maxUnavailable'), errors);
    validateIntOrPercent(rolling.maxSurge, at.child('maxSurge'), errors);
    const none = intOrPercentValue(rolling.maxUnavailable) === 0 && intOrPercentValue(rolling.maxSurge) === 0;
    if (none) errors.invalid(at.child('maxUnavailable'), rolling.maxUnavailable ?? 0, 'may not be 0 when `maxSurge` is 0');
    validateAtMost100Percent(rolling.maxUnavailable, at.child('maxUnavailable'), errors);
  }
}

function validateSpec(spec: DeploymentSpec, errors: Errors): void {
  nonNegative(spec.replicas, specPath.child('replicas'), errors);
  validateSelectedTemplate(spec.template ?? {}, spec.selector, specPath, errors);
  validateStrategy(spec.strategy ?? {}, specPath.child('strategy'), errors);
  nonNegative(spec.minReadySeconds, specPath.child('minReadySeconds'), errors);
  nonNegative(spec.revisionHistoryLimit, specPath.child('revisionHistoryLimit'), errors);
  const deadline = spec.progressDeadlineSeconds;
  if (deadline === undefined) return;
  nonNegative(deadline, specPath.child('progressDeadlineSeconds'), errors);
  if (deadline <= (spec.minReadySeconds ?? 0))
    errors.invalid(specPath.child('progressDeadlineSeconds'), deadline, 'must be greater than minReadySeconds');
}

const counts = [
  'observedGeneration',
  'replicas',
  'updatedReplicas',
  'readyReplicas',
  'availableReplicas',
  'unavailableReplicas',
  'terminatingReplicas',
  'collisionCount',
];

function validateStatus(status: DeploymentStatus, old: DeploymentStatus, errors: Errors): void {
  validateCounts({ ...status }, counts, statusPath, errors);
  for (const name of ['updatedReplicas', 'readyReplicas', 'availableReplicas'])
    validateNotAbove({ ...status }, name, 'replicas', 'cannot be greater than status.replicas', statusPath, errors);
  validateNotAbove({ ...status }, 'availableReplicas', 'readyReplicas', 'cannot be greater than readyReplicas', statusPath, errors);
  validateCollisionCount(status.collisionCount, old.collisionCount, statusPath, errors);
}

export function validateDeploymentCreate(deployment: Deployment, errors: Errors): void {
  validateSpec(deployment.spec ?? (emptySpec as DeploymentSpec), errors);
}

export function validateDeploymentUpdate(next: Deployment, old: Deployment, errors: Errors, checks: UpdateChecks): void {
  checks.metadata();
  validateSpec(next.spec ?? (emptySpec as DeploymentSpec), errors);
  immutable(next.spec?.selector, old.spec?.selector, specPath.child('selector'), errors, orderedSelector(next.spec?.selector));
}

export function validateDeploymentStatusWrite(next: Deployment, old: Deployment, errors: Errors, checks: UpdateChecks): void {
  checks.metadata();
  validateStatus(next.status ?? {}, old.status ?? {}, errors);
}
