// The outcome of the network requests that a user's command made.
import { resolveLink } from '#lib/base/web-address.ts';
import type { CaptionCode, CaptionParams, HopCode } from '#protocol/index.ts';
import type { LoadBalancerState } from '#sim/addons/load-balancer.ts';
import type { Pod, Service } from '#sim/api/generated/types.ts';
import { headerOf } from '#sim/net/http-text.ts';
import { isAddress } from '#sim/net/names.ts';
import { ClusterReader } from '../../reading/cluster-reader.ts';
import type { Kernel } from '#sim/kernel/kernel.ts';
import type { TraceEntry } from '#sim/kernel/trace.ts';
import { LOAD_BALANCER } from '#sim/wire/actors.ts';
import { DEFAULT_MACHINE } from '#sim/wire/docker.ts';
import { hasType } from '#sim/wire/message.ts';
import type { Dial, DialResult } from '#sim/wire/network.ts';
import { findCausingRequest } from '../../reading/causing-request.ts';
import { type Connection, NetworkState } from '../../connections/network-state.ts';
import { pathOf } from '../../connections/request.ts';
import { rewriteOf } from '../../connections/rewrites.ts';
import { followCalls } from '../../connections/tiers.ts';
import { classifyMessage } from '#lib/kubernetes/messages/classify.ts';
import { httpStatusOf } from '../../reading/http-status.ts';
import { type Outcome, about } from '../outcome.ts';
import { done, problem } from './command.ts';
import { tierFailure, tierPathOf, tierSuccess } from './tiers.ts';
import { CONNECTION_RESET } from '#sim/wire/network.ts';

const HTTP_ERROR = /^[45]/;
const HOST_NAME = /^[\w.-]+$/;

/** The hops that explain a failure better than the client's own error does. */
const REASONS: Readonly<Partial<Record<HopCode, CaptionCode>>> = {
  noEndpoints: 'request_noEndpoints',
  noSelector: 'request_noEndpoints',
  noLocalEndpoints: 'request_noLocalEndpoints',
  noServicePort: 'request_noServicePort',
  noRule: 'request_noRule',
  podGone: 'request_podGone',
  ingressDenied: 'request_denied',
  egressDenied: 'request_denied',
  proxyNoRule: 'request_proxyNoRule',
  proxyNoEndpoints: 'request_proxyNoEndpoints',
  dnsBlocked: 'request_dnsDenied',
};

interface Exchange {
  /** The id of the `net-dial` message. */
  readonly id: number;
  readonly dial: Dial;
  /** The pod that sent it, as `namespace/name`. */
  readonly client: string;
  readonly result: DialResult;
}

function exchangesIn(kernel: Kernel, entries: readonly TraceEntry[]): readonly Exchange[] {
  const byRequest = new Map<number, Exchange>();
  for (const entry of entries) {
    if (!hasType(entry.body, 'net-dial-response')) continue;
    const request = findCausingRequest(kernel, entry, 'net-dial');
    if (!request?.body.isTyped || request.body.requestId !== entry.body.requestId) continue;
    const { dial, proxiedFor, namespace, pod } = request.body;
    // The terminal reaches the ports of the Docker host as localhost.
    const isLocal = findCausingRequest(kernel, request, 'net-dial')?.body.dial.host === DEFAULT_MACHINE;
    // kubectl in a pod first checks that it reaches the API server. Its own result says more than that.
    const isHandshake = dial.secure === true && !dial.asked && entry.body.outcome === 'answered';
    if (!dial.order && proxiedFor === undefined && !isHandshake)
      byRequest.set(request.id, {
        id: request.id,
        dial: isLocal ? { ...dial, host: 'localhost' } : dial,
        client: `${namespace}/${pod}`,
        result: entry.body,
      });
  }
  return [...byRequest.values()];
}

/** Names the pod behind a bare address, which the user may never have typed. */
function withPodName(kernel: Kernel, exchange: Exchange): Exchange {
  const { dial, result } = exchange;
  if (!isAddress(dial.host) || result.outcome !== 'answered') return exchange;

  const pods = new ClusterReader(kernel).listAll('pods') as readonly Pod[];
  const pod = pods.find(({ spec, status }) => status?.phase === 'Running' && status.podIP === dial.host && !spec?.hostNetwork);
  return pod ? { ...exchange, dial: { ...dial, host: `${pod.metadata.name} (${dial.host})` } } : exchange;
}

