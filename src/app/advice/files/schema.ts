// Builds the schema for completion, hover and validation, with every user-written kind keyed by apiVersion and kind. A top-level oneOf with
// constants limits completion to valid values, and titles hide the Go type names.
import type { JSONSchema } from 'monaco-yaml';
import { by } from '#lib/base/order.ts';
import type { Schema as ApiSchema } from '#workstation/kubectl/explain/schema.ts';

export type { ApiSchema };

/** Texts by `Type.field`, such as `DeploymentSpec.replicas`, or by `Type` for a kind itself. */
export type FieldTexts = Readonly<Record<string, string>>;

export const DEFINITIONS = '#/definitions/';
const REF = '#/components/schemas/';
/** Kinds that only components write, or that are never stored. Lists and reviews are known by the end of their names. */
const NON_USER_KINDS = new Set([
  'Status',
  'Scale',
  'Binding',
  'Eviction',
  'ComponentStatus',
  'ControllerRevision',
  'CSINode',
  'CSIStorageCapacity',
  'VolumeAttachment',
  'Event',
  'TokenRequest',
]);
/** Fields that the server fills in; completing them would only mislead. */
const SERVER_OWNED: Readonly<Record<string, readonly string[]>> = {
  ObjectMeta: [
    'creationTimestamp',
    'deletionGracePeriodSeconds',
    'deletionTimestamp',
    'generation',
    'managedFields',
    'resourceVersion',
    'selfLink',
    'uid',
  ],
};

/** Returns the short type name, such as `Container` for `io.k8s.api.core.v1.Container`. */
export function typeName(id: string): string {
  return id.slice(id.lastIndexOf('.') + 1);
}

const described = (description: string | undefined): JSONSchema => (description === undefined ? {} : { description });

class SchemaBuilder {
  readonly definitions: Record<string, JSONSchema> = {};
  private readonly schemas: Readonly<Record<string, ApiSchema>>;
  private readonly texts: FieldTexts;

  constructor(schemas: Readonly<Record<string, ApiSchema>>, texts: FieldTexts) {
    this.schemas = schemas;
    this.texts = texts;
  }

  /** Returns a reference to a definition, converting the definition on first use. */
  private refer(ref: string): JSONSchema {
    const id = ref.slice(REF.length);
    if (this.definitions[id] === undefined) {
      this.definitions[id] = {};
      this.definitions[id] = this.convert(this.schemas[id] ?? {}, typeName(id));
    }
    return { $ref: DEFINITIONS + id };
  }

  /** `owner` is the type that declares these fields. It is undefined for an anonymous nested schema. */
  convert(schema: ApiSchema, owner?: string): JSONSchema {
    if (schema.$ref !== undefined) return this.refer(schema.$ref);
    const [only] = schema.allOf ?? [];
    if (only !== undefined) return this.convert(only, owner);
    if (schema.oneOf !== undefined) return { type: schema.oneOf.flatMap((choice) => choice.type ?? []) };
    return {
      ...(schema.type !== undefined && { type: schema.type }),
      ...(schema.enum !== undefined && { enum: [...schema.enum] }),
      ...(schema.items !== undefined && { items: this.convert(schema.items) }),
      ...(schema.properties !== undefined && this.fields(schema.properties, schema, owner)),
      ...(typeof schema.additionalProperties === 'object' && { additionalProperties: this.convert(schema.additionalProperties) }),
    };
  }

  /** Converts an object's fields. Unknown fields are rejected, as in the API server's strict decoding. */
  private fields(properties: Readonly<Record<string, ApiSchema>>, schema: ApiSchema, owner: string | undefined): JSONSchema {
    const hidden = SERVER_OWNED[owner ?? ''] ?? [];
    const converted = Object.entries(properties).map(([name, property]): [string, JSONSchema] => {
      const field = { ...this.convert(property), title: name, ...described(this.texts[`${owner}.${name}`]) };
      return [name, hidden.includes(name) ? { ...field, doNotSuggest: true } : field];
    });
    return {
      properties: Object.fromEntries(converted),
      ...(schema['x-kubernetes-preserve-unknown-fields'] !== true && { additionalProperties: false }),
      ...(schema.required !== undefined && { required: [...schema.required] }),
    };
  }

