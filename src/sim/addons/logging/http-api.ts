// The read-only endpoints of Elasticsearch's REST API.
import { DOES_NOT_SIMULATE } from '#lib/kubernetes/messages/phrases.ts';
import { formatMicroTime } from '#lib/base/time.ts';
import type { RawHttpRequest } from '../../wire/http.ts';
import { deletedLines, storedLines } from './log-index.ts';
import type { LogIndex } from './log-index.ts';
import { search } from './search.ts';
import type { Hit } from './search.ts';

const INDEX = 'fluentd';
const CLUSTER = 'logging';
const RESULT_WINDOW = 10_000;
const SEARCH_PARAMETERS = ['q', 'size', 'from', 'sort', 'default_operator', 'pretty', 'track_total_hits'];
const SHARDS = { total: 1, successful: 1, skipped: 0, failed: 0 };

/** A string is sent as plain text, and anything else as JSON. */
export interface ApiResult {
  readonly status: number;
  readonly body: object | string;
}

export interface ApiContext {
  readonly index: LogIndex;
  readonly pod: string;
  readonly version: string;
  readonly unixUs: number;
}

export function apiError(status: number, type: string, reason: string): ApiResult {
  return { status, body: { error: { root_cause: [{ type, reason }], type, reason }, status } };
}

const illegalArgument = (reason: string): ApiResult => apiError(400, 'illegal_argument_exception', reason);

export function splitTarget(target: string): { readonly path: string; readonly parameters: URLSearchParams } {
  const [path = '', ...query] = target.split('?');
  return { path: path.replace(/(.)\/$/, '$1'), parameters: new URLSearchParams(query.join('?')) };
}

function documentOf({ source, line: [unixUs, ordinal, stream, text] }: Hit): object {
  const { namespace, pod, podUid, container, containerId, node, labels } = source;
  return {
    _index: INDEX,
    _id: `${containerId.slice(0, 12)}-${unixUs.toString(36)}-${ordinal}`,
    _score: null,
    _source: {
      '@timestamp': formatMicroTime(unixUs),
      stream,
      log: text,
      kubernetes: { namespace_name: namespace, pod_name: pod, pod_id: podUid, container_name: container, host: node, labels },
    },
  };
}

function searchResult(endpoint: string, parameters: URLSearchParams, { index, unixUs }: ApiContext): ApiResult {
  const unknown = [...parameters.keys()].find((name) => !SEARCH_PARAMETERS.includes(name));
  if (unknown !== undefined) return illegalArgument(`${DOES_NOT_SIMULATE} [${unknown}]. Use ${SEARCH_PARAMETERS.join(', ')}`);
  const [from, size] = [Number(parameters.get('from') ?? 0), Number(parameters.get('size') ?? 10)];
  if (![from, size].every((value) => Number.isInteger(value) && value >= 0) || from + size > RESULT_WINDOW)
    return illegalArgument(`[from] and [size] must be whole numbers that add up to at most ${RESULT_WINDOW}`);
  const sort = parameters.get('sort') ?? '@timestamp:desc';
  if (!/^@timestamp(?::asc|:desc)?$/.test(sort)) return illegalArgument('[sort] must be @timestamp:asc or @timestamp:desc');
  const defaultOperator = parameters.get('default_operator')?.toUpperCase() ?? 'OR';
  if (defaultOperator !== 'AND' && defaultOperator !== 'OR') return illegalArgument('[default_operator] must be AND or OR');
  const query = parameters.get('q') ?? '';
  const found = search(index, { query, unixUs, defaultOperator });
  if (typeof found === 'string') return apiError(400, 'query_shard_exception', `Failed to parse query [${query}]: ${found}`);
  if (endpoint === '_count') return { status: 200, body: { count: found.length, _shards: SHARDS } };
  const page = (sort.endsWith(':desc') ? found : found.toReversed()).slice(from, from + size);
  const hits = { total: { value: found.length, relation: 'eq' }, max_score: null, hits: page.map(documentOf) };
  return { status: 200, body: { took: 1, timed_out: false, _shards: SHARDS, hits } };
}

function indicesTable(index: LogIndex, hasHeader: boolean): string {
  const row = `green  open   ${INDEX} ${String(storedLines(index)).padStart(10)} ${String(deletedLines(index)).padStart(12)}\n`;
  return hasHeader ? `health status index   docs.count docs.deleted\n${row}` : row;
}

export function readResult({ method, path: target, body = '' }: RawHttpRequest, context: ApiContext): ApiResult {
  const { path, parameters } = splitTarget(target);
  const [, name = INDEX, endpoint] = /^(?:\/([^/]+))?\/(_search|_count)$/.exec(path) ?? [];
  if (endpoint !== undefined && ['GET', 'HEAD', 'POST'].includes(method)) {
    if (body !== '') return illegalArgument(`${DOES_NOT_SIMULATE} the query DSL. Put the query in the URL: /_search?q=error`);
    const isKnown = name === INDEX || name === '_all' || (name.endsWith('*') && INDEX.startsWith(name.slice(0, -1)));
    return isKnown ? searchResult(endpoint, parameters, context) : apiError(404, 'index_not_found_exception', `no such index [${name}]`);
  }
  if (method === 'GET' || method === 'HEAD') {
    const { pod, version, index } = context;
    if (path === '/')
      return { status: 200, body: { name: pod, cluster_name: CLUSTER, version: { number: version }, tagline: 'You Know, for Search' } };
    if (path === '/_cluster/health') return { status: 200, body: { cluster_name: CLUSTER, status: 'green', number_of_nodes: 1 } };
    if (path === '/_cat/indices') return { status: 200, body: indicesTable(index, parameters.has('v')) };
  }
  return illegalArgument(`${DOES_NOT_SIMULATE} [${method} ${path}]. Use GET /_search?q=, /_count, /_cat/indices or /_cluster/health`);
}
