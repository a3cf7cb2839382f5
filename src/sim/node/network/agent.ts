// The part of a node's network stack that routes connections. It follows kube-proxy's rules if the cluster has kube-proxy, and otherwise
// resolves Services itself. It starts watching the cluster at the node's first outgoing connection.
//
// The watches start late so that traffic on one node creates no work for a thousand others. A real plugin would have been watching all
// along, so its caches begin with what etcd last stored (`watchWarm`).
//
// kube-proxy's rules may be stale, and the plugin follows them all the same. It resolves a pod's names itself only if no Service has the
// cluster's DNS address.
import { DOES_NOT_SIMULATE } from '#lib/kubernetes/messages/phrases.ts';
import { LazyMap } from '#lib/base/lazy-map.ts';
import { podNetworkOf } from '#lib/kubernetes/pod-network.ts';
import type { EndpointSlice, Namespace, NetworkPolicy, Node, Pod, Service } from '../../api/generated/types.ts';
import type { ApiObject } from '../../api/meta.ts';
import { NAMESPACES, NETWORK_POLICIES, NODES, PODS, SERVICES } from '../../api/resources.ts';
import type { HealthCheck, HealthCheckResponse } from '../../wire/cloud.ts';
import type { Presentation } from '../../rest/request.ts';
import { kubeProxyId, kubeletId, runtimeId } from '../../wire/actors.ts';
import type { ApiResponse } from '../../wire/api.ts';
import { ApiClient } from '../../client/client.ts';
import type { ClientMessage, Identity } from '../../client/client.ts';
import type { InformerSpec } from '../../client/informer.ts';
import { SLICES_BY_SERVICE, slicesFrom } from '../../client/service-slices.ts';
import type { ActorId, Context, Explanation, MessageId, TimerId } from '../../kernel/actor.ts';
import { HEALTH_PORT, KUBELET_PORT } from '../../wire/ports.ts';
import { formatApiResponse, identityOf, plainHttpError, formatApiError, specOf, translateRequest } from './api-calls.ts';
import type {
  Dial,
  DialResult,
  NameAnswer,
  NetConnect,
  NetConnectResponse,
  NetDial,
  NetDialResponse,
  RulesListing,
} from '../../wire/network.ts';
import type { Waypoint } from '../../wire/waypoints.ts';
import { LOOPBACK, isExternalAlias, lookUp } from '../../net/names.ts';
import { withConnection } from './connection-log.ts';
import type { LoggedConnection } from './connection-log.ts';
import { KUBE_PROXY_OPTION } from '../../wire/proxy.ts';
import type { ProxySuspend, ProxySync } from '../../wire/proxy.ts';
import { clusterDnsOf, proxyNodeOf } from '../args.ts';
import type { NodeArgs } from '../args.ts';
import { listRules } from '../kube-proxy/listings.ts';
import { NO_RULES, ServiceTable, hasNodePort, servedAddresses } from './service-table.ts';
import { joinHostPort, readyNodes } from '../../net/endpoints.ts';
import { healthText } from './health.ts';
import { ATTEMPT_US, afterAnswer, afterTimeout, externalDnsAnswer, beginLookup, unresolvedRoute } from './lookups.ts';
import { withLatestCall } from './latest-calls.ts';
import type { LatestCall } from './latest-calls.ts';
import type { Lookup } from './lookups.ts';
import { DNS_PORT } from '../../net/resolver.ts';
import { connectionEndOf } from './policies.ts';
import { type RecentName, recentResult, withRecentName } from './recent-names.ts';
import { loopbackRoute, routeOf } from './routes.ts';
import type { Destination, DnsResult, NetworkSource, NodeProxy, Origin, Route, Step, RouteOutcome } from './routes.ts';
import { isStandInServicePort } from './service-ports.ts';
import { pageOf, siteAt } from '../../net/sites.ts';
import { withEndpointCount } from './flows.ts';
import { hasRule } from '#lib/base/compat/rules.ts';
import { dialResponse, isTraced } from '../../wire/network.ts';

