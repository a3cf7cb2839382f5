// Validation for kinds/dynamic-resources.ts.
import type { DeviceClass, ResourceClaimTemplate, ResourceResourceClaim, ResourceSlice } from '../generated/types.ts';
import { validateClaim, validateDeviceClass, validateSlice } from './devices.ts';
import { Path } from './field.ts';
import { immutable, validateAnnotations, validateLabels } from './metadata.ts';
import type { Errors } from './field.ts';
import type { UpdateChecks } from '../kinds/define.ts';

const specPath = new Path('spec');

export function validateDeviceClassCreate({ spec }: DeviceClass, errors: Errors): void {
  validateDeviceClass(spec, specPath, errors);
}

export function validateDeviceClassUpdate(_next: DeviceClass, _old: DeviceClass, _errors: Errors, checks: UpdateChecks): void {
  checks.all();
  checks.metadata();
}

export function validateResourceClaimCreate({ spec }: ResourceResourceClaim, errors: Errors): void {
  validateClaim(spec, specPath, errors);
}

export function validateResourceClaimUpdate(
  next: ResourceResourceClaim,
  old: ResourceResourceClaim,
  errors: Errors,
  checks: UpdateChecks,
): void {
  checks.names();
  checks.metadata();
  immutable(next.spec, old.spec, specPath, errors);
}

export function validateResourceClaimStatusWrite(
  { status = {} }: ResourceResourceClaim,
  old: ResourceResourceClaim,
  errors: Errors,
  checks: UpdateChecks,
): void {
  const path = new Path('status');
  checks.metadata();
  status.reservedFor?.forEach(({ resource, name, uid }, i) => {
    for (const [field, text] of Object.entries({ resource, name, uid }))
      if (text === '') errors.required(path.child('reservedFor').index(i).child(field));
  });
  if ((status.reservedFor ?? []).length > 0 && status.allocation === undefined)
    errors.forbidden(path.child('reservedFor'), 'may not be specified when `allocated` is not set');
  if (old.status?.allocation !== undefined && status.allocation !== undefined)
    immutable(status.allocation, old.status.allocation, path.child('allocation'), errors);
}

export function validateResourceClaimTemplateCreate({ spec }: ResourceClaimTemplate, errors: Errors): void {
  validateAnnotations(spec.metadata?.annotations ?? {}, specPath.child('metadata').child('annotations'), errors);
  validateLabels(spec.metadata?.labels ?? {}, specPath.child('metadata').child('labels'), errors);
  validateClaim(spec.spec, specPath.child('spec'), errors);
}

export function validateResourceClaimTemplateUpdate(
  next: ResourceClaimTemplate,
  old: ResourceClaimTemplate,
  errors: Errors,
  checks: UpdateChecks,
): void {
  checks.metadata();
  immutable(next.spec, old.spec, specPath, errors);
}

export function validateResourceSliceCreate({ spec }: ResourceSlice, errors: Errors): void {
  validateSlice(spec, undefined, specPath, errors);
}

export function validateResourceSliceUpdate(next: ResourceSlice, old: ResourceSlice, errors: Errors, checks: UpdateChecks): void {
  checks.metadata();
  validateSlice(next.spec, old.spec, specPath, errors);
}
