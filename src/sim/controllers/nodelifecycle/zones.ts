// Tracks each zone's disruption state and rate-limits the NoExecute tainting of its nodes (models node_lifecycle_controller's zone states
// and scheduler.RateLimitedTimedQueue).
import type { Node } from '../../api/generated/types.ts';
import type { Scope } from '../controller.ts';

export type ZoneState = 'Initial' | 'Normal' | 'PartialDisruption' | 'FullDisruption';

/** A token bucket with a burst of one. With qps 0 it never grants a token. */
interface Limiter {
  qps: number;
  tokens: number;
  filledUs: number;
}

export interface Zone {
  state: ZoneState;
  readonly limiter: Limiter;
  /** Nodes waiting to be tainted, in order, each with its earliest processing time. */
  readonly queue: Map<string, number>;
  /** Nodes that are queued or were tainted, until they are reachable again. */
  readonly known: Set<string>;
}

export interface Counts {
  ready: number;
  notReady: number;
}

/** `region:\u0000:zone`; '' where neither label is set (component-helpers nodetopology.GetZoneKey). */
export function zoneKey({ metadata: { labels = {} } }: Node): string {
  const region = labels['topology.kubernetes.io/region'] ?? labels['failure-domain.beta.kubernetes.io/region'] ?? '';
  const zone = labels['topology.kubernetes.io/zone'] ?? labels['failure-domain.beta.kubernetes.io/zone'] ?? '';
  return region === '' && zone === '' ? '' : `${region}:\u0000:${zone}`;
}

export function newZone(qps: number, nowUs: number): Zone {
  return { state: 'Initial', limiter: { qps, tokens: 1, filledUs: nowUs }, queue: new Map(), known: new Set() };
}

export function cloneZone({ state, limiter, queue, known }: Zone): Zone {
  return { state, limiter: { ...limiter }, queue: new Map(queue), known: new Set(known) };
}

/** Queues a node for tainting. Returns false if it is already queued or tainted. */
export function queueNode(zone: Zone, name: string, nowUs: number): boolean {
  if (zone.known.has(name)) return false;
  zone.known.add(name);
  zone.queue.set(name, nowUs);
  return true;
}

export function forgetNode(zone: Zone, name: string): boolean {
  zone.queue.delete(name);
  return zone.known.delete(name);
}

function refill(limiter: Limiter, nowUs: number): void {
  limiter.tokens = Math.min(1, limiter.tokens + ((nowUs - limiter.filledUs) * limiter.qps) / 1_000_000);
  limiter.filledUs = nowUs;
}

function tryAccept(limiter: Limiter, nowUs: number): boolean {
  if (limiter.qps <= 0) return false;
  refill(limiter, nowUs);
  // Allow half a microsecond of slack, because the caller waits in whole microseconds.
  if (limiter.tokens < 1 - limiter.qps / 2_000_000) return false;
  limiter.tokens = Math.max(0, limiter.tokens - 1);
  return true;
}

/** Changes the rate. If the old limiter had no token, the new one starts empty. */
function setRate(zone: Zone, qps: number, nowUs: number): void {
  const { limiter } = zone;
  if (limiter.qps === qps) return;
  const empty = !tryAccept(limiter, nowUs);
  limiter.qps = qps;
  limiter.tokens = empty ? 0 : 1;
  limiter.filledUs = nowUs;
}

/** Dequeues the nodes that are due and within the rate limit (RateLimitedTimedQueue.Try). */
export function dueNodes(zone: Zone, nowUs: number): readonly string[] {
  const due: string[] = [];
  for (;;) {
    const head = [...zone.queue].reduce<readonly [string, number] | undefined>(
      (best, entry) => (best && best[1] <= entry[1] ? best : entry),
      undefined,
    );
    if (!head || !tryAccept(zone.limiter, nowUs) || head[1] > nowUs) return due;
    zone.queue.delete(head[0]);
    due.push(head[0]);
  }
}

/** Returns the µs until the next node may be processed, or undefined if the queue is empty or the rate is 0. */
export function waitUs({ queue, limiter }: Zone, nowUs: number): number | undefined {
  if (queue.size === 0 || limiter.qps <= 0) return undefined;
  refill(limiter, nowUs);
  return Math.max(0, Math.ceil(((1 - limiter.tokens) / limiter.qps) * 1_000_000));
}

/** FullDisruption if no node is ready. PartialDisruption if more than two, and at least --unhealthy-zone-threshold, are not ready. */
export function zoneState({ ready, notReady }: Counts, scope: Scope): ZoneState {
  if (ready === 0 && notReady > 0) return 'FullDisruption';
  if (notReady > 2 && notReady / (notReady + ready) >= scope.option('unhealthy-zone-threshold')) return 'PartialDisruption';
  return 'Normal';
}

function rateOf(state: ZoneState, size: number, scope: Scope): number {
  if (state !== 'PartialDisruption') return scope.option('node-eviction-rate');
  return size > scope.option('large-cluster-size-threshold') ? scope.option('secondary-node-eviction-rate') : 0;
}

/** Whether the cluster entered or left full disruption of all zones. */
export type Disruption = 'unchanged' | 'entered' | 'left';

/**
 * Updates the zones' states and eviction rates. If every zone is fully disrupted, the fault is probably in the control plane, so evictions
 * stop. On 'entered' the nodes' NoExecute taints are removed; on 'left' their grace periods restart.
 */
export function handleDisruption(zones: Map<string, Zone>, counts: ReadonlyMap<string, Counts>, scope: Scope): Disruption {
  const states = new Map([...counts].map(([key, count]) => [key, zoneState(count, scope)]));
  const allAre = [...states.values()].every((state) => state === 'FullDisruption');
  for (const key of zones.keys()) if (!states.has(key)) zones.delete(key);
  const allWere = [...zones.values()].every(({ state }) => state === 'FullDisruption');
  if (allAre && allWere) return 'unchanged';
  for (const [key, zone] of zones) {
    const { ready, notReady } = counts.get(key) ?? { ready: 0, notReady: 0 };
    const state = states.get(key) ?? 'Normal';
    if (allAre) setRate(zone, 0, scope.nowUs);
    else if (allWere || zone.state !== state) setRate(zone, rateOf(state, ready + notReady, scope), scope.nowUs);
    zone.state = allAre ? 'FullDisruption' : state;
  }
  return allAre ? 'entered' : allWere ? 'left' : 'unchanged';
}
