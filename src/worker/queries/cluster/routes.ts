// Turns a logged connection, and those that its servers opened for it, into the stops that the Cluster picture draws.
import { groupBy } from '#lib/base/group-by.ts';
import type { RequestFailure, RequestStop } from '#protocol/cluster.ts';
import type { Service } from '#sim/api/generated/types.ts';
import { headerOf } from '#sim/net/http-text.ts';
import { LOAD_BALANCER } from '#sim/wire/actors.ts';
import type { Dial } from '#sim/wire/network.ts';
import type { Connection } from '../../connections/network-state.ts';
import { decisiveConnection, failedHopOf, proxyExplanationOf } from '../../connections/request.ts';
import { rewriteOf } from '../../connections/rewrites.ts';
import { podAt } from '../../connections/service-hops.ts';
import { withArrivals } from './arrivals.ts';
import { type Places, serviceKeyOf } from './places.ts';

/** The stops after a client, and the failure at the last of them. Without stops, the client itself has failed. */
export interface Leg {
  readonly stops: readonly RequestStop[];
  readonly failure: RequestFailure | undefined;
}

/** A chain of proxies may be a loop. */
const TIERS_MAX = 8;

/** The failures that keep a packet from leaving its client. */
const AT_CLIENT: ReadonlySet<RequestFailure['code']> = new Set([
  'dnsUnknown',
  'dnsAliasUnknown',
  'dnsBlocked',
  'dnsSilent',
  'egressDenied',
]);
const PROXY_FAILURES: Readonly<Record<number, RequestFailure['code']>> = { 404: 'proxyNoRule', 503: 'proxyNoEndpoints' };

/** Returns the host that a request names, without its port. */
export const hostOf = ({ asked, host }: Pick<Dial, 'asked' | 'host'>): string =>
  ((asked && headerOf(asked, 'host')) || host).replace(/:\d+$/, '');

/** `status` is a status line, such as `404 Not Found`. */
export const statusFailure = (status: string): RequestFailure | undefined =>
  /^[45]/.test(status) ? { code: 'status', params: { status } } : undefined;

/** A stand-in does not know the path that the program would ask for, so only a server error fails its call. */
function answerFailure({ request, statusLine = '', isLoginDenied }: Connection): RequestFailure | undefined {
  if (isLoginDenied) return { code: 'loginDenied', params: {} };
  return request.dial.stated && statusLine.startsWith('4') ? undefined : statusFailure(statusLine);
}

export class RouteReader {
  readonly places: Places;
  private readonly onward: ReadonlyMap<number, readonly Connection[]>;
  /** Finding a failed hop is slow, and visitors' connections fail in few ways. */
  private readonly failures = new Map<string, RequestFailure | undefined>();

  constructor(places: Places) {
    this.places = places;
    this.onward = groupBy(places.sources.network.connections, ({ request }) => request.proxiedFor);
  }

  /** Follows a connection to the server that answered it, or to the place where it or a needed call was stopped. */
  follow(connection: Connection, tier = 0): Leg {
    const own = this.ownLeg(connection);
    const { connectId } = connection;
    // A server that has not answered in time may be waiting for a call of its own.
    const hasArrived = connectId !== undefined && (!own.failure || own.failure.code === 'noAnswer');
    if (!hasArrived || tier >= TIERS_MAX) return { ...own, failure: own.failure ?? answerFailure(connection) };

    const proxied = this.proxyLeg(connection, connectId, own.stops);
    if (proxied?.failure) return proxied;

    const failure = own.failure ?? answerFailure(connection);
    return this.withCalls(
      { stops: proxied?.stops ?? own.stops, failure },
      connection.outcome !== undefined,
      this.onward.get(connectId),
      tier,
    );
  }

  /** Extends a leg by the call that its server made. A call that did not decide the server's answer is left out. */
  withCalls(leg: Leg, hasEnded: boolean, calls: readonly Connection[] = [], tier = 0): Leg {
    const call = decisiveConnection(calls);
    if (!call) return leg;

    const next = this.follow(call, tier + 1);
    const isDecisive = !hasEnded || Boolean(next.failure) === Boolean(leg.failure);
    return isDecisive ? { stops: [...leg.stops, ...next.stops], failure: next.failure } : leg;
  }

  /** Whether a proxy has passed a connection on, but its node no longer has that in its log. */
  isIncomplete({ connectId }: Connection): boolean {
    if (connectId === undefined || this.onward.has(connectId)) return false;

    const explanation = proxyExplanationOf(this.places.sources.kernel, connectId);
    return explanation !== undefined && 'addresses' in explanation.decision;
  }

  private ownLeg(connection: Connection): Leg {
    const failure = this.failureOf(connection);
    if (failure && AT_CLIENT.has(failure.code)) return { stops: [], failure };

    const { match } = connection.route.facts ?? {};
    const isStoppedByRules = failure !== undefined && !connection.route.facts?.server;
    const service = match?.service ?? (isStoppedByRules ? this.places.serviceAt(connection.route.addresses[0] ?? '') : undefined);
    const router = service && this.places.routerFor(service, hostOf(connection.request.dial));

    const stops = [...this.entrance(connection, service, router)];
    if (service && !router) stops.push({ type: 'service', key: serviceKeyOf(service) });
    if (router && isStoppedByRules) stops.push({ type: 'router', key: router });
    return { stops: withArrivals([...stops, ...this.server(connection)], connection, this.places.sources.network), failure };
  }

