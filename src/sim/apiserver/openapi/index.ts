// The /openapi documents (models kube-openapi's handlers): one per group version for v3, and a single one for v2.
import { byKey } from '#lib/base/order.ts';
import { sha256Hex } from '#lib/base/sha256.ts';
import type { CustomResourceDefinition, Json, JsonObject } from '../../api/generated/types.ts';
import { apiVersionOf } from '../../api/meta.ts';
import type { Catalog } from '../catalog.ts';
import { customSchemas } from './custom.ts';
import { documentKey, informationPaths, pathsOf } from './operations.ts';
import { schemasFor, sharedKinds } from './schemas.ts';
import { type KubernetesVersion, currentKubernetes, gitVersionOf, releaseName } from '#lib/kubernetes/version.ts';

const infoOf = (kubernetes: KubernetesVersion): JsonObject => ({ title: 'Kubernetes', version: releaseName(kubernetes) });
const CUSTOM_INFO: JsonObject = { title: 'Kubernetes CRD Swagger', version: 'v0.1.0' };
const SECURITY: JsonObject = {
  BearerToken: { type: 'apiKey', description: 'Bearer Token authentication', name: 'authorization', in: 'header' },
};

const documents = new WeakMap<Catalog, Map<string, JsonObject>>();

/** Returns the OpenAPI document for a path, or undefined if there is none. */
export function openApi(
  path: string,
  catalog: Catalog,
  definitions: readonly CustomResourceDefinition[],
  kubernetes = currentKubernetes(),
): JsonObject | undefined {
  let known = documents.get(catalog);
  if (!known) documents.set(catalog, (known = new Map()));
  const key = `${gitVersionOf(kubernetes)} ${path}`;
  let document = known.get(key);
  if (!document) {
    document = make(path.replace(/\/+$/, ''), { catalog, definitions, kubernetes });
    if (document) known.set(key, document);
  }
  return document;
}

interface Source {
  readonly catalog: Catalog;
  readonly definitions: readonly CustomResourceDefinition[];
  readonly kubernetes: KubernetesVersion;
}

function make(path: string, source: Source): JsonObject | undefined {
  if (path === '/openapi/v2') return versionTwo(source);
  if (path === '/openapi/v3') return root(source);
  return path.startsWith('/openapi/v3/') ? versionThree(path.slice('/openapi/v3/'.length), source) : undefined;
}

interface DocumentPart {
  readonly key: string;
  readonly group: string;
  readonly version: string;
}

function partsOf({ groups }: Catalog): readonly DocumentPart[] {
  return groups.flatMap(({ name, versions }) => versions.map((version) => ({ key: documentKey(name, version), group: name, version })));
}

/** The v3 index. Clients cache each document until its hash changes. */
function root({ catalog, definitions, kubernetes }: Source): JsonObject {
  const entry = ({ key, group, version }: DocumentPart): readonly [string, JsonObject] => {
    const text = JSON.stringify([
      gitVersionOf(kubernetes),
      catalog.custom.length === 0 ? '' : openApi(`/openapi/v3/${key}`, catalog, definitions, kubernetes),
      group,
      version,
    ]);
    return [key, { serverRelativeURL: `/openapi/v3/${key}?hash=${sha256Hex(text).toUpperCase()}` }];
  };
  const parts = [...partsOf(catalog), ...Object.keys(informationOf(catalog)).map((key) => ({ key, group: '', version: '' }))];
  return { paths: Object.fromEntries(parts.map(entry).sort(byKey)) };
}

/** The discovery paths. CRD groups have no group document. */
function informationOf({ groups, custom }: Catalog): Readonly<Record<string, JsonObject>> {
  return informationPaths(groups.map(({ name }) => name).filter((name) => name !== '' && !custom.some(({ group }) => group === name)));
}

function versionThree(key: string, { catalog, definitions, kubernetes }: Source): JsonObject | undefined {
  const part = partsOf(catalog).find((candidate) => candidate.key === key);
  const paths = part ? pathsIn(part, catalog) : informationOf(catalog)[key];
  if (!paths) return undefined;
  const isCustom = part !== undefined && isCustomGroup(catalog, part.group);
  const schemas = schemasFor(paths, part ? { ...sharedKinds(part), ...customSchemas(part.group, part.version, definitions, 3) } : {});
  return {
    openapi: '3.0.0',
    info: isCustom ? CUSTOM_INFO : infoOf(kubernetes),
    paths,
    components: { ...(Object.keys(schemas).length > 0 ? { schemas } : {}), securitySchemes: SECURITY },
  };
}

function pathsIn({ group, version }: DocumentPart, catalog: Catalog): JsonObject {
  const entries = catalog.resources[apiVersionOf(group, version)] ?? [];
  return pathsOf(group, version, entries, isCustomGroup(catalog, group));
}

function isCustomGroup({ custom }: Catalog, group: string): boolean {
  return custom.some((kind) => kind.group === group);
}

// ---- version 2 ----

