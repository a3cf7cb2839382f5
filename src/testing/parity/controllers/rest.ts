// Converts between recorded HTTP requests and the requests of simulated clients.
import type { ApiRequest, PatchType, RequestOptions, RequestVerb } from '#sim/wire/api.ts';
import type { RequestSpec } from '#sim/client/requests.ts';
import type { RecordedRequest } from './scenario.ts';

interface Target {
  readonly group: string;
  readonly version: string;
  readonly namespace: string;
  readonly resource: string;
  readonly name: string;
  readonly subresource: string;
}

export const DEFAULT_PATCH_TYPE = 'application/strategic-merge-patch+json';
const PATCH_TYPES: Readonly<Record<string, PatchType>> = {
  'application/json-patch+json': 'json',
  'application/merge-patch+json': 'merge',
  'application/strategic-merge-patch+json': 'strategic',
  'application/apply-patch+yaml': 'apply',
};

/** Parses a path such as `/apis/apps/v1/namespaces/x/deployments/web/scale`, or the path of a namespace itself. */
function targetOf(path: string): Target {
  const [prefix, ...rest] = path.split('/').filter((part) => part !== '');
  const group = prefix === 'apis' ? (rest.shift() ?? '') : '';
  const version = rest.shift() ?? '';
  const isNamespaced = rest[0] === 'namespaces' && rest.length > 2 && !['status', 'finalize'].includes(rest[2] ?? '');
  const namespace = isNamespaced ? (rest.splice(0, 2)[1] ?? '') : '';
  const [resource = '', name = '', subresource = ''] = rest;
  return { group, version, namespace, resource, name, subresource };
}

function verbOf(method: string, name: string): RequestVerb {
  switch (method) {
    case 'GET':
      return name === '' ? 'list' : 'get';
    case 'POST':
      return 'create';
    case 'PUT':
      return 'update';
    case 'PATCH':
      return 'patch';
    case 'DELETE':
      return name === '' ? 'deletecollection' : 'delete';
    default:
      throw new Error(`no verb for the method ${method}`);
  }
}

function optionsOf(query: URLSearchParams): RequestOptions {
  const text = (key: string): string | undefined => query.get(key) ?? undefined;
  const labelSelector = text('labelSelector');
  const fieldSelector = text('fieldSelector');
  const fieldManager = text('fieldManager');
  return {
    ...(labelSelector !== undefined && { labelSelector }),
    ...(fieldSelector !== undefined && { fieldSelector }),
    ...(fieldManager !== undefined && { fieldManager }),
    ...(query.has('dryRun') && { dryRun: true }),
    ...(query.get('force') === 'true' && { force: true }),
  };
}

/** DeleteOptions may be in the query instead of the body. */
function deleteOptions(query: URLSearchParams): object | undefined {
  const grace = query.get('gracePeriodSeconds');
  const propagationPolicy = query.get('propagationPolicy');
  if (grace === null && propagationPolicy === null) return undefined;
  return {
    apiVersion: 'v1',
    kind: 'DeleteOptions',
    ...(grace !== null && { gracePeriodSeconds: Number(grace) }),
    ...(propagationPolicy !== null && { propagationPolicy }),
  };
}

export function requestSpec({ method, path, body, contentType }: RecordedRequest): RequestSpec {
  const [pathname = '', search = ''] = path.split('?');
  const query = new URLSearchParams(search);
  const { group, version, namespace, resource, name, subresource } = targetOf(pathname);
  const verb = verbOf(method, name);
  return {
    verb,
    gvr: { group, version, resource },
    subresource,
    namespace,
    name,
    options: optionsOf(query),
    patchType: verb === 'patch' ? PATCH_TYPES[contentType ?? DEFAULT_PATCH_TYPE] : undefined,
    body: body ?? (method === 'DELETE' ? deleteOptions(query) : undefined),
  };
}

const METHODS: Readonly<Record<RequestVerb, string>> = {
  get: 'GET',
  list: 'GET',
  watch: 'GET',
  create: 'POST',
  update: 'PUT',
  patch: 'PATCH',
  delete: 'DELETE',
  deletecollection: 'DELETE',
};

type Address = Pick<ApiRequest, 'group' | 'version' | 'namespace' | 'resource' | 'name' | 'subresource'>;

export function resourcePath({ group, version, namespace, resource, name, subresource }: Address): string {
  const prefix = group === '' ? ['api'] : ['apis', group];
  const scope = namespace === '' ? [] : ['namespaces', namespace];
  return `/${[...prefix, version, ...scope, resource, name, subresource].filter((part) => part !== '').join('/')}`;
}

/** Converts a request of the fake kubelet or of an informer to HTTP. Of the options, these use only the two of a list and watch. */
export function httpRequest(request: Address & Pick<ApiRequest, 'verb' | 'options' | 'patchType' | 'body'>): RecordedRequest {
  const { verb, options, patchType, body } = request;
  const query = new URLSearchParams();
  if (verb === 'watch') query.set('watch', 'true');
  if (options.resourceVersion !== undefined) query.set('resourceVersion', options.resourceVersion);
  if (options.allowWatchBookmarks) query.set('allowWatchBookmarks', 'true');

  return {
    method: METHODS[verb],
    path: resourcePath(request) + (query.size > 0 ? `?${query.toString()}` : ''),
    body,
    contentType: Object.keys(PATCH_TYPES).find((type) => PATCH_TYPES[type] === patchType),
  };
}