const RESOLVE_US = 300;
/** How many times the userspace proxy tries another endpoint after a refused connection. */
const USERSPACE_RETRIES = 3;
/** Round trip to the internet. */
const INTERNET_RTT_US = 30_000;
const RESOLV_TIMEOUT_US = 10_000_000;
/** The plugin's own user agent. Requests relayed for containers use the containers' names. */
export const NETWORK_PLUGIN = 'network-plugin';
const IDENTITY: Identity = {
  userAgent: NETWORK_PLUGIN,
  qps: 0,
  burst: 0,
  credentials: {
    user: 'system:serviceaccount:kube-system:network-plugin',
    groups: ['system:masters', 'system:serviceaccounts', 'system:authenticated'],
  },
};

const INFORMERS: readonly InformerSpec[] = [
  { name: 'services', gvr: SERVICES, indexers: { address: (object) => servedAddresses(object as Service) } },
  SLICES_BY_SERVICE,
  { name: 'nodes', gvr: NODES },
  { name: 'networkpolicies', gvr: NETWORK_POLICIES },
  { name: 'namespaces', gvr: NAMESPACES },
  { name: 'pods', gvr: PODS, indexers: { address: (object) => addressesOf(object as Pod) } },
];

/** hostNetwork pods have no IP of their own, and terminated pods have released theirs. */
function addressesOf({ spec, status }: Pod): readonly string[] {
  return spec?.hostNetwork === true || status?.podIP === undefined || status.phase === 'Succeeded' || status.phase === 'Failed'
    ? []
    : [status.podIP];
}

/** Timer for a client's connection timeout. */
interface DialTimeout {
  readonly type: 'net-timeout';
  readonly id: number;
}
const timeoutOf = (id: number): DialTimeout => ({ type: 'net-timeout', id });

export type NetworkMessage = NetDial | NetConnectResponse | DialTimeout | HealthCheck | ProxySync | ProxySuspend | ClientMessage;

/** The route that a connection took, or why it failed. */
export interface RouteExplanation extends Explanation {
  readonly about: 'route';
  readonly host: string;
  readonly actions: readonly Step[];
}

/** A connection in progress. `cause` is the requesting message, kept because the connection may wait for the informers to sync. */
interface OpenConnection {
  readonly request: NetDial;
  readonly cause: MessageId;
  readonly atUs: number;
  readonly sender: ActorId;
  /** The message that carried it to the destination's machine. */
  readonly connectId?: MessageId | undefined;
  readonly timer: TimerId;
  readonly route: Route | undefined;
  /** The DNS lookup in progress, and its result. */
  readonly lookup?: Lookup | undefined;
  readonly known?: DnsResult;
  readonly presentation?: Presentation;
  /** The endpoints that have refused the connection so far. */
  readonly refusals?: number;
}

/** Details of a finished connection other than its outcome. */
interface ConnectionDetails extends Partial<Pick<DialResult, 'secure' | 'rcode' | 'waypoints' | 'database' | 'missing'>> {
  readonly afterUs?: number;
}

const NO_STREAMS = `${DOES_NOT_SIMULATE} API watches from inside containers`;
const NO_ADDRESSES: readonly string[] = [];

function explain({ host }: Dial, actions: readonly Step[], ctx: Context): void {
  const explanation: RouteExplanation = { about: 'route', host, actions };
  ctx.explain(explanation);
}

const originOf = ({ client, pod, namespace, outside, isFromNode }: NetDial): Origin => ({
  address: client,
  pod,
  namespace,
  isOutside: outside !== undefined && !isFromNode,
});

function waypointOf(route: Route | undefined, outcome: DialResult['outcome']): Waypoint {
  const { match, server } = route?.facts ?? {};
  return {
    type: 'connection',
    node: route?.way.to === 'process' ? route.way.node : '',
    service: match && `${match.service.metadata.namespace}/${match.service.metadata.name}`,
    endpoints: match?.targets.length,
    pod: server?.end.name ? `${server.end.namespace}/${server.end.name}` : undefined,
    port: server?.port,
    isAnswered: outcome === 'answered',
    ...(outcome !== 'answered' && route?.steps.at(-1)?.code === 'routeDenied' && { isDenied: true }),
  };
}

/** Returns the outcome that a process sees when no DNS server responds. */
const dnsTimeoutOutcome = ({ protocol }: Dial): DialResult['outcome'] => (protocol === 'DNS' ? 'timeout' : 'unresolved');