  /** Converts one kind. apiVersion and kind are matched elsewhere, and status is excluded from completion. */
  content(id: string, schema: ApiSchema): JSONSchema {
    const base = this.convert(schema, typeName(id));
    const { status, ...properties } = base.properties ?? {};
    return {
      ...base,
      properties: {
        ...properties,
        apiVersion: described(this.texts['apiVersion']),
        kind: described(this.texts['kind']),
        ...(typeof status === 'object' && { status: hiddenFromCompletion(status) }),
      },
    };
  }
}

/** Hides a schema from completion. It uses allOf, because keywords next to a $ref may be ignored. */
export const hiddenFromCompletion = (schema: JSONSchema): JSONSchema => ({ allOf: [schema], doNotSuggest: true });

/** A kind that a document may have, and the schema of its content. */
export interface EditorKind {
  readonly apiVersion: string;
  readonly kind: string;
  readonly description: string | undefined;
  readonly content: JSONSchema;
}

/** A kind and the API version that serves it. */
export type KnownKind = Pick<EditorKind, 'apiVersion' | 'kind'>;

/** Matches the documents of one kind. */
const isOfKind = ({ apiVersion, kind }: KnownKind): JSONSchema => ({
  required: ['apiVersion', 'kind'],
  properties: { apiVersion: { type: 'string', const: apiVersion }, kind: { type: 'string', const: kind } },
});

/**
 * Selects the kind by apiVersion and kind alone, then validates the content. With everything in one oneOf, the validator would compare
 * contents and mistake an invalid document for another kind.
 */
function schemaOf(kinds: readonly EditorKind[], definitions: Readonly<Record<string, JSONSchema>>): JSONSchema {
  const sorted = kinds.toSorted(by(({ kind }) => kind));
  return {
    $schema: 'http://json-schema.org/draft-07/schema#',
    type: 'object',
    oneOf: sorted.map((each) => ({ title: each.kind, ...described(each.description), ...isOfKind(each) })),
    // Completion looks inside an "if", but not inside a "not".
    allOf: sorted.map((each) => ({ if: { not: isOfKind(each) }, else: each.content })),
    definitions,
  };
}

/** A List of objects. kubectl splits it up, and the API server does not serve it. */
const LIST: EditorKind = {
  apiVersion: 'v1',
  kind: 'List',
  description: undefined,
  content: {
    properties: { apiVersion: {}, kind: {}, metadata: {}, items: { type: 'array', items: { $ref: '#' } } },
    additionalProperties: false,
  },
};

/** Builds the schema of one document, covering built-in and custom kinds, with hover texts in one language. */
export function editorSchema(
  schemas: Readonly<Record<string, ApiSchema>>,
  texts: FieldTexts,
  custom: readonly EditorKind[] = [],
): JSONSchema {
  const builder = new SchemaBuilder(schemas, texts);
  const kinds = [...custom, LIST];
  for (const [id, schema] of Object.entries(schemas)) {
    const [gvk] = schema['x-kubernetes-group-version-kind'] ?? [];
    if (gvk === undefined || schema.properties?.['metadata'] === undefined) continue;
    if (NON_USER_KINDS.has(gvk.kind) || /(?:List|Review)$/.test(gvk.kind)) continue;

    kinds.push({
      apiVersion: gvk.group === '' ? gvk.version : `${gvk.group}/${gvk.version}`,
      kind: gvk.kind,
      description: texts[gvk.kind],
      content: builder.content(id, schema),
    });
  }
  return schemaOf(kinds, builder.definitions);
}

/** Lists the kinds in a schema built by `editorSchema`. */
export function kindsOf({ oneOf = [] }: JSONSchema): readonly KnownKind[] {
  const constant = (schema: JSONSchema | boolean | undefined): string =>
    typeof schema === 'object' && typeof schema.const === 'string' ? schema.const : '';
  return oneOf
    .map((each) => (typeof each === 'object' ? (each.properties ?? {}) : {}))
    .map(({ apiVersion, kind }) => ({ apiVersion: constant(apiVersion), kind: constant(kind) }));
}
