// metrics-server v0.8: scrapes every kubelet every 15 seconds, keeps the last two samples, and serves metrics.k8s.io from them behind the
// API server's aggregation layer.
//
// Unlike the real program, it receives numbers from the kubelets instead of text, and serves no OpenAPI documents.
import { instanceOf } from '#lib/kubernetes/actor-id.ts';
import { formatTime } from '#lib/base/time.ts';
import type { APIService, ClusterRole, JsonObject } from '../../api/generated/types.ts';
import { API_SERVICES, CLUSTER_ROLES, NODES, PODS } from '../../api/resources.ts';
import type { AggregatedRequest, AggregatedResponse } from '../../wire/api.ts';
import { API_SERVER, METRICS_SERVER, kubeletId } from '../../wire/actors.ts';
import { failure } from '../../api/status.ts';
import { ApiClient } from '../../client/client.ts';
import type { ClientMessage, Identity } from '../../client/client.ts';
import { createRequest, patchRequest } from '../../client/requests.ts';
import type { Actor, Context, StartMessage, TimerId } from '../../kernel/actor.ts';
import type { ResourceMetrics, ResourceMetricsRequest } from '../../wire/streams.ts';
import { answerRequest } from './api.ts';
import { BACKEND_ANNOTATION, METRICS_GROUP } from '../../api/metrics.ts';
import { RESOLUTION_US } from './usage.ts';
import type { Measurements, Rounds } from './usage.ts';

/** --kubelet-request-timeout. */
const SCRAPE_TIMEOUT_US = 10_000_000;
/** Scrapes are spread over a time window, which grows by this much per node. */
const DELAY_PER_NODE_MS = 8;
const DELAY_MAX_MS = 4000;
const ANSWER_US = 1000;
/** The time it takes to schedule the metrics-server pod, pull its image and start it. */
const START_US = 6_000_000;

interface Tick {
  readonly type: 'scrape';
}
const TICK: Tick = { type: 'scrape' };
/** Ends a scrape round, leaving out the kubelets that have not responded. */
interface Deadline {
  readonly type: 'scrape-timeout';
}
interface Up {
  readonly type: 'metrics-server-up';
}
type Message = Up | StartMessage | ClientMessage | AggregatedRequest | ResourceMetrics | Tick | Deadline;

interface Args {
  /** Set if the user has created the APIService. Otherwise metrics-server creates it. */
  readonly isRegistered?: boolean;
  /** With `removable=true`, deleting the APIService stops metrics-server. */
  readonly flags?: Readonly<Record<string, string>>;
}

export interface MetricsServerState extends Rounds {
  readonly args: Args;
  readonly client: ApiClient<'install' | 'register'>;
  last: Measurements;
  previous: Measurements;
  /** Whether scraping has started, which needs at least one node. */
  scrapes: boolean;
  /** The current scrape round: its number, how many responses are outstanding, and those received. */
  round: number;
  awaited: number;
  answers: Map<string, ResourceMetrics>;
  deadline: TimerId;
}

const IDENTITY: Identity = {
  userAgent: 'metrics-server/v0.8.1',
  qps: 0,
  burst: 0,
  credentials: {
    user: 'system:serviceaccount:kube-system:metrics-server',
    groups: ['system:masters', 'system:serviceaccounts', 'system:authenticated'],
  },
};

const UNAVAILABLE = {
  code: 503,
  body: failure(503, 'ServiceUnavailable', 'the server is currently unable to handle the request') as unknown as JsonObject,
};

const SERVICE_NAME = `v1beta1.${METRICS_GROUP}`;
const SERVICE: APIService = {
  apiVersion: 'apiregistration.k8s.io/v1',
  kind: 'APIService',
  metadata: { name: SERVICE_NAME, labels: { 'k8s-app': METRICS_SERVER } },
  spec: {
    group: METRICS_GROUP,
    version: 'v1beta1',
    groupPriorityMinimum: 100,
    versionPriority: 100,
    insecureSkipTLSVerify: true,
    service: { namespace: 'kube-system', name: METRICS_SERVER },
  },
};
const aggregatedTo = (role: string): Readonly<Record<string, string>> => ({ [`rbac.authorization.k8s.io/aggregate-to-${role}`]: 'true' });
const READER: ClusterRole = {
  apiVersion: 'rbac.authorization.k8s.io/v1',
  kind: 'ClusterRole',
  metadata: {
    name: 'system:aggregated-metrics-reader',
    labels: { 'k8s-app': METRICS_SERVER, ...aggregatedTo('admin'), ...aggregatedTo('edit'), ...aggregatedTo('view') },
  },
  rules: [{ apiGroups: [METRICS_GROUP], resources: ['pods', 'nodes'], verbs: ['get', 'list', 'watch'] }],
};