export class NetworkAgent {
  private readonly node: string;
  private readonly args: NodeArgs;
  private readonly dns: string;
  /** The rules that kube-proxy has written. Undefined in a cluster without kube-proxy. */
  table: ServiceTable | undefined;
  readonly client: ApiClient<number>;
  /** The most recent connections, recorded only for the UI. */
  log: readonly LoggedConnection<Route>[] = [];
  latestCalls: readonly LatestCall[] = [];
  private recentNames: readonly RecentName[] = [];
  private readonly open: LazyMap<number, OpenConnection>;
  /** Pending load balancer health checks, which ask which nodes have endpoints. */
  private checks: (HealthCheck & { readonly from: ActorId })[] = [];
  private nextId = 1;

  constructor(node: string, args: NodeArgs, client = new ApiClient<number>(IDENTITY), open = new LazyMap<number, OpenConnection>()) {
    this.node = node;
    this.args = args;
    this.dns = clusterDnsOf(args.options);
    this.table = args.options[KUBE_PROXY_OPTION] === 'true' ? new ServiceTable(NO_RULES) : undefined;
    this.client = client;
    this.open = open;
  }

  clone(): NetworkAgent {
    const copy = new NetworkAgent(this.node, this.args, this.client.clone(), this.open.clone());
    copy.nextId = this.nextId;
    copy.table = this.table?.clone();
    copy.log = this.log;
    copy.latestCalls = this.latestCalls;
    copy.recentNames = this.recentNames;
    copy.checks = [...this.checks];
    return copy;
  }

  receive(message: NetworkMessage, ctx: Context): void {
    switch (message.type) {
      case 'net-dial':
        if (message.dial.order?.to === 'netfilter') this.listRules(message.requestId, message.dial.order.listing, ctx);
        else this.dial(message, ctx);
        return;
      case 'proxy-sync':
        (this.table ??= new ServiceTable(NO_RULES)).write(message.rules, ctx.nowUs);
        return;
      case 'proxy-suspend':
        if (this.table) this.table.isProxySuspended = message.isSuspended;
        return;
      case 'net-timeout':
        this.onTimeout(message.id, ctx);
        return;
      case 'net-connect-response':
        this.onConnected(message, ctx);
        return;
      case 'health-check':
        this.checks.push({ ...message, from: ctx.from });
        this.startInformers(ctx);
        return;
      default:
        for (const event of this.client.receive(ctx, message)) if (event.kind === 'response') this.onApi(event.tag, event.response, ctx);
        this.resumePending(ctx);
    }
  }

  private listRules(requestId: number, listing: RulesListing, ctx: Context): void {
    const text = this.table ? listRules(listing, this.table, proxyNodeOf(this.args), ctx.nowUs) : '';
    ctx.send(ctx.from, dialResponse(requestId, this.table ? 'answered' : 'refused', text));
  }

  /** Resumes the connections and health checks that were waiting for the informers to sync. */
  private resumePending(ctx: Context): void {
    if (!this.client.allSynced) return;
    for (const [id, { route, lookup }] of this.open) if (!route && !lookup) this.route(id, ctx);
    for (const { from, requestId, service } of this.checks.splice(0)) {
      const slices = this.client.informer('endpointslices').byIndex('service', service) as EndpointSlice[];
      const response: HealthCheckResponse = { type: 'health-check-response', requestId, healthy: readyNodes(slices) };
      ctx.send(from, response);
    }
  }

  /** Returns the cluster's nodes, or starts to fetch them and returns undefined. */
  nodes(ctx: Context): readonly Node[] | undefined {
    if (this.client.informers.size === 0) this.startInformers(ctx);
    return this.client.allSynced ? this.source(ctx).nodes() : undefined;
  }

  private startInformers(ctx: Context): void {
    if (this.client.informers.size === 0) this.client.watchWarm(ctx, INFORMERS);
    this.resumePending(ctx);
  }

  private dial(request: NetDial, ctx: Context): void {
    const id = this.nextId++;
    const timer = ctx.after(request.dial.timeoutUs, timeoutOf(id));
    const known = recentResult(this.recentNames, request, ctx.nowUs);
    this.open.set(id, { request, cause: ctx.messageId, atUs: ctx.nowUs, sender: ctx.from, timer, route: undefined, known });
    this.startInformers(ctx);
    if (request.isUnrouted && !this.client.allSynced) this.route(id, ctx);
  }

