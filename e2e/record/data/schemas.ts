// Makes schemas.json: the OpenAPI v3 schemas of every group, with sorted keys and without descriptions.
import { isObject } from '#lib/base/is-object.ts';
import { byKey } from '#lib/base/order.ts';
import { apiVersionOf } from '#sim/api/meta.ts';
import { differingFields } from '../differing-fields.ts';
import { type DataDifference, type DataFile, listDifferences, pairBy, readJson } from './data-file.ts';

const KINDS = 'x-kubernetes-group-version-kind';

interface Schema {
  readonly description?: string;
  readonly properties?: Schemas;
  readonly required?: readonly string[];
  readonly enum?: readonly string[];
  readonly allOf?: readonly Schema[];
  readonly items?: Schema;
  readonly additionalProperties?: Schema;
  readonly [KINDS]?: readonly Readonly<Record<'group' | 'version' | 'kind', string>>[];
  readonly [keyword: string]: unknown;
}
type Schemas = Readonly<Record<string, Schema>>;

interface SchemasData {
  readonly provenance: string;
  readonly schemas: Schemas;
}

const mapValues = <From, To>(object: Readonly<Record<string, From>>, change: (value: From) => To): Record<string, To> =>
  Object.fromEntries(Object.entries(object).map(([key, value]) => [key, change(value)]));

/** Removes the keyword `description` at every depth. A property of that name, as in PriorityClass, stays. */
function withoutDescriptions(schema: Schema): Schema {
  const { description: _, properties, ...keywords } = schema;
  const inner = (value: unknown): unknown => {
    if (Array.isArray(value)) return value.map(inner);
    return isObject(value) ? withoutDescriptions(value) : value;
  };
  return { ...mapValues(keywords, inner), ...(properties && { properties: mapValues(properties, withoutDescriptions) }) };
}

const withSortedKeys = (_key: string, value: unknown): unknown =>
  isObject(value) && !Array.isArray(value) ? Object.fromEntries(Object.entries(value).sort(byKey)) : value;

/**
 * Some builds give the items of lists and maps a default that has no effect (kubernetes/kube-openapi#606), and so wrap their references:
 * `{ allOf: [{ $ref }], default: {} }` means `{ $ref }`. Hundreds of such differences would hide the others.
 */
function plainItems(schema: Schema): Schema {
  const { default: _, allOf, items, ...rest } = schema;
  return { ...rest, ...allOf?.[0], ...(items && { items: plainItems(items) }) };
}

/** Returns the keywords that are not compared as lists. */
function otherKeywords(schema: Schema): Schema {
  const { properties: _properties, required: _required, enum: _enum, [KINDS]: _kinds, items, additionalProperties, ...rest } = schema;
  return {
    ...rest,
    ...(items && { items: plainItems(items) }),
    ...(additionalProperties && { additionalProperties: plainItems(additionalProperties) }),
  };
}

const kindsOf = (schema: Schema): readonly string[] =>
  (schema[KINDS] ?? []).map(({ group, version, kind }) => `${apiVersionOf(group, version)} ${kind}`);

/** Reports the defaults that `plainItems` hides, as one difference in their number. */
function itemDefaultDifferences(committed: Schemas, fresh: Schemas): readonly DataDifference[] {
  const count = (schemas: Schemas): number =>
    Object.values(schemas)
      .flatMap(({ properties = {} }) => Object.values(properties))
      .filter(({ items, additionalProperties }) => (items ?? additionalProperties)?.['default'] !== undefined).length;

  const [recorded, now] = [count(committed), count(fresh)];
  return recorded === now
    ? []
    : [{ kind: 'All types', field: '(number of lists and maps whose items have a default)', recorded, new: now }];
}

function schemaDifferences(kind: string, step: string, field: string, committed?: Schema, fresh?: Schema): readonly DataDifference[] {
  if (!committed || !fresh) {
    const presence = (schema: Schema | undefined): string | undefined => schema && 'defined';
    return [{ kind, step, field: field || '(type)', recorded: presence(committed), new: presence(fresh) }];
  }

  const below = (name: string): string => (field === '' ? name : `${field}.${name}`);
  const keyword = (name: string): string => `${field} (${name})`.trim();
  const properties = pairBy(Object.entries(committed.properties ?? {}), Object.entries(fresh.properties ?? {}), ([name]) => name);
  return [
    ...listDifferences({ kind, step, field: keyword('required') }, committed.required, fresh.required),
    ...listDifferences({ kind, step, field: keyword('enum') }, committed.enum, fresh.enum),
    ...listDifferences({ kind, step, field: keyword(KINDS) }, kindsOf(committed), kindsOf(fresh)),
    ...differingFields(otherKeywords(committed), otherKeywords(fresh)).map((each) => ({ ...each, kind, step, field: keyword(each.field) })),
    ...properties.flatMap((pair) => schemaDifferences(kind, step, below(pair.key), pair.committed?.[1], pair.fresh?.[1])),
  ];
}

export const schemasFile: DataFile<SchemasData> = {
  path: 'src/sim/api/generated/schemas.json',

  async read(get) {
    const { gitVersion } = await readJson<{ readonly gitVersion: string }>(get, '/version');
    const { paths } = await readJson<{ readonly paths: object }>(get, '/openapi/v3');

    // Shared types, such as DeleteOptions, name the group of their document. The last document wins.
    const schemas: Record<string, Schema> = {};
    for (const path of Object.keys(paths).sort()) {
      const { components } = await readJson<{ readonly components?: { readonly schemas?: Schemas } }>(get, `/openapi/v3/${path}`);
      Object.assign(schemas, mapValues(components?.schemas ?? {}, withoutDescriptions));
    }
    return { provenance: `kube-apiserver ${gitVersion}, /openapi/v3 of every group, descriptions removed`, schemas };
  },

  format: (data) => JSON.stringify(data, withSortedKeys),

  compare: (committed, fresh) => [
    ...itemDefaultDifferences(committed.schemas, fresh.schemas),
    ...pairBy(Object.entries(committed.schemas), Object.entries(fresh.schemas), ([name]) => name).flatMap((pair) =>
      schemaDifferences(pair.key.slice(pair.key.lastIndexOf('.') + 1), pair.key, '', pair.committed?.[1], pair.fresh?.[1]),
    ),
  ],
};
