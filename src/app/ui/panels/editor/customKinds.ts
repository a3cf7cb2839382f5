// Converts CustomResourceDefinitions to kinds for the editor's schema. A CRD may be half typed, so its shape cannot be trusted.
import type { JSONSchema } from 'monaco-yaml';
import { parseDocument, visit } from 'yaml';
import { isObject } from '#lib/base/is-object.ts';
import { type EditorKind, hiddenFromCompletion } from '#app/advice/files/schema.ts';

type Loose = Readonly<Record<string, unknown>>;

const asRecord = (value: unknown): Loose => (isObject(value) ? value : {});
const asList = (value: unknown): readonly unknown[] => (Array.isArray(value) ? value : []);
const asString = (value: unknown): string => (typeof value === 'string' ? value : '');

/** Returns one kind for each served version of a CRD, or none if its group or names are missing. */
export function customKinds(definition: unknown): readonly EditorKind[] {
  const spec = asRecord(asRecord(definition)['spec']);
  const [group, kind] = [asString(spec['group']), asString(asRecord(spec['names'])['kind'])];
  if (group === '' || kind === '') return [];
  return asList(spec['versions'])
    .map(asRecord)
    .filter(({ name, served }) => asString(name) !== '' && served === true)
    .map(({ name, schema }) => {
      const root = asRecord(asRecord(schema)['openAPIV3Schema']);
      return { apiVersion: `${group}/${asString(name)}`, kind, description: describe(root), content: contentOf(root) };
    });
}

/** Whether the API server serves a CRD. It does not if another CRD has taken its names. */
export function isEstablished(definition: unknown): boolean {
  const conditions = asList(asRecord(asRecord(definition)['status'])['conditions']).map(asRecord);
  return conditions.some(({ type, status }) => type === 'Established' && status === 'True');
}

const METADATA: JSONSchema = { $ref: '#/definitions/io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta', title: 'metadata' };

/** Converts a root schema. apiVersion, kind and metadata are the standard ones, whatever the CRD says about them. */
function contentOf(root: Loose): JSONSchema {
  const { description, ...content } = convert(root, true);
  const { status, ...properties } = content.properties ?? {};
  const identity = description === undefined ? {} : { description };
  return {
    ...content,
    properties: {
      ...properties,
      apiVersion: identity,
      kind: identity,
      metadata: METADATA,
      ...(typeof status === 'object' && { status: hiddenFromCompletion(status) }),
    },
  };
}

const NUMBERS = ['minLength', 'maxLength', 'minItems', 'maxItems', 'minProperties', 'maxProperties', 'multipleOf'] as const;

/**
 * Converts part of a structural schema to JSON Schema. With `closed`, unknown fields are flagged, because the API server prunes them. That
 * does not apply inside allOf, anyOf, oneOf and not, which only constrain values.
 */
function convert(schema: Loose, closed: boolean): JSONSchema {
  const description = describe(schema);
  const many = (name: 'allOf' | 'anyOf' | 'oneOf'): JSONSchema =>
    Array.isArray(schema[name]) && schema['x-kubernetes-int-or-string'] !== true
      ? { [name]: schema[name].map((each) => convert(asRecord(each), false)) }
      : {};
  return {
    ...typeOf(schema),
    ...fieldsOf(schema, closed),
    ...boundsOf(schema),
    ...many('allOf'),
    ...many('anyOf'),
    ...many('oneOf'),
    ...Object.fromEntries(NUMBERS.filter((name) => typeof schema[name] === 'number').map((name) => [name, schema[name]])),
    ...(description !== undefined && { description }),
    ...(Array.isArray(schema['enum']) && { enum: schema['enum'] }),
    ...(schema['default'] !== undefined && { default: schema['default'] }),
    ...(schema['items'] !== undefined && { items: convert(asRecord(schema['items']), closed) }),
    ...(schema['not'] !== undefined && { not: convert(asRecord(schema['not']), false) }),
    ...(isPattern(schema['pattern']) && { pattern: schema['pattern'] }),
  };
}

