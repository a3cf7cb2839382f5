// Applies the rules that kube-proxy has written on a node: finds the Service at an address, and balances connections as the mode does.
import type { EndpointSlice, Service } from '../../api/generated/types.ts';
import { SERVICE_NAME } from '../../client/service-slices.ts';
import { joinHostPort } from '../../net/endpoints.ts';
import type { Target } from '../../net/endpoints.ts';
import type { NodeRules } from '../../wire/proxy.ts';

/** IPVS counts a closed connection as inactive for this long, and weighs an active one like 256 inactive ones. */
const TIME_WAIT_US = 120_000_000;
const ACTIVE_WEIGHT = 256;

export const NO_RULES: NodeRules = { mode: 'iptables', scheduler: 'rr', services: [], slices: [] };

/** Returns a Service's addresses. A load balancer IP counts only if packets still carry it when they reach a node. */
export function servedAddresses({ spec, status }: Service): readonly string[] {
  const balanced = (status?.loadBalancer?.ingress ?? []).flatMap(({ ip, ipMode }) => (ip === undefined || ipMode === 'Proxy' ? [] : [ip]));
  return [...(spec?.clusterIPs ?? []), ...(spec?.externalIPs ?? []), ...balanced];
}

export const hasNodePort = ({ spec }: Service): boolean => spec?.ports?.some(({ nodePort }) => nodePort !== undefined) === true;

/** A new connection to a Service port. */
export interface BalanceRequest {
  /** Formatted as `namespace/name:port`. */
  readonly servicePort: string;
  readonly targets: readonly Target[];
  readonly client: string;
  /** 0 without session affinity. */
  readonly affinityUs: number;
}

/** The node at the moment of a connection. */
export interface BalanceContext {
  readonly nowUs: number;
  /** Chooses an index below `count`. */
  random(count: number): number;
  /** The number of open connections to an endpoint, given as `address:port`. */
  activeConnections(endpoint: string): number;
}

/** A value that expires at `untilUs`. */
interface Expiring<T> {
  readonly value: T;
  readonly untilUs: number;
}

export class ServiceTable {
  rules: NodeRules;
  /** Whether the kube-proxy process is suspended. It matters only in userspace mode, where that process carries the traffic. */
  isProxySuspended = false;
  /** The round-robin position of each Service port. */
  private turns = new Map<string, number>();
  /** The endpoint of each client that has session affinity. */
  private affinities = new Map<string, Expiring<string>>();
  /** The number of recent connections to each endpoint. */
  private recent = new Map<string, Expiring<number>>();

  constructor(rules: NodeRules) {
    this.rules = rules;
  }

  clone(): ServiceTable {
    const copy = new ServiceTable(this.rules);
    copy.isProxySuspended = this.isProxySuspended;
    copy.turns = new Map(this.turns);
    copy.affinities = new Map(this.affinities);
    copy.recent = new Map(this.recent);
    return copy;
  }

  /** Replaces the rules, and drops the state that has expired. */
  write(rules: NodeRules, nowUs: number): void {
    this.rules = rules;
    this.isProxySuspended = false;
    for (const entries of [this.affinities, this.recent])
      for (const [key, { untilUs }] of entries) if (untilUs <= nowUs) entries.delete(key);
  }

  servicesAt(address: string): readonly Service[] {
    return this.rules.services.filter((service) => servedAddresses(service).includes(address));
  }

  nodePorts(): readonly Service[] {
    return this.rules.services.filter(hasNodePort);
  }

  slices(namespace: string, service: string): readonly EndpointSlice[] {
    return this.rules.slices.filter(({ metadata }) => metadata.namespace === namespace && metadata.labels?.[SERVICE_NAME] === service);
  }

  /** Returns the number of connections that IPVS lists as inactive for an endpoint of a Service port. */
  recentConnections(servicePort: string, endpoint: string, nowUs: number): number {
    const entry = this.recent.get(`${servicePort} ${endpoint}`);
    return entry && entry.untilUs > nowUs ? entry.value : 0;
  }

  /** Chooses the endpoint for a new connection. `isSticky` is true if session affinity made the choice. */
  choose(request: BalanceRequest, node: BalanceContext): { readonly target: Target | undefined; readonly isSticky: boolean } {
    const { servicePort, targets, client, affinityUs } = request;
    const remembered = affinityUs > 0 ? this.affinities.get(`${servicePort} ${client}`) : undefined;
    const sticky =
      remembered && remembered.untilUs > node.nowUs ? targets.find((each) => joinHostPort(each) === remembered.value) : undefined;
    const target = sticky ?? (targets.length > 0 ? targets[this.nextIndex(request, node)] : undefined);
    if (!target) return { target, isSticky: false };
    const endpoint = joinHostPort(target);
    if (affinityUs > 0) this.affinities.set(`${servicePort} ${client}`, { value: endpoint, untilUs: node.nowUs + affinityUs });
    if (this.rules.mode === 'ipvs') {
      const value = this.recentConnections(servicePort, endpoint, node.nowUs) + 1;
      this.recent.set(`${servicePort} ${endpoint}`, { value, untilUs: node.nowUs + TIME_WAIT_US });
    }
    return { target, isSticky: sticky !== undefined };
  }

  private nextIndex({ servicePort, targets }: BalanceRequest, node: BalanceContext): number {
    const { mode, scheduler } = this.rules;
    if (mode === 'iptables' || mode === 'nftables') return targets.length > 1 ? node.random(targets.length) : 0;
    if (mode === 'ipvs' && scheduler === 'lc') {
      const loads = targets
        .map(joinHostPort)
        .map((endpoint) => node.activeConnections(endpoint) * ACTIVE_WEIGHT + this.recentConnections(servicePort, endpoint, node.nowUs));
      return loads.indexOf(Math.min(...loads));
    }
    const turn = (this.turns.get(servicePort) ?? 0) % targets.length;
    this.turns.set(servicePort, turn + 1);
    return turn;
  }
}