  private route(id: number, ctx: Context): void {
    const open = this.open.get(id);
    if (!open) return;
    ctx.cause = open.cause;
    const { dial } = open.request;
    const source = this.source(ctx);
    const lookup = open.known ? undefined : beginLookup(open.request, source);
    if (lookup) return this.queryDns(id, lookup, ctx);
    const route = open.request.isUnrouted
      ? loopbackRoute(this.node, dial)
      : routeOf(dial, originOf(open.request), source, (count) => ctx.random.below(count), open.known);
    const { way, steps } = route;
    this.open.set(id, { ...open, route });
    switch (way.to) {
      case 'process': {
        const health = way.node === this.node ? healthText(dial.port, dial.asked, source, ctx.unixUs) : undefined;
        if (health !== undefined) return this.end(id, 'answered', health, ctx);
        explain(dial, steps, ctx);
        const asked = withEndpointCount(dial.asked, steps);
        const protocol = dial.protocol === 'ICMP' ? 'ICMP' : 'TCP';
        const connectId = this.connect(id, way, { protocol, asked, secure: dial.secure, ...(dial.login && { login: dial.login }) }, ctx);
        this.open.set(id, { ...open, route, connectId });
        this.record({ ...open, route, connectId });
        return;
      }
      case 'named':
        this.end(id, 'answered', open.known?.server ?? source.dns, ctx);
        return;
      case 'unresolved': {
        const isDenied = steps.some(({ code }) => code === 'nameDenied');
        if (isDenied) this.end(id, dnsTimeoutOutcome(dial), '', ctx, { afterUs: RESOLV_TIMEOUT_US });
        else this.end(id, 'unresolved', source.dns, ctx, { afterUs: RESOLVE_US, rcode: 'NXDOMAIN' });
        return;
      }
      case 'refused':
        this.end(id, 'refused', '', ctx);
        return;
      case 'apiserver':
        this.callApiServer(id, dial, ctx);
        return;
      case 'site': {
        const site = siteAt(route.facts?.server?.end.address ?? '');
        this.end(id, 'answered', site ? pageOf(site, dial.asked, ctx.unixUs) : '', ctx, { afterUs: INTERNET_RTT_US });
        return;
      }
      case 'lost':
        this.record({ ...open, route });
    }
  }

  private record(
    { cause: id, atUs, sender, request, route, connectId }: OpenConnection,
    { outcome, text = '', database }: Partial<Pick<DialResult, 'outcome' | 'text' | 'database'>> = {},
  ): void {
    if (!route) return;
    const result = outcome && { outcome, statusLine: /^HTTP\/\S+ (.*)/.exec(text)?.[1] ?? '', isLoginDenied: database?.type === 'denied' };
    this.log = withConnection(this.log, { id, atUs, sender, request, route, connectId, ...result });

    const isSettled = outcome !== undefined || route.way.to === 'lost';
    if (isSettled && (!request.isTyped || request.dial.stated) && request.pod !== '')
      this.latestCalls = withLatestCall(this.latestCalls, request, { id, atUs, outcome, isNotSimulated: route.missing !== '' });
  }

  private connect(
    id: number,
    { node, address, port, client }: Extract<RouteOutcome, { readonly to: 'process' }>,
    what: Pick<NetConnect, 'protocol' | 'asked' | 'secure' | 'question' | 'login'>,
    ctx: Context,
  ): MessageId | undefined {
    const { isTyped = false, isToLocalhost } = this.open.get(id)?.request ?? {};
    const pod = this.source(ctx).end(address).name;
    const [target] = this.client.informer('pods').byIndex('address', address) as readonly Pod[];
    const isServicePort = isStandInServicePort(target, port, () => this.client.informer('services').objects.values() as Iterable<Service>);
    const message: NetConnect = {
      type: 'net-connect',
      requestId: id,
      address,
      port,
      pod,
      client,
      isTyped,
      ...what,
      ...(isServicePort && { isServicePort }),
      ...(isToLocalhost && { isToLocalhost }),
    };
    const process = this.isKubelet(node, address, port) && ctx.exists(kubeletId(node)) ? kubeletId(node) : runtimeId(node);
    return ctx.exists(process) ? ctx.send(process, message, RESOLVE_US) : undefined;
  }

