// Validation for kinds/secret.ts.
import type { Secret } from '../generated/types.ts';
import { byteLength as base64Length } from '../../../base/base64.ts';
import { Path } from './field.ts';
import { immutable } from './metadata.ts';
import { configMapKey } from './names.ts';
import { validateImmutableData } from './config-map-checks.ts';
import { validateType } from './secret.ts';
import type { Errors } from './field.ts';
import type { UpdateChecks } from '../kinds/define.ts';

const maxDataBytes = 1024 * 1024;
const dataPath = new Path('data');

export function validateSecretCreate(secret: Secret, errors: Errors): void {
  let size = 0;
  for (const [key, value] of Object.entries(secret.data ?? {})) {
    errors.invalidAll(dataPath.key(key), key, configMapKey(key));
    size += base64Length(value);
  }
  if (size > maxDataBytes) errors.tooLong(dataPath, maxDataBytes);
  validateType(secret, errors);
}

export function validateSecretUpdate(next: Secret, old: Secret, errors: Errors, checks: UpdateChecks): void {
  checks.metadata();
  immutable(next.type ?? '', old.type ?? '', new Path('type'), errors);
  validateImmutableData(next, old, ['data'], errors);
  checks.all();
}
