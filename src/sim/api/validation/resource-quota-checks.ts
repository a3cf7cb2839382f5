// Validation for kinds/resource-quota.ts.
import type { ResourceQuota } from '../generated/types.ts';
import { Path } from './field.ts';
import { fieldImmutable } from './metadata.ts';
import { validateSpec, validateStatus } from './resource-quota.ts';
import type { Errors } from './field.ts';
import type { UpdateChecks } from '../kinds/define.ts';

const specPath = new Path('spec');

export function validateResourceQuotaCreate(quota: ResourceQuota, errors: Errors): void {
  validateSpec(quota.spec ?? {}, errors);
  validateStatus(quota, errors);
}

export function validateResourceQuotaUpdate(next: ResourceQuota, old: ResourceQuota, errors: Errors, checks: UpdateChecks): void {
  checks.metadata();
  validateSpec(next.spec ?? {}, errors);
  const after = [...new Set(next.spec?.scopes ?? [])].sort().join();
  const before = [...new Set(old.spec?.scopes ?? [])].sort().join();
  if (after !== before) errors.invalid(specPath.child('scopes'), next.spec?.scopes ?? null, fieldImmutable);
}

export function validateResourceQuotaStatusWrite(next: ResourceQuota, _old: ResourceQuota, errors: Errors, checks: UpdateChecks): void {
  checks.metadata();
  if (!next.metadata.resourceVersion) errors.required('resourceVersion');
  validateStatus(next, errors);
}
