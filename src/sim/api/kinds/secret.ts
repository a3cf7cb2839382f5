// Secrets (models pkg/registry/core/secret).
import type { Secret } from '../generated/types.ts';
import { byteLength as base64Length } from '../../../base/base64.ts';
import { fill } from '../defaults/fill.ts';
import { age } from '../printing.ts';
import { schemaName } from '../schema.ts';
import { Path } from '../validation/field.ts';
import { immutable } from '../validation/metadata.ts';
import { configMapKey, subdomainName } from '../validation/names.ts';
import { encodeUtf8 } from '../utf8.ts';
import { validateImmutableData } from './config-map.ts';
import { defineKind } from './define.ts';
import { validateType, tlsWarnings } from '../validation/secret.ts';

const maxDataBytes = 1024 * 1024;
const dataPath = new Path('data');

/** Merges stringData into data. stringData itself is never stored. */
function mergeStringData(secret: Secret): Secret {
  if (secret.stringData === undefined) return secret;
  const { stringData, ...rest } = secret;
  const data: Record<string, string> = { ...secret.data };
  for (const [key, text] of Object.entries(stringData)) data[key] = encodeUtf8(text);
  return { ...rest, data };
}

export const secretKind = defineKind<Secret>({
  group: '',
  version: 'v1',
  kind: 'Secret',
  plural: 'secrets',
  namespaced: true,
  schema: schemaName('core.v1', 'Secret'),
  nameRule: subdomainName,
  defaults: (secret) => fill(mergeStringData(secret), { type: 'Opaque' }),
  prepareForUpdate: (next, old) => (next.type ? next : { ...next, type: old.type }),
  validate: (secret, errors) => {
    let size = 0;
    for (const [key, value] of Object.entries(secret.data ?? {})) {
      errors.invalidAll(dataPath.key(key), key, configMapKey(key));
      size += base64Length(value);
    }
    if (size > maxDataBytes) errors.tooLong(dataPath, maxDataBytes);
    validateType(secret, errors);
  },
  validateUpdate: (next, old, errors, checks) => {
    checks.metadata();
    immutable(next.type ?? '', old.type ?? '', new Path('type'), errors);
    validateImmutableData(next, old, ['data'], errors);
    checks.all();
  },
  warnings: tlsWarnings,
  selectableFields: (secret) => ({ type: secret.type ?? '' }),
  row: (secret, nowMs) => [
    secret.metadata.name ?? '',
    secret.type ?? '',
    Object.keys(secret.data ?? {}).length,
    age(secret.metadata.creationTimestamp, nowMs),
  ],
});
