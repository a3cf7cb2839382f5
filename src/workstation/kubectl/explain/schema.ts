import type { Json, JsonObject } from '#sim/api/generated/types.ts';

/** An OpenAPI v2 or v3 schema. */
export interface Schema {
  readonly $ref?: string;
  readonly type?: string;
  readonly description?: string;
  readonly properties?: Readonly<Record<string, Schema>>;
  readonly required?: readonly string[];
  readonly items?: Schema;
  readonly additionalProperties?: Schema | boolean;
  readonly allOf?: readonly Schema[];
  readonly oneOf?: readonly Schema[];
  readonly enum?: readonly Json[];
  readonly externalDocs?: { readonly description?: string; readonly url?: string };
  readonly 'x-kubernetes-group-version-kind'?: readonly GroupVersionKind[];
  readonly 'x-kubernetes-preserve-unknown-fields'?: boolean;
}

export interface GroupVersionKind {
  readonly group: string;
  readonly version: string;
  readonly kind: string;
}

/** Resolves $ref; undefined if there is none or its target is missing. */
export function resolveRef(document: JsonObject, { $ref }: Schema): Schema | undefined {
  if ($ref === undefined) return undefined;
  let found: Json | undefined = document;
  for (const part of $ref.replace(/^#\//, '').split('/'))
    found = typeof found === 'object' && found !== null ? (found as JsonObject)[part] : undefined;
  return found as Schema | undefined;
}

export const fieldsOf = ({ properties = {} }: Schema): readonly (readonly [string, Schema])[] =>
  Object.entries(properties).sort(([a], [b]) => (a < b ? -1 : 1));

/** The schema of a map's values, if it has one. */
export const valuesOf = ({ additionalProperties }: Schema): Schema | undefined =>
  typeof additionalProperties === 'object' ? additionalProperties : undefined;