function versionTwo({ catalog, definitions: custom, kubernetes }: Source): JsonObject {
  const all: Record<string, Json> = {};
  for (const part of partsOf(catalog)) Object.assign(all, pathsIn(part, catalog));
  for (const paths of Object.values(informationOf(catalog))) Object.assign(all, paths);
  const own = Object.assign({}, ...partsOf(catalog).map(({ group, version }) => customSchemas(group, version, custom, 2))) as Readonly<
    Record<string, JsonObject>
  >;
  const definitions = schemasFor(all, own);
  const paths = Object.fromEntries(Object.entries(all).map(([path, item]) => [path, pathTwo(item as JsonObject)]));
  return {
    swagger: '2.0',
    info: infoOf(kubernetes),
    paths,
    definitions: schemaTwo(definitions, true),
    securityDefinitions: SECURITY,
    security: [{ BearerToken: [] }],
  };
}

function pathTwo(item: JsonObject): JsonObject {
  return Object.fromEntries(
    Object.entries(item).map(([method, value]) => [
      method,
      method === 'parameters' ? parametersTwo(value as unknown as readonly JsonObject[]) : operationTwo(value as JsonObject),
    ]),
  );
}

function parametersTwo(parameters: readonly JsonObject[]): readonly JsonObject[] {
  return parameters.map(({ schema, ...rest }) => ({ ...rest, ...(schema as JsonObject) }));
}

function operationTwo({ requestBody, parameters = [], responses, ...rest }: JsonObject): JsonObject {
  const sent = requestBody === undefined ? undefined : mediaIn(requestBody as JsonObject);
  const body = sent
    ? [
        {
          in: 'body',
          name: 'body',
          ...((requestBody as JsonObject)['required'] === undefined ? {} : { required: true }),
          schema: schemaTwo(sent.schema),
        },
      ]
    : [];
  const answers = Object.entries(responses as JsonObject).map(([code, answer]): readonly [string, JsonObject] => {
    const { description, content } = answer as JsonObject;
    return [
      code,
      { description: description ?? '', ...(content === undefined ? {} : { schema: schemaTwo(mediaIn(answer as JsonObject).schema) }) },
    ];
  });
  const produced = sortMediaTypes(mediaIn((responses as JsonObject)['200'] as JsonObject).types);
  const all = [...body, ...parametersTwo(parameters as unknown as readonly JsonObject[])];
  // Discovery operations list the same media types under consumes as under produces.
  const consumed = sent ? sortMediaTypes(sent.types) : rest['x-kubernetes-action'] === undefined ? produced : ['*/*'];
  return {
    ...rest,
    consumes: consumed,
    produces: produced,
    ...(all.length > 0 ? { parameters: all } : {}),
    responses: Object.fromEntries(answers),
    schemes: ['https'],
  };
}

const MEDIA_ORDER = [
  'text/plain',
  'application/json',
  'application/yaml',
  'application/vnd.kubernetes.protobuf',
  'application/json;stream=watch',
  'application/vnd.kubernetes.protobuf;stream=watch',
  'application/json-patch+json',
  'application/merge-patch+json',
  'application/strategic-merge-patch+json',
  'application/apply-patch+yaml',
];

/** v3 sorts media types by name; v2 uses the order of the server's routes. */
function sortMediaTypes(types: readonly string[]): readonly string[] {
  return [...types].sort((a, b) => MEDIA_ORDER.indexOf(a) - MEDIA_ORDER.indexOf(b));
}

function mediaIn(holder: JsonObject): { readonly types: readonly string[]; readonly schema: JsonObject } {
  const content = (holder['content'] ?? {}) as JsonObject;
  const [first] = Object.values(content);
  return { types: Object.keys(content), schema: ((first as JsonObject | undefined)?.['schema'] ?? {}) as JsonObject };
}

/**
 * Converts a schema to v2: rewrites and unwraps references, and drops defaults. With `isProperties`, the keys of `value` are property names
 * rather than keywords.
 */
function schemaTwo(value: JsonObject, isProperties = false): JsonObject {
  const out: Record<string, Json> = {};
  for (const [name, member] of Object.entries(value)) {
    if (isProperties) out[name] = schemaTwo(member as JsonObject);
    else if (name === 'properties') out[name] = schemaTwo(member as JsonObject, true);
    else if (name === 'default') continue;
    else if (name === '$ref' && typeof member === 'string') out[name] = member.replace('#/components/schemas/', '#/definitions/');
    // v2 has no oneOf, so a number-or-string becomes a string.
    else if (name === 'oneOf') out['type'] = 'string';
    else if (name === 'allOf' && Array.isArray(member) && member.length === 1) Object.assign(out, schemaTwo(member[0] as JsonObject));
    else out[name] = convertNested(member ?? null);
  }
  return out;
}

function convertNested(value: Json): Json {
  if (value === null || typeof value !== 'object') return value;
  return Array.isArray(value) ? (value as readonly Json[]).map(convertNested) : schemaTwo(value as JsonObject);
}
