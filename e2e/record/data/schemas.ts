// Makes schemas.json: the OpenAPI v3 schemas of every group, with sorted keys and without descriptions.
import { isObject } from '#lib/base/is-object.ts';
import { byKey } from '#lib/base/order.ts';
import { differingFields } from '../differing-fields.ts';
import { type DataDifference, type DataFile, listDifferences, pairBy, readJson } from './data-file.ts';

interface Schema {
  readonly description?: string;
  readonly properties?: Schemas;
  readonly required?: readonly string[];
  readonly enum?: readonly string[];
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
function withoutDescriptions({ description: _, properties, ...keywords }: Schema): Schema {
  const inner = (value: unknown): unknown => {
    if (Array.isArray(value)) return value.map(inner);
    return isObject(value) ? withoutDescriptions(value) : value;
  };
  return { ...mapValues(keywords, inner), ...(properties && { properties: mapValues(properties, withoutDescriptions) }) };
}

const withSortedKeys = (_key: string, value: unknown): unknown =>
  isObject(value) && !Array.isArray(value) ? Object.fromEntries(Object.entries(value).sort(byKey)) : value;

function schemaDifferences(kind: string, step: string, field: string, committed?: Schema, fresh?: Schema): readonly DataDifference[] {
  if (!committed || !fresh) {
    const presence = (schema: Schema | undefined): string | undefined => schema && 'defined';
    return [{ kind, step, field: field || '(type)', recorded: presence(committed), new: presence(fresh) }];
  }

  const below = (name: string): string => (field === '' ? name : `${field}.${name}`);
  const keyword = (name: string): string => `${field} (${name})`.trim();
  const others = ({ properties: _properties, required: _required, enum: _enum, ...rest }: Schema): Schema => rest;
  const properties = pairBy(Object.entries(committed.properties ?? {}), Object.entries(fresh.properties ?? {}), ([name]) => name);
  return [
    ...listDifferences({ kind, step, field: keyword('required') }, committed.required, fresh.required),
    ...listDifferences({ kind, step, field: keyword('enum') }, committed.enum, fresh.enum),
    ...differingFields(others(committed), others(fresh)).map((each) => ({ ...each, kind, step, field: keyword(each.field) })),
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

  compare: (committed, fresh) =>
    pairBy(Object.entries(committed.schemas), Object.entries(fresh.schemas), ([name]) => name).flatMap((pair) =>
      schemaDifferences(pair.key.slice(pair.key.lastIndexOf('.') + 1), pair.key, '', pair.committed?.[1], pair.fresh?.[1]),
    ),
};