  private isKubelet(node: string, address: string, port: number): boolean {
    if (LOOPBACK.test(address)) return port === KUBELET_PORT || port === HEALTH_PORT;
    if (port !== KUBELET_PORT) return false;
    const { status } = (this.client.informer('nodes').get(node) ?? {}) as Partial<Node>;
    return status?.addresses?.some((each) => each.address === address) ?? false;
  }

  private onConnected(response: NetConnectResponse, ctx: Context): void {
    const { requestId: id, outcome, text, secure, answer, waypoints, database, missing } = response;
    const open = this.open.get(id);
    const lookup = open?.lookup;
    const refusals = open?.refusals ?? 0;
    const isProxied = open?.route?.steps.some(({ params }) => params['mode'] === 'userspace') === true;
    if (open && isProxied && outcome === 'refused' && refusals < USERSPACE_RETRIES) {
      this.open.set(id, { ...open, refusals: refusals + 1 });
      this.route(id, ctx);
    } else if (!lookup && !answer) this.end(id, outcome, text, ctx, { secure, waypoints, database, missing });
    // A refused DNS query still waits for its timeout, because another server may come up behind the address.
    else if (answer && lookup?.names[0] === answer.question) this.onDnsResponse(id, lookup, answer, ctx);
  }

  private onTimeout(id: number, ctx: Context): void {
    const { lookup, cause = 0 } = this.open.get(id) ?? {};
    if (!lookup) return this.end(id, 'timeout', '', ctx);
    ctx.cause = cause;
    this.queryDns(id, afterTimeout(lookup), ctx);
  }

  // ---- DNS lookups ----

  /** Queries the next candidate name. The query is routed like any other connection. */
  private queryDns(id: number, lookup: Lookup, ctx: Context): void {
    const open = this.open.get(id);
    if (!open) return;
    const { request, timer } = open;
    const [server] = lookup.servers;
    const [name] = lookup.names;
    if (server === undefined || name === undefined) {
      this.open.set(id, { ...open, lookup: undefined, route: unresolvedRoute(request.dial.host, lookup) });
      if (server === undefined) return this.end(id, dnsTimeoutOutcome(request.dial), '', ctx);
      return this.end(id, 'unresolved', server, ctx, { rcode: lookup.rcode });
    }
    const aim: Destination = { host: server, port: DNS_PORT, protocol: 'UDP' };
    const route = routeOf(aim, originOf(request), this.source(ctx), (count) => ctx.random.below(count));
    const asking: Lookup = { ...lookup, way: [{ code: 'nameAsked', params: { server, name } }, ...route.steps] };
    ctx.cancel(timer);
    this.open.set(id, { ...open, lookup: asking, timer: ctx.after(ATTEMPT_US, timeoutOf(id)) });
    const outside = externalDnsAnswer(server, name, route);
    if (outside) return this.onDnsResponse(id, asking, outside, ctx);
    explain(request.dial, [...asking.steps, ...asking.way], ctx);
    if (route.way.to === 'process') this.connect(id, route.way, { protocol: 'UDP', asked: undefined, question: name }, ctx);
  }

  private onDnsResponse(id: number, lookup: Lookup, answer: NameAnswer, ctx: Context): void {
    const open = this.open.get(id);
    if (!open) return;
    ctx.cause = open.cause;
    const isHidden = !hasRule(this.args.options, 'externalNames') && isExternalAlias(answer);
    const next = afterAnswer(lookup, isHidden ? { ...answer, rcode: 'NXDOMAIN' } : answer);
    if ('names' in next) return this.queryDns(id, next, ctx);
    ctx.cancel(open.timer);
    this.recentNames = withRecentName(this.recentNames, open.request, next, ctx.nowUs);
    this.open.set(id, { ...open, lookup: undefined, known: next, timer: ctx.after(open.request.dial.timeoutUs, timeoutOf(id)) });
    this.route(id, ctx);
  }

