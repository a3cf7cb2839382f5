import { readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import { describe, expect, it } from 'vitest';
import type { Kind } from '../kind.ts';
import type { ApiObject, FieldError } from '../meta.ts';
import { byKind } from './index.ts';

interface Verdict {
  readonly errors: readonly string[];
  readonly warnings: readonly string[];
}

interface Example extends Verdict {
  readonly apiVersion: string;
  readonly kind: string;
  readonly operation: 'create' | 'update' | 'status';
  readonly sent: ApiObject;
  readonly stored?: ApiObject;
}

/** Generated objects, a small one for each message, with the answers that this simulator gave. They are not from a real cluster. */
const examples = gunzipSync(readFileSync(new URL('../fixtures/validation.ndjson.gz', import.meta.url)))
  .toString()
  .trim()
  .split('\n')
  .map((line) => JSON.parse(line) as Example);

const context = { now: '2026-01-01T00:00:00Z', dryRun: false };

function judge(kind: Kind, { operation, sent, stored }: Example): Verdict {
  const old = stored && kind.applyDefaults(stored);
  const verdict = (object: ApiObject, errors: readonly FieldError[]): Verdict => ({
    errors: errors.map(({ path, message }) => `${path}: ${message}`),
    warnings: errors.length > 0 ? [] : (kind.warnings?.(object, old) ?? []),
  });
  if (old === undefined) {
    const created = kind.prepareForCreate(kind.applyDefaults(sent), context);
    return verdict(created, kind.validate(created));
  }
  const strategy = (operation === 'status' ? kind.status : undefined) ?? kind;
  const next = strategy.prepareForUpdate(kind.applyDefaults(sent), old, context);
  return verdict(next, strategy.validateUpdate(next, old));
}

describe('validation of the built-in kinds', () => {
  it.each([...new Set(examples.map(({ kind }) => kind))])('keeps the errors and warnings of %s, in order', (name) => {
    for (const example of examples.filter(({ kind }) => kind === name)) {
      const { errors, warnings, ...input } = example;
      expect({ input, ...judge(byKind(example.apiVersion, name) as Kind, example) }).toEqual({ input, errors, warnings });
    }
  });
});
