// Holds the schema that the editor uses for completion, against which all advice reads a file.
import type { JSONSchema } from 'monaco-yaml';
import { memoize } from '#lib/base/memoize.ts';
import { loadSchemas } from './load-schemas.ts';
import { DEFINITIONS, type KnownKind, editorSchema, kindsOf } from './schema.ts';
import { adviceLanguage } from '../texts.ts';

const CACHE_SIZE = 50;

let known: { readonly schema: JSONSchema; readonly kinds: readonly KnownKind[]; readonly revision: number } | undefined;

/** Sets the schema of the kinds that the cluster serves. Nothing is reported until it is set. */
export function setSchema(schema: JSONSchema): void {
  known = { schema, kinds: kindsOf(schema), revision: (known?.revision ?? 0) + 1 };
}

/** Loads the schema of the built-in kinds, unless the editor has set one. If the download fails, most mistakes are still found. */
export async function ensureSchema(): Promise<void> {
  const schemas = known ? undefined : await loadSchemas().catch(() => undefined);
  if (schemas && !known) setSchema(editorSchema(schemas, {}));
}

export const knownKinds = (): readonly KnownKind[] => known?.kinds ?? [];

/** Returns undefined for a kind that the cluster does not serve. */
export function schemaOfKind(apiVersion: unknown, kind: unknown): JSONSchema | undefined {
  const branch = known?.schema.allOf?.[known.kinds.findIndex((each) => each.apiVersion === apiVersion && each.kind === kind)];
  return typeof branch === 'object' && typeof branch.else === 'object' ? branch.else : undefined;
}

/** The fields that nearly every custom resource has. */
export function anyObjectSchema(): JSONSchema {
  const metadata = schemaOfKind('v1', 'Pod')?.properties?.['metadata'] ?? {};
  const properties = { apiVersion: {}, kind: {}, metadata, spec: { type: 'object' }, status: { type: 'object' } };
  return { properties, additionalProperties: false };
}

/** Resolves a schema's references to `definitions`, including any wrapper around them. */
export function resolve(schema: JSONSchema | boolean | undefined): JSONSchema {
  if (!known || typeof schema !== 'object') return {};
  if (schema.$ref !== undefined) return resolve(known.schema.definitions?.[schema.$ref.slice(DEFINITIONS.length)]);
  return schema.properties === undefined && schema.allOf?.length === 1 ? resolve(schema.allOf[0]) : schema;
}

/** Caches results until the schema or the language changes, for reuse across a document's problems and while others are edited. */
export function cachedByText<Result extends object>(examine: (text: string) => Result): (text: string) => Result {
  const cacheFor = memoize(() => memoize(examine, CACHE_SIZE), 1);
  return (text) => cacheFor(`${known?.revision} ${adviceLanguage()}`)(text);
}
