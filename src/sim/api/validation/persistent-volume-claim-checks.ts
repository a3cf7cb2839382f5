// Validation for kinds/persistent-volume-claim.ts.
import type { PersistentVolumeClaim, PersistentVolumeClaimSpec } from '../generated/types.ts';
import { validateClaimSpec } from './claims.ts';
import { Path } from './field.ts';
import { rulesFor, validateChanges, validateStatus } from './claim-updates.ts';
import type { Errors } from './field.ts';
import type { UpdateChecks } from '../kinds/define.ts';

const specPath = new Path('spec');
const emptySpec: PersistentVolumeClaimSpec = {};

export function validatePersistentVolumeClaimCreate(claim: PersistentVolumeClaim, errors: Errors): void {
  validateClaimSpec(claim.spec ?? emptySpec, specPath, errors);
}

export function validatePersistentVolumeClaimUpdate(
  next: PersistentVolumeClaim,
  old: PersistentVolumeClaim,
  errors: Errors,
  checks: UpdateChecks,
): void {
  checks.metadata();
  checks.names();
  validateClaimSpec(next.spec ?? emptySpec, specPath, errors, rulesFor(old));
  validateChanges(next, old, errors);
}

export function validatePersistentVolumeClaimStatusWrite(
  next: PersistentVolumeClaim,
  _old: PersistentVolumeClaim,
  errors: Errors,
  checks: UpdateChecks,
): void {
  checks.metadata();
  if (!next.metadata.resourceVersion) errors.required('resourceVersion');
  if ((next.spec?.accessModes ?? []).length === 0) errors.required('Spec.accessModes');
  validateStatus(next.status ?? {}, errors);
}