function connectionOutcome({ dial: { host }, result: { outcome, text } }: Exchange): Outcome {
  const status = httpStatusOf(text);
  if (outcome !== 'answered') return problem(`request_${outcome}`, { host });
  if (text === CONNECTION_RESET) return problem('request_reset', { host });
  if (HTTP_ERROR.test(status)) return problem('request_serverError', { host, status });
  return done(status ? 'request_status' : 'request_answered', { host, status });
}

/** Says where the network stopped a connection or who sent an HTTP error, as the Network view does. */
function routeFailure(kernel: Kernel, exchange: Exchange | undefined): Outcome | undefined {
  if (!exchange) return undefined;
  const isHttpError = connectionOutcome(exchange).caption.code === 'request_serverError';
  if (exchange.result.outcome === 'answered' && !isHttpError) return undefined;
  const state = new NetworkState(kernel);
  const connection = state.connections.find(({ id }) => id === exchange.id);
  if (!connection) return undefined;

  const hop = pathOf(connection, state).hops.at(-1);
  const variant = exchange.result.missing === '' ? 'port' : 'setting';
  if (hop?.code !== 'portClosed') return hopFailure(state, connection, httpStatusOf(exchange.result.text));
  return problem('request_refused', { ...hop.params, host: exchange.dial.host, variant, ...unmappedPort(kernel, exchange) });
}

/** Chooses the sentence for a call to a headless Service's port, which does not lead to its target port. */
function unmappedPort(kernel: Kernel, { dial, client }: Exchange): CaptionParams {
  // The name is `store`, `store.shop` or `store-0.store.shop`, perhaps with the cluster's domain.
  const labels = dial.host.split('.');
  const isCalled = ({ metadata: { name = '', namespace = '' }, spec }: Service): boolean =>
    spec?.clusterIP === 'None' && labels.includes(name) && (labels.includes(namespace) || client.startsWith(`${namespace}/`));
  const service = (new ClusterReader(kernel).listAll('services/specs') as readonly Service[]).find(isCalled);

  const target = service?.spec?.ports?.find(({ port }) => port === dial.port)?.targetPort ?? dial.port;
  return target === dial.port ? {} : { variant: 'headless', service: service?.metadata.name ?? '', target };
}

/** Says so if an Ingress has sent the same path to the pod, whatever was asked for. */
function withLostPath(kernel: Kernel, outcome: Outcome, { id, dial }: Exchange): Outcome {
  if (outcome.caption.code !== 'request_status' || !dial.asked) return outcome;

  const connectId = new NetworkState(kernel).connections.find((each) => each.id === id)?.connectId;
  const rewrite = connectId === undefined ? undefined : rewriteOf(kernel, connectId, dial.asked.path);
  return rewrite?.losesPath ? about(outcome, [], { variant: 'lostPath', asked: rewrite.asked, path: rewrite.path }) : outcome;
}

/** Explains a failed connection by its last hop. `status` is that of its response, if it got one. */
export function hopFailure(state: NetworkState, connection: Connection, status: string): Outcome | undefined {
  const path = pathOf(connection, state);
  const hop = path.hops.at(-1);
  const sender = hop?.code.startsWith('reply') && path.pods.find(({ name }) => name === hop.params['pod']);
  if (HTTP_ERROR.test(status) && sender)
    return problem('request_podError', { host: connection.request.dial.host, status, pod: sender.name });
  const code = hop && REASONS[hop.code];
  return code && problem(code, hop.params);
}

/** Explains a connection to a port on which a load balancer does not listen, such as the node port. No node sees that connection. */
export function balancerFailure(kernel: Kernel, { host, port }: Pick<Dial, 'host' | 'port'>): Outcome | undefined {
  const { balancers } = (kernel.stateOf(LOAD_BALANCER) as LoadBalancerState | undefined) ?? {};
  const balancer = [...(balancers?.values() ?? [])].find(({ address }) => address === host);
  if (!balancer || balancer.ports.includes(port)) return undefined;

  const [, service = ''] = balancer.service.split('/');
  return problem('request_noServicePort', { service, port, ports: [...new Set(balancer.ports)].join(', '), variant: 'balancer' });
}