function typeOf(schema: Loose): JSONSchema {
  if (schema['x-kubernetes-int-or-string'] === true) return { type: ['integer', 'string'] };
  const type = asString(schema['type']);
  if (type === '') return {};
  return { type: schema['nullable'] === true ? [type, 'null'] : type };
}

function fieldsOf(schema: Loose, closed: boolean): JSONSchema {
  const fields = Object.entries(asRecord(schema['properties'])).map(([name, field]): [string, JSONSchema] => [
    name,
    { title: name, ...convert(asRecord(field), closed) },
  ]);
  const isEmbedded = schema['x-kubernetes-embedded-resource'] === true;
  const additional = schema['additionalProperties'];
  const isPruned =
    closed && schema['type'] === 'object' && schema['x-kubernetes-preserve-unknown-fields'] !== true && additional === undefined;
  const required = asList(schema['required']).filter((name) => typeof name === 'string');
  return {
    ...((fields.length > 0 || isEmbedded) && {
      properties: {
        ...Object.fromEntries(fields),
        ...(isEmbedded && { apiVersion: { type: 'string' }, kind: { type: 'string' }, metadata: METADATA }),
      },
    }),
    ...(required.length > 0 && { required }),
    ...(isPruned && { additionalProperties: false }),
    ...(typeof additional === 'object' && { additionalProperties: convert(asRecord(additional), closed) }),
  };
}

/** OpenAPI marks an exclusive bound with a boolean flag, while JSON Schema uses a separate numeric keyword. */
function boundsOf(schema: Loose): JSONSchema {
  const { minimum, maximum } = schema;
  return {
    ...(typeof minimum === 'number' && { [schema['exclusiveMinimum'] === true ? 'exclusiveMinimum' : 'minimum']: minimum }),
    ...(typeof maximum === 'number' && { [schema['exclusiveMaximum'] === true ? 'exclusiveMaximum' : 'maximum']: maximum }),
  };
}

/** Some Go regular expressions are invalid in JavaScript. Those are left to the API server. */
function isPattern(pattern: unknown): pattern is string {
  if (typeof pattern !== 'string') return false;
  try {
    return new RegExp(pattern, 'u').source !== '';
  } catch {
    return false;
  }
}

/** Returns the description followed by the CEL rules, which only the API server evaluates. */
function describe(schema: Loose): string | undefined {
  const rules = asList(schema['x-kubernetes-validations']).map((rule) => asString(asRecord(rule)['rule']));
  const parts = [asString(schema['description']), ...rules].filter((part) => part !== '');
  return parts.length > 0 ? parts.join('\n\n') : undefined;
}

const DOCUMENT_START = /^---.*$/m;
const DEFINITION = 'CustomResourceDefinition';

/** Returns the documents in a file that may be CRDs. */
export function definitionTexts(text: string): readonly string[] {
  return text.includes(DEFINITION) ? text.split(DOCUMENT_START).filter((part) => part.includes(DEFINITION)) : [];
}

/** Parses CRD documents. Returns undefined while any of them has a syntax error, as happens during typing. */
export function readDefinitions(texts: readonly string[]): readonly unknown[] | undefined {
  const documents = texts.map((text) => parseDocument(text, { logLevel: 'silent' }));
  if (documents.some((document) => document.errors.length > 0)) return undefined;
  // Aliases can make a schema infinitely recursive, so such a CRD is used only after the API server has accepted it.
  return documents
    .filter((document) => !hasAlias(document))
    .map((document): unknown => document.toJS())
    .filter((object) => asRecord(object)['kind'] === DEFINITION);
}

function hasAlias(document: ReturnType<typeof parseDocument>): boolean {
  let found = false;
  visit(document, {
    Alias: () => {
      found = true;
      return visit.BREAK;
    },
  });
  return found;
}

/** Removes duplicate kinds, keeping the first with each name and version. */
export function distinctKinds(kinds: readonly EditorKind[]): readonly EditorKind[] {
  const byName = new Map<string, EditorKind>();
  for (const each of kinds) {
    const name = `${each.apiVersion} ${each.kind}`;
    if (!byName.has(name)) byName.set(name, each);
  }
  return [...byName.values()];
}