  private callApiServer(id: number, { asked, secure }: Dial, ctx: Context): void {
    const open = this.open.get(id);
    if (!open || !asked || !secure) return this.end(id, 'answered', asked ? plainHttpError(asked, ctx.unixUs) : '', ctx);
    const api = translateRequest(asked);
    if (!api.ok) return this.end(id, 'answered', formatApiError(api, asked, ctx.unixUs), ctx);
    if (api.request.verb === 'watch' || api.request.options.streams) {
      this.open.set(id, { ...open, route: open.route && { ...open.route, missing: NO_STREAMS } });
      return this.end(id, 'refused', '', ctx);
    }
    this.open.set(id, { ...open, presentation: api.presentation });
    this.client.request(ctx, specOf(api), id, identityOf(asked));
  }

  private onApi(id: number, response: ApiResponse, ctx: Context): void {
    const { request, presentation } = this.open.get(id) ?? {};
    if (request?.dial.asked && presentation)
      this.end(id, 'answered', formatApiResponse(response, presentation, request.dial.asked, ctx.unixUs), ctx);
  }

  private end(
    id: number,
    outcome: DialResult['outcome'],
    text: string,
    ctx: Context,
    { afterUs = 0, secure = false, rcode, waypoints = [], database, missing: ignoredSetting }: ConnectionDetails = {},
  ): void {
    const open = this.open.get(id);
    if (!open) return;
    this.open.delete(id);
    ctx.cancel(open.timer);
    const {
      request: { requestId, dial, outside },
      route,
    } = open;
    if (outcome === 'timeout') ctx.cause = open.cause;
    if (route) explain(dial, route.steps, ctx);
    this.record(open, { outcome, text, database });
    const { name = dial.host, addresses = NO_ADDRESSES, missing = '', way, aliases } = route ?? {};
    const hasWaypoints = dial.stated !== undefined || isTraced(open.request.isTyped, dial.asked);
    const response: NetDialResponse = {
      type: 'net-dial-response',
      requestId,
      outcome,
      text,
      name,
      addresses,
      missing: ignoredSetting ?? missing,
      secure: secure || way?.to === 'apiserver',
      ...(rcode && { rcode }),
      ...(aliases && { aliases }),
      ...(database && { database }),
      ...(hasWaypoints && { waypoints: [waypointOf(route, outcome), ...waypoints] }),
    };
    ctx.sendApart(outside ?? runtimeId(this.node), response, afterUs);
  }

  private nodeProxy(table: ServiceTable, ctx: Context): NodeProxy {
    const isOpenTo = (endpoint: string, { route }: OpenConnection): boolean =>
      route?.way.to === 'process' && joinHostPort(route.way) === endpoint;
    return {
      table,
      isRunning: !table.isProxySuspended && ctx.exists(kubeProxyId(this.node)),
      nowUs: ctx.nowUs,
      activeConnections: (endpoint) => [...this.open.values()].filter((open) => isOpenTo(endpoint, open)).length,
    };
  }

  private source(ctx: Context): NetworkSource {
    const { client, args } = this;
    const all = <T extends ApiObject>(informer: string): readonly T[] => [...client.informer(informer).objects.values()] as T[];
    return {
      node: this.node,
      dns: this.dns,
      podNetwork: podNetworkOf(this.args.options),
      hasOnlyNodePortsOnNodes: !hasRule(args.options, 'nodeExternalIps'),
      blocksOwnAddress: !hasRule(args.options, 'ownAddress'),
      resolve(host, namespace) {
        const found = lookUp(host, namespace, this);
        return found && isExternalAlias(found) && !hasRule(args.options, 'externalNames') ? undefined : found;
      },
      proxy: this.table && this.nodeProxy(this.table, ctx),
      service: (namespace, name) => client.informer('services').get(`${namespace}/${name}`) as Service | undefined,
      slices: slicesFrom(client),
      nodes: () => all<Node>('nodes'),
      servicesAt: (address) => client.informer('services').byIndex('address', address) as Service[],
      nodePorts: () => all<Service>('services').filter(hasNodePort),
      policies: () => all<NetworkPolicy>('networkpolicies'),
      end: (address, key = '') => {
        const named = client.informer('pods').get(key) as Pod | undefined;
        const [pod] = named && named.spec?.hostNetwork !== true ? [named] : (client.informer('pods').byIndex('address', address) as Pod[]);
        return connectionEndOf(address, pod, client.informer('namespaces').get(pod?.metadata.namespace ?? '') as Namespace | undefined);
      },
    };
  }
}
