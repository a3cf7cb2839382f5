// Validation for kinds/volume-attributes-class.ts.
import type { VolumeAttributesClass } from '../generated/types.ts';
import { jsonEqual } from '../json-equal.ts';
import { Path } from './field.ts';
import { validateParameters, validateProvisioner } from './storage-class-checks.ts';
import type { Errors } from './field.ts';
import type { UpdateChecks } from '../kinds/define.ts';

export function validateVolumeAttributesClassCreate({ driverName, parameters = {} }: VolumeAttributesClass, errors: Errors): void {
  validateProvisioner(driverName, new Path('driverName'), errors);
  validateParameters(parameters, false, new Path('parameters'), errors);
}

export function validateVolumeAttributesClassUpdate(
  next: VolumeAttributesClass,
  old: VolumeAttributesClass,
  errors: Errors,
  checks: UpdateChecks,
): void {
  checks.metadata();
  if (next.driverName !== old.driverName) errors.forbidden('driverName', 'updates to driverName are forbidden.');
  if (!jsonEqual(next.parameters, old.parameters)) errors.forbidden('parameters', 'updates to parameters are forbidden.');
  checks.all();
}
