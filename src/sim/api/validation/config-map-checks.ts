// Validation for kinds/config-map.ts.
import type { ConfigMap, Json } from '../generated/types.ts';
import { byteLength as base64Length } from '../../../base/base64.ts';
import { jsonEqual } from '../json-equal.ts';
import type { Errors } from './field.ts';
import { byteLength, Path } from './field.ts';
import { configMapKey } from './names.ts';
import type { UpdateChecks } from '../kinds/define.ts';

const maxDataBytes = 1024 * 1024;
const dataPath = new Path('data');
const binaryPath = new Path('binaryData');
const immutableMessage = 'field is immutable when `immutable` is set';

export function validateData(map: ConfigMap, errors: Errors): void {
  let size = 0;
  for (const [key, value] of Object.entries(map.data ?? {})) {
    errors.invalidAll(dataPath.key(key), key, configMapKey(key));
    if (map.binaryData?.[key] !== undefined) errors.invalid(dataPath.key(key), key, 'duplicate of key present in binaryData');
    size += byteLength(value);
  }
  for (const [key, value] of Object.entries(map.binaryData ?? {})) {
    errors.invalidAll(binaryPath.key(key), key, configMapKey(key));
    size += base64Length(value);
  }
  if (size > maxDataBytes) errors.tooLong('', maxDataBytes);
}

/** Rejects changes to a ConfigMap or Secret that is marked immutable. */
export function validateImmutableData<T extends { readonly immutable?: boolean }>(
  next: T,
  old: T,
  parts: readonly (keyof T & string)[],
  errors: Errors,
): void {
  if (old.immutable !== true) return;
  if (next.immutable !== true) errors.forbidden('immutable', immutableMessage);
  for (const part of parts) {
    if (!jsonEqual(next[part] as Json | undefined, old[part] as Json | undefined)) errors.forbidden(part, immutableMessage);
  }
}

export function validateConfigMapUpdate(next: ConfigMap, old: ConfigMap, errors: Errors, checks: UpdateChecks): void {
  checks.metadata();
  validateImmutableData(next, old, ['data', 'binaryData'], errors);
  checks.all();
}