  /** Returns the load balancer and the port of a machine through which a connection came, if any. */
  private entrance({ node, sender, request, route }: Connection, service: Service | undefined, router: string | undefined): RequestStop[] {
    if (sender === LOAD_BALANCER && service) {
      const balancer: RequestStop = { type: 'balancer', of: router ?? serviceKeyOf(service) };
      // A router stands for its proxy's Service, and for that Service's node ports.
      const port = router ? undefined : route.facts?.match?.port.nodePort;
      return port === undefined ? [balancer] : [balancer, { type: 'nodePort', node, port }];
    }

    const machine = this.places.machineAt(route.addresses[0] ?? '', node);
    if (machine === undefined) return [];
    return [
      request.dial.protocol === 'ICMP' ? { type: 'machine', node: machine } : { type: 'nodePort', node: machine, port: request.dial.port },
    ];
  }

  private server({ node, request, route }: Connection): RequestStop[] {
    const { match, server } = route.facts ?? {};
    const address = server?.end.address ?? (route.way.to === 'process' ? route.way.address : undefined);
    if (address === undefined) return [];
    if (route.way.to === 'apiserver' && match) return [];
    if (server?.end.name) return [{ type: 'pod', key: `${server.end.namespace}/${server.end.name}` }];

    // An endpoint names its pod, even if that is gone or uses the network of its node.
    const endpoint = podAt(match?.slices ?? [], address);
    if (endpoint.key !== address) return [{ type: 'pod', key: endpoint.key }];

    const machine = this.places.machineAt(address, node);
    if (machine !== undefined) {
      const listener = this.places.serverAt(machine, server?.port ?? request.dial.port);
      return listener ? [listener] : [];
    }
    if (server?.node) return [{ type: 'machine', node: server.node }];
    return [{ type: 'external', host: match ? address : route.name.replace(/\.$/, '') }];
  }

  /** Adds the router whose rule a proxy applied, and the Service to which that leads. Undefined if the server is no such proxy. */
  private proxyLeg({ request, statusLine = '' }: Connection, connectId: number, stops: readonly RequestStop[]): Leg | undefined {
    const last = stops.at(-1);
    const { decision } = proxyExplanationOf(this.places.sources.kernel, connectId) ?? {};
    if (!decision || last?.type !== 'pod') return undefined;

    const { router, gateway, match = '', service } = this.places.ruleBehind(last.key, decision, hostOf(request.dial));
    const passed = stops.map((stop) =>
      stop.type === 'balancer' && router && !stop.of.startsWith('services/') ? { ...stop, of: router } : stop,
    );
    const asked = hostOf(request.dial) + (request.dial.asked?.path ?? '');
    const routers = [gateway, router].filter((key) => key !== undefined);
    passed.push(...routers.map((key, index): RequestStop => ({ type: 'router', key, arrival: index === 0 ? { asked } : {} })));
    if (!('status' in decision)) {
      const { share = 1 } = decision.rule ?? {};
      const rewrite = rewriteOf(this.places.sources.kernel, connectId, request.dial.asked?.path ?? '');
      if (service) passed.push({ type: 'service', key: service, arrival: { rule: { match, share }, ...(rewrite && { rewrite }) } });
      return { stops: passed, failure: undefined };
    }

    const code = PROXY_FAILURES[decision.status];
    const params = { status: statusLine, request: asked, service: service?.split('/')[2] ?? '' };
    return { stops: passed, failure: code ? { code, params } : statusFailure(statusLine) };
  }

  private failureOf(connection: Connection): RequestFailure | undefined {
    const { node, request, route, outcome, connectId } = connection;
    if (outcome === 'answered') return undefined;

    const { server } = route.facts ?? {};
    const key = [node, request.pod, request.dial.host, request.dial.port, server?.end.address, route.way.to, outcome, !connectId].join();
    if (!this.failures.has(key)) this.failures.set(key, this.findFailure(connection));
    return this.failures.get(key);
  }

  private findFailure(connection: Connection): RequestFailure | undefined {
    const { node, request, route, outcome } = connection;
    const { port } = request.dial;
    const isSilent = outcome === undefined || outcome === 'timeout';
    if (route.way.to === 'process' && isSilent && this.places.isOff(route.way.node))
      return { code: 'nodeDown', params: { from: node, node: route.way.node } };

    const machine = route.way.to === 'process' ? this.places.machineAt(route.way.address, node) : undefined;
    if (machine !== undefined && outcome === 'refused' && !route.facts?.match)
      return { code: 'portClosed', params: { pod: machine, port } };

    const hop = failedHopOf(connection, this.places.sources.network);
    if (hop) return { code: hop.code, params: hop.params };
    if (outcome === undefined || outcome === 'answered') return undefined;
    return { code: outcome === 'unresolved' ? 'dnsUnknown' : outcome, params: { host: request.dial.host, port } };
  }
}
