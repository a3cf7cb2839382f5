// Responses for non-resource paths: health, version, discovery.
import type { CustomResourceDefinition, JsonObject } from '../api/generated/types.ts';
import type { Catalog } from './catalog.ts';
import { externalAddress } from './config.ts';
import type { ServerConfig } from './config.ts';
import type { RequestOptions } from '../wire/api.ts';
import { aggregatedDiscovery, apiGroup, apiGroupList, apiResourceList, apiVersions, healthChecks, rootPaths } from './discovery.ts';
import { versionInfo } from '../api/version.ts';
import { unsimulatedEndpoint } from '../net/diagnostics.ts';
import type { PlainText } from '../rest/present.ts';
import type { AggregatedForm } from '../rest/negotiation.ts';
import { kubernetesOf } from '#lib/kubernetes/version.ts';

/** The response for a non-resource path. */
export interface Document {
  readonly code: number;
  readonly body: JsonObject | PlainText;
}

export const PAGE_NOT_FOUND: Document = { code: 404, body: { plainText: '404 page not found\n' } };
const UNSIMULATED_PATH =
  /^\/(?:flagz|statusz|openid\/v1\/jwks|\.well-known\/openid-configuration|debug\/(?:pprof|flags|api_priority_and_fairness).*)$/;
const OK: Document = { code: 200, body: { plainText: 'ok' } };

/** The data that documents are built from. */
export interface DocumentSource {
  readonly catalog: Catalog;
  readonly config: ServerConfig;
  readonly definitions: readonly CustomResourceDefinition[];
}

/** Returns the response for a path, or undefined for an unknown API version, for which the caller sends a Status. */
export function documentAt(
  path: string,
  { discovery: accept, verbose = false }: Pick<RequestOptions, 'discovery' | 'verbose'>,
  from: DocumentSource,
): Document | undefined {
  if (path.includes('//')) return PAGE_NOT_FOUND;
  if (from.config.hasNotes && UNSIMULATED_PATH.test(path)) {
    const { status, text } = unsimulatedEndpoint(path);
    return { code: status, body: { plainText: text } };
  }
  const parts = path.split('/').filter((part) => part !== '');
  switch (parts[0]) {
    case undefined:
      return json(rootPaths(from.catalog));
    case 'version':
      return parts.length === 1 ? versionDocument(from) : PAGE_NOT_FOUND;
    case 'healthz':
    case 'livez':
    case 'readyz':
      return health(parts[0], parts.slice(1).join('/'), verbose);
    case 'api':
      return legacyDocument(parts, accept, from);
    case 'apis':
      return groupDocument(parts, accept, from.catalog);
    case 'openapi':
      return parts[1] === 'v2' || parts[1] === 'v3' ? openApiDocument(path, from) : PAGE_NOT_FOUND;
    default:
      return PAGE_NOT_FOUND;
  }
}

/** Version paths are served by a router that checks the method; group lists by a handler that does not. */
export function isGetOnly(path: string): boolean {
  const parts = path.split('/').filter((part) => part !== '');
  return parts[0] === 'version' || parts[0] === 'api' || (parts[0] === 'apis' && parts.length > 2);
}

function health(path: 'healthz' | 'livez' | 'readyz', check: string, verbose: boolean): Document {
  const checks = healthChecks(path);
  if (check !== '') return checks.includes(check) ? OK : PAGE_NOT_FOUND;
  return verbose ? { code: 200, body: { plainText: `${checks.map((name) => `[+]${name} ok\n`).join('')}${path} check passed\n` } } : OK;
}

function json(body: JsonObject): Document {
  return { code: 200, body };
}

function legacyDocument(
  [, version, ...rest]: readonly string[],
  accept: AggregatedForm | undefined,
  { catalog, config }: DocumentSource,
): Document | undefined {
  if (version === undefined) return json(accept ? aggregatedDiscovery(catalog, true, accept) : apiVersions(externalAddress(config)));
  const list = rest.length === 0 ? apiResourceList(catalog, '', version) : undefined;
  return list && json(list);
}

function groupDocument(
  [, group, version, ...rest]: readonly string[],
  accept: AggregatedForm | undefined,
  catalog: Catalog,
): Document | undefined {
  if (group === undefined) return json(accept ? aggregatedDiscovery(catalog, false, accept) : apiGroupList(catalog));
  const entry = apiGroup(catalog, group);
  if (!entry) return PAGE_NOT_FOUND;
  if (version === undefined) return json(entry);
  const list = rest.length === 0 ? apiResourceList(catalog, group, version) : undefined;
  return list && json(list);
}

/** An unknown OpenAPI path gets an empty body with no content type. */
const NO_OPEN_API: Document = { code: 404, body: { plainText: '', mediaType: '' } };

function versionDocument({ config }: DocumentSource): Document {
  const info = versionInfo(kubernetesOf(config.options));
  return json({ ...info, gitVersion: config.gitVersion ?? info.gitVersion });
}

function openApiDocument(path: string, { catalog, config, definitions }: DocumentSource): Document {
  const document = config.openApi?.(path, catalog, definitions, kubernetesOf(config.options));
  return document ? json(document) : NO_OPEN_API;
}
