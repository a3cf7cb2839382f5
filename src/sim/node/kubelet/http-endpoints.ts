// The kubelet server's health, configuration, pod and stats endpoints (models the other half of pkg/kubelet/server). Requests arrive
// through the API server at nodes/NAME/proxy, or over the network.
import { MEDIA_TYPE } from '#lib/kubernetes/prometheus.ts';
import { PARTIAL_METRICS, unsimulatedEndpoint } from '../../net/diagnostics.ts';
import { formatMicroTime } from '#lib/base/time.ts';
import type { Pod } from '../../api/generated/types.ts';
import { METRICS_SERVER } from '../../wire/actors.ts';
import { logOptions } from '../../rest/query-options.ts';
import { parseQuery } from '../../rest/routes.ts';
import { StatusError } from '../../api/status.ts';
import type { Context } from '../../kernel/actor.ts';
import { digestOf } from '#lib/catalog/images/reference.ts';
import type { ListContainerStatsResponse } from '../../wire/cri.ts';
import { WHOLE_LOG } from '../../wire/streams.ts';
import type { KubeletHttpRequest, KubeletStream, ResourceMetrics } from '../../wire/streams.ts';
import { kubeletConfiguration } from './configz.ts';
import { CONFIG_SEEN, CONFIG_SOURCE } from './manifests.ts';
import { cadvisorMetrics, kubeletMetrics, resourceMetrics } from './metrics.ts';
import { isStatic } from './mirror-pods.ts';
import { respondWith, onServerRequest } from './server.ts';
import type { KubeletState, PodWorker } from './state.ts';
import { statsSummary } from './summary.ts';
import { hasNotes } from '#lib/kubernetes/simulation-notes.ts';
import { toRuntime } from './calls.ts';
import { workerOf } from './state.ts';

type EndpointResponse = Pick<KubeletStream, 'status' | 'text' | 'mediaType'>;

const text = (content: string, mediaType?: string): EndpointResponse => ({
  status: 200,
  text: content,
  ...(mediaType !== undefined && { mediaType }),
});
const json = (value: unknown): EndpointResponse => text(JSON.stringify(value), 'application/json');
const partialMetrics = ({ args }: KubeletState, metrics: string): EndpointResponse =>
  text(metrics + (hasNotes(args.options) ? PARTIAL_METRICS : ''), MEDIA_TYPE);
/** The paths that a real kubelet serves and this server does not, such as the machine's log files at /logs/. */
const UNSIMULATED_PATH = /^\/(?:flagz|statusz|metrics\/(?:probes|slis)|logs|debug|run|exec|attach|portForward|checkpoint)(?:\/|$)/;
const NOT_FOUND: EndpointResponse = { status: 404, text: '404 page not found\n' };
const NOT_ALLOWED: EndpointResponse = { status: 405, text: '405: Method Not Allowed' };

const CHECKS = ['ping', 'log', 'syncloop'];
const ALL_PASSED = `${CHECKS.map((name) => `[+]${name} ok\n`).join('')}healthz check passed\n`;

/** Endpoints served from the kubelet's own state. */
const STATE_ENDPOINTS: Readonly<Record<string, (state: KubeletState, ctx: Context, query: string) => EndpointResponse>> = {
  '/healthz': (_state, _ctx, query) => text(parseQuery(query).has('verbose') ? ALL_PASSED : 'ok'),
  ...Object.fromEntries(CHECKS.map((name) => [`/healthz/${name}`, () => text('ok')])),
  '/configz': (state) => json({ kubeletconfig: kubeletConfiguration(state) }),
  '/pods': (state, ctx) => json(podList([...state.pods.values()].filter(({ gone }) => !gone).map((worker) => podOf(state, worker, ctx)))),
  '/runningpods': (state) => json(podList([...state.pods.values()].flatMap(runningPod))),
  '/metrics': (state, ctx) => partialMetrics(state, kubeletMetrics(state, ctx)),
};

/** Endpoints that fetch stats from the runtime on each request. */
const STATS_ENDPOINTS: Readonly<
  Record<string, (state: KubeletState, stats: ListContainerStatsResponse, ctx: Context) => EndpointResponse>
> = {
  '/stats/summary': (state, stats, ctx) => json(statsSummary(state, stats, ctx)),
  '/metrics/resource': (state, stats) => text(resourceMetrics(state, stats), MEDIA_TYPE),
  '/metrics/cadvisor': (state, stats) => partialMetrics(state, cadvisorMetrics(state, stats)),
};

