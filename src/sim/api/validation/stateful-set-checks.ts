// Validation for kinds/stateful-set.ts.
import type { StatefulSet, StatefulSetSpec } from '../generated/types.ts';
import { jsonEqual } from '../json-equal.ts';
import { Path } from './field.ts';
import { validateCollisionCount } from './workloads.ts';
import { collect } from './metadata.ts';
import { restoreFields } from '../kinds/define.ts';
import { validateSpec, validateStatus } from './stateful-set.ts';
import type { Errors } from './field.ts';
import type { UpdateChecks } from '../kinds/define.ts';

const specPath = new Path('spec');
const statusPath = new Path('status');

const changeable = [
  'replicas',
  'template',
  'updateStrategy',
  'minReadySeconds',
  'ordinals',
  'revisionHistoryLimit',
  'persistentVolumeClaimRetentionPolicy',
] as const;
const forbiddenUpdateMessage =
  "updates to statefulset spec for fields other than 'replicas', 'ordinals', 'template', 'updateStrategy', 'revisionHistoryLimit', 'persistentVolumeClaimRetentionPolicy' and 'minReadySeconds' are forbidden";
const emptySpec = {} as StatefulSetSpec;

export function validateStatefulSetCreate(set: StatefulSet, errors: Errors): void {
  validateSpec(set.spec ?? emptySpec, { isUpdate: false, skipTemplate: false }, errors);
}

export function validateStatefulSetUpdate(next: StatefulSet, old: StatefulSet, errors: Errors, checks: UpdateChecks): void {
  checks.metadata();
  const after = next.spec ?? emptySpec;
  const before = old.spec ?? emptySpec;
  const oldProblems = collect((found) => validateSpec(before, { isUpdate: true, skipTemplate: false }, found));
  validateSpec(after, { isUpdate: true, skipTemplate: oldProblems.length > 0 }, errors);
  if (!jsonEqual(restoreFields(after, before, ...changeable), before)) errors.forbidden(specPath, forbiddenUpdateMessage);
}

export function validateStatefulSetStatusWrite(next: StatefulSet, old: StatefulSet, errors: Errors, checks: UpdateChecks): void {
  validateStatus(next.status, errors);
  checks.metadata();
  validateCollisionCount(next.status?.collisionCount, old.status?.collisionCount, statusPath, errors);
}
