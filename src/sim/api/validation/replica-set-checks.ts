// Validation for kinds/replica-set.ts.
import type { ReplicaSet, ReplicaSetSpec } from '../generated/types.ts';
import type { Errors } from './field.ts';
import { Path } from './field.ts';
import { immutable, nonNegative, orderedSelector } from './metadata.ts';
import type { Counts } from './workloads.ts';
import { validateCounts, validateNotAbove, validateSelectedTemplate } from './workloads.ts';
import type { UpdateChecks } from '../kinds/define.ts';

const specPath = new Path('spec');
const statusPath = new Path('status');

function validateSpec(spec: ReplicaSetSpec | undefined, errors: Errors): void {
  nonNegative(spec?.replicas, specPath.child('replicas'), errors);
  nonNegative(spec?.minReadySeconds, specPath.child('minReadySeconds'), errors);
  validateSelectedTemplate(spec?.template ?? {}, spec?.selector, specPath, errors);
}

/** Validates the replica counts in the status of a ReplicaSet or ReplicationController. */
export function validateReplicaCounts(status: Counts, names: readonly string[], errors: Errors): void {
  validateCounts(status, names, statusPath, errors);
  for (const name of ['fullyLabeledReplicas', 'readyReplicas', 'availableReplicas'])
    validateNotAbove(status, name, 'replicas', 'cannot be greater than status.replicas', statusPath, errors);
  validateNotAbove(status, 'availableReplicas', 'readyReplicas', 'cannot be greater than readyReplicas', statusPath, errors);
}

const counts = ['replicas', 'fullyLabeledReplicas', 'readyReplicas', 'availableReplicas', 'observedGeneration', 'terminatingReplicas'];

export function validateReplicaSetCreate(set: ReplicaSet, errors: Errors): void {
  validateSpec(set.spec, errors);
}

export function validateReplicaSetUpdate(next: ReplicaSet, old: ReplicaSet, errors: Errors, checks: UpdateChecks): void {
  checks.metadata();
  validateSpec(next.spec, errors);
  immutable(next.spec?.selector, old.spec?.selector, specPath.child('selector'), errors, orderedSelector(next.spec?.selector));
}

export function validateReplicaSetStatusWrite(next: ReplicaSet, _old: ReplicaSet, errors: Errors, checks: UpdateChecks): void {
  checks.metadata();
  validateReplicaCounts({ ...next.status }, counts, errors);
}