export function onHttpRequest(state: KubeletState, { requestId, method, path: asked }: KubeletHttpRequest, ctx: Context): void {
  const [whole = '', query = ''] = asked.split('?');
  const path = /^\/(?:pods|runningpods|stats\/summary)\/$/.test(whole) ? whole.slice(0, -1) : whole;
  const [, root, namespace = '', pod = '', container = '', ...rest] = path.split('/');
  const isLog = root === 'containerLogs' && container !== '' && rest.length === 0;
  const known = STATE_ENDPOINTS[path];
  if (UNSIMULATED_PATH.test(path) && hasNotes(state.args.options)) respondWith(state, requestId, unsimulatedEndpoint(path), ctx);
  else if (!known && !STATS_ENDPOINTS[path] && !isLog) respondWith(state, requestId, NOT_FOUND, ctx);
  else if (method !== 'GET' && method !== 'HEAD') respondWith(state, requestId, NOT_ALLOWED, ctx);
  else if (isLog) containerLogs(state, requestId, { namespace, pod, container }, query, ctx);
  else if (known) respondWith(state, requestId, known(state, ctx, query), ctx);
  else toRuntime(state, ctx, { type: 'cri-list-container-stats', requestId, path });
}

/** Responds with fresh stats: raw numbers for metrics-server, and the endpoint's format for other clients. */
export function onStats(state: KubeletState, stats: ListContainerStatsResponse, ctx: Context): void {
  const answer = STATS_ENDPOINTS[stats.path]?.(state, stats, ctx);
  state.measured = stats;
  if (answer) return respondWith(state, stats.requestId, answer, ctx);
  const message: ResourceMetrics = { ...stats, type: 'kubelet-metrics-response' };
  if (ctx.exists(METRICS_SERVER)) ctx.send(METRICS_SERVER, message);
}

interface ContainerPath {
  readonly namespace: string;
  readonly pod: string;
  readonly container: string;
}

function containerLogs(state: KubeletState, requestId: number, named: ContainerPath, query: string, ctx: Context): void {
  const worker = workerOf(state, `${named.namespace}/${named.pod}`);
  const errorResponse = (status: number, problem: string): void => respondWith(state, requestId, { status, text: problem }, ctx);
  if (!worker) return errorResponse(404, `pod ${JSON.stringify(named.pod)} does not exist`);
  if (!worker.containers.some(({ name }) => name === named.container))
    return errorResponse(404, `container ${JSON.stringify(named.container)} not found in pod ${JSON.stringify(named.pod)}`);
  try {
    const { log = WHOLE_LOG } = logOptions(parseQuery(query));
    // A proxied response is delivered in one piece, so `follow` is not supported.
    onServerRequest(state, { type: 'kubelet-logs', requestId, ...named, options: { ...log, follow: false } }, ctx);
  } catch (error) {
    if (!(error instanceof StatusError)) throw error;
    errorResponse(400, '{"message": "Unable to decode query."}');
  }
}

const podList = (items: readonly object[]): object => ({
  kind: 'PodList',
  apiVersion: 'v1',
  metadata: {},
  items: items.length === 0 ? null : items,
});

/** Returns the pod as its config source has it, annotated with that source. A static pod's status is known only to the kubelet. */
function podOf(state: KubeletState, { pod, status, addedUs }: Readonly<PodWorker>, ctx: Context): object {
  const { kind: _kind, apiVersion: _version, ...shown } = pod as Pod & { readonly kind?: string; readonly apiVersion?: string };
  if (isStatic(state, pod)) return { ...shown, status: status ?? pod.status };
  const seen = formatMicroTime(ctx.unixUs - ctx.nowUs + addedUs);
  const annotations = { ...pod.metadata.annotations, [CONFIG_SEEN]: seen, [CONFIG_SOURCE]: 'api' };
  return { ...shown, metadata: { ...pod.metadata, annotations } };
}

/** Returns the runtime's view of a pod that has a ready sandbox. */
function runningPod({ uid, pod: { metadata }, sandbox, containers }: Readonly<PodWorker>): readonly object[] {
  if (sandbox?.state !== 'SANDBOX_READY') return [];
  const running = containers.flatMap(({ name, current }) =>
    current?.state === 'CONTAINER_RUNNING' ? [{ name, image: digestOf(current.imageRef), resources: {} }] : [],
  );
  return [{ metadata: { name: metadata.name, namespace: metadata.namespace, uid }, spec: { containers: running }, status: {} }];
}
