// Secrets (models pkg/registry/core/secret).
import type { Secret } from '../generated/types.ts';
import { fill } from '../defaults/fill.ts';
import { age } from '../printing.ts';
import { schemaName } from '../schema.ts';
import { subdomainName } from '../validation/names.ts';
import { encodeUtf8 } from '../utf8.ts';
import { defineKind } from './define.ts';
import { tlsWarnings } from '../validation/secret.ts';
import { secretRules, secretUpdate } from '../validation/core-objects.ts';
import { onCreate, onUpdate } from '../validation/updates.ts';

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
  validate: onCreate(secretRules),
  validateUpdate: onUpdate(secretUpdate),
  warnings: tlsWarnings,
  selectableFields: (secret) => ({ type: secret.type ?? '' }),
  row: (secret, nowMs) => [
    secret.metadata.name ?? '',
    secret.type ?? '',
    Object.keys(secret.data ?? {}).length,
    age(secret.metadata.creationTimestamp, nowMs),
  ],
});