/** Explains the last connection that a command made to a load balancer, if the port was wrong. */
export function droppedRequest(kernel: Kernel, entries: readonly TraceEntry[]): Outcome | undefined {
  const dials = entries.flatMap(({ body, to }) =>
    hasType(body, 'net-dial') && body.isTyped && body.dial.protocol === 'TCP' && kernel.actorId(to) === LOAD_BALANCER ? body.dial : [],
  );
  const last = dials.at(-1);
  return asRequest(last && balancerFailure(kernel, last));
}

/** Restates the outcome of an HTTP request in terms of the tiers that it passed, and adds its path for the views. */
function withTiers(kernel: Kernel, outcome: Outcome, { dial, client, result }: Exchange): Outcome {
  const { waypoints = [], text } = result;
  const url = dial.asked && resolveLink(`http://${headerOf(dial.asked, 'host') || dial.host}`);
  if (!url || waypoints.length === 0) return outcome;

  const cluster = new ClusterReader(kernel);
  const status = httpStatusOf(text);
  const calls = followCalls(cluster, waypoints, status);
  const path = tierPathOf(cluster, { url: url.href, waypoints }, calls, cluster.get(`/registry/pods/${client}`));
  const tiers = outcome.isProblem ? tierFailure(cluster, calls) : tierSuccess(cluster, calls);
  if (!tiers) return { ...outcome, path };

  const restated = outcome.isProblem ? problem('request_podError', { host: dial.host, status, variant: 'call' }) : outcome;
  return { ...about(restated, tiers.workloads, tiers.params), path };
}

/** Says so if a name that was not found is a pod's. With a Service of that name, as in another namespace, the Service was meant. */
function withPodNameReason(kernel: Kernel, outcome: Outcome | undefined): Outcome | undefined {
  if (outcome?.caption.code !== 'request_unresolved') return outcome;

  const host = String(outcome.caption.params['host']);
  const cluster = new ClusterReader(kernel);
  const has = (resource: string): boolean => cluster.listAll(resource).some(({ metadata }) => metadata.name === host);
  return has('pods') && !has('services') ? problem('request_unresolved', { host, variant: 'pod' }) : outcome;
}

/** A resolver tries a name with each search domain, so the name that was asked for is what the attempts have in common. */
function lookupOutcome(lookups: readonly Exchange[]): Outcome | undefined {
  const found = lookups.findLast(({ result }) => result.outcome === 'answered' && result.addresses.length > 0);
  if (found) return done('request_resolved', { host: found.dial.host.replace(/\.$/, ''), address: found.result.addresses.join(', ') });
  const names = lookups.map(({ dial }) => dial.host.split('.'));
  const [last] = names.slice(-1);
  const differs = last?.findIndex((label, i) => label === '' || names.some((name) => name[i] !== label)) ?? -1;
  return last && problem('request_unresolved', { host: last.slice(0, differs > 0 ? differs : undefined).join('.') });
}

const asRequest = (outcome: Outcome | undefined): Outcome | undefined => outcome && { ...outcome, isRequest: true };

/** Describes the last request, or counts them if only some were answered. */
export function requestOutcome(kernel: Kernel, entries: readonly TraceEntry[]): Outcome | undefined {
  const exchanges = exchangesIn(kernel, entries);
  const connections = exchanges.filter(({ dial }) => dial.protocol !== 'DNS');
  const outcomes = connections.map((exchange) => connectionOutcome(withPodName(kernel, exchange)));
  const failed = outcomes.filter(({ isProblem }) => isProblem).length;
  if (failed > 0 && failed < outcomes.length) return asRequest(problem('request_someFailed', { failed, total: outcomes.length }));

  const last = connections.at(-1);
  const outcome = routeFailure(kernel, last) ?? outcomes.at(-1);
  const described = last && outcome ? withLostPath(kernel, withTiers(kernel, outcome, last), last) : lookupOutcome(exchanges);
  return asRequest(withPodNameReason(kernel, described));
}

/** Describes a request that failed without an answer from the cluster's network, from what its client printed. */
export function unsentRequest(printed: string, ifUnresolved: CaptionCode): Outcome | undefined {
  const error = classifyMessage('client', printed);
  // A name such as `http：` resolves nowhere, so the client's place is not the reason.
  const mayResolveElsewhere = error?.code === 'request_unresolved' && HOST_NAME.test(error.params.host);
  return asRequest(error && problem(mayResolveElsewhere ? ifUnresolved : error.code, error.params));
}