function receive(state: MetricsServerState, message: Message, ctx: Context): void {
  switch (message.type) {
    case 'start':
      return start(state, ctx);
    case 'metrics-server-up':
      return startInformers(state, ctx);
    case 'scrape':
      return scrape(state, ctx);
    case 'scrape-timeout':
      return store(state);
    case 'kubelet-metrics-response':
      return onScrapeResponse(state, message, ctx);
    case 'aggregated-request':
      return onRequest(state, message, ctx);
    default:
      return onClientMessage(state, message, ctx);
  }
}

function start(state: MetricsServerState, ctx: Context): void {
  ctx.send(API_SERVER, { type: 'api-connect' });
  if (state.args.isRegistered) reportAvailable(state, ctx);
  else register(state, ctx);
  const up: Up = { type: 'metrics-server-up' };
  ctx.after(START_US, up);
}

function register({ client, args }: MetricsServerState, ctx: Context): void {
  const annotated = { ...SERVICE, metadata: { ...SERVICE.metadata, annotations: { [BACKEND_ANNOTATION]: METRICS_SERVER } } };
  client.request(ctx, createRequest(CLUSTER_ROLES, READER, ''), 'install');
  client.request(ctx, createRequest(API_SERVICES, args.flags?.['removable'] === 'true' ? annotated : SERVICE, ''), 'register');
}

function startInformers(state: MetricsServerState, ctx: Context): void {
  state.client.watch(ctx, { name: 'nodes', gvr: NODES });
  state.client.watch(ctx, { name: 'pods', gvr: PODS });
}

function onClientMessage(state: MetricsServerState, message: ClientMessage, ctx: Context): void {
  for (const event of state.client.receive(ctx, message))
    if (event.kind === 'response' && event.tag === 'register') reportAvailable(state, ctx);
  const nodes = state.client.informers.get('nodes');
  if (state.scrapes || !nodes || nodes.objects.size === 0 || !state.client.allSynced) return;
  state.scrapes = true;
  scrape(state, ctx);
}

/** Marks the APIService as available. In a real cluster, the API server detects this itself. */
function reportAvailable({ client }: MetricsServerState, ctx: Context): void {
  const condition = {
    type: 'Available',
    status: 'True',
    reason: 'Passed',
    message: 'all checks passed',
    lastTransitionTime: formatTime(ctx.unixUs),
  };
  client.request(ctx, patchRequest(API_SERVICES, '', SERVICE_NAME, 'merge', { status: { conditions: [condition] } }, 'status'), 'install');
}

/** Starts a scrape round. */
function scrape(state: MetricsServerState, ctx: Context): void {
  ctx.after(RESOLUTION_US, TICK);
  const question: ResourceMetricsRequest = { type: 'kubelet-metrics', requestId: ++state.round };
  const { objects } = state.client.informer('nodes');
  const delayMs = Math.min(objects.size * DELAY_PER_NODE_MS, DELAY_MAX_MS);
  state.awaited = 0;
  for (const name of objects.keys()) {
    if (!ctx.exists(kubeletId(name))) continue;
    state.awaited++;
    ctx.send(kubeletId(name), question, ctx.random.below(delayMs) * 1000);
  }
  const deadline: Deadline = { type: 'scrape-timeout' };
  if (state.awaited === 0) store(state);
  else state.deadline = ctx.after(delayMs * 1000 + SCRAPE_TIMEOUT_US, deadline);
}

function onScrapeResponse(state: MetricsServerState, answer: ResourceMetrics, ctx: Context): void {
  if (answer.requestId !== state.round || state.awaited === 0) return;
  state.answers.set(instanceOf(ctx.from), answer);
  if (--state.awaited > 0) return;
  ctx.cancel(state.deadline);
  store(state);
}

/** Stores the results of a finished round. */
function store(state: MetricsServerState): void {
  state.previous = state.last;
  state.last = state.answers;
  state.answers = new Map();
  state.awaited = 0;
}

function onRequest(state: MetricsServerState, { id, request }: AggregatedRequest, ctx: Context): void {
  const { code, body } =
    state.client.informers.size === 0
      ? UNAVAILABLE
      : answerRequest(request, (resource) => state.client.informer(resource).objects, state, ctx.unixUs);
  const response: AggregatedResponse = { type: 'aggregated-response', id, code, body };
  ctx.send(ctx.from, response, ANSWER_US);
}

export const metricsServer: Actor<MetricsServerState, Message> = {
  kind: METRICS_SERVER,
  init: (_id, args) => ({
    args: args ?? {},
    client: new ApiClient(IDENTITY),
    last: new Map(),
    previous: new Map(),
    scrapes: false,
    round: 0,
    awaited: 0,
    answers: new Map(),
    deadline: 0,
  }),
  receive,
  clone: (state) => ({ ...state, client: state.client.clone(), answers: new Map(state.answers) }),
};
