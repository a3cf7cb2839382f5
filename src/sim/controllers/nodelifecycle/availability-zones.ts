// Chooses the eviction rate of each availability zone; see "Rate limits on eviction" in Kubernetes' documentation.
// When many nodes fall silent together, the fault may be in the network while their pods still run, so evicting in a hurry would do harm.
//
//   situation            eviction rate
//   a healthy zone       normal
//   an unhealthy zone    the secondary rate if the zone is large, otherwise stopped
//   a zone is down       normal, so that its workloads move to the other zones
//   every zone is down   stopped: in such an outage, it is probably the control plane that is cut off
import type { Node } from '../../api/generated/types.ts';
import type { Scope } from '../controller.ts';
import { cloneTaintQueue, createTaintQueue, setEvictionRate } from './taint-queue.ts';
import type { TaintQueue } from './taint-queue.ts';

/** Fewer failed nodes than this never make a zone unhealthy, however small it is. */
const MIN_UNHEALTHY_NODES = 3;
const STOPPED = 0;

type ZoneHealth = 'healthy' | 'unhealthy' | 'down';
type ClockAndOptions = Pick<Scope, 'nowUs' | 'option'>;

interface AvailabilityZone {
  readonly queue: TaintQueue;
  /** The health at the end of the last monitor pass. A new zone has none. */
  health?: ZoneHealth;
}

/** By zone id, in the order in which they were first seen. */
export type AvailabilityZones = Map<string, AvailabilityZone>;

export interface NodeTally {
  ready: number;
  notReady: number;
}

/** Identifies a node's zone within its region. Nodes without these labels share one zone. */
export function zoneIdOf({ metadata: { labels } }: Node): string {
  const region = labels?.['topology.kubernetes.io/region'] ?? labels?.['failure-domain.beta.kubernetes.io/region'] ?? '';
  const zone = labels?.['topology.kubernetes.io/zone'] ?? labels?.['failure-domain.beta.kubernetes.io/zone'] ?? '';
  return `${region}/${zone}`;
}

export function cloneZones(zones: AvailabilityZones): AvailabilityZones {
  const copy: AvailabilityZones = new Map();
  for (const [id, zone] of zones) copy.set(id, { ...zone, queue: cloneTaintQueue(zone.queue) });
  return copy;
}

export function trackZone(zones: AvailabilityZones, id: string, scope: ClockAndOptions): void {
  if (!zones.has(id)) zones.set(id, { queue: createTaintQueue(scope.option('node-eviction-rate'), scope.nowUs) });
}

export function taintQueueOf(zones: AvailabilityZones, node: Node): TaintQueue | undefined {
  return zones.get(zoneIdOf(node))?.queue;
}

/** Returns a zone's health, and the eviction rate that goes with it unless every zone is down. */
function assessZone({ ready, notReady }: NodeTally, scope: ClockAndOptions): { health: ZoneHealth; rate: number } {
  const normalRate = scope.option('node-eviction-rate');
  if (ready === 0) return { health: 'down', rate: normalRate };
  const total = ready + notReady;
  const isUnhealthy = notReady >= MIN_UNHEALTHY_NODES && notReady / total >= scope.option('unhealthy-zone-threshold');
  if (!isUnhealthy) return { health: 'healthy', rate: normalRate };
  const isLarge = total > scope.option('large-cluster-size-threshold');
  return { health: 'unhealthy', rate: isLarge ? scope.option('secondary-node-eviction-rate') : STOPPED };
}

/** Drops the zones without a tally and adjusts the rates of the others. Reports the beginning and the end of a cluster-wide outage. */
export function reviewZones(
  zones: AvailabilityZones,
  tallies: ReadonlyMap<string, NodeTally>,
  scope: ClockAndOptions,
): { outageBegan: boolean; outageEnded: boolean } {
  const wasOutage = [...zones].filter(([id]) => tallies.has(id)).every(([, zone]) => zone.health === 'down');
  const isOutage = [...tallies.values()].every(({ ready }) => ready === 0);
  for (const [id, zone] of zones) {
    const tally = tallies.get(id);
    if (!tally) {
      zones.delete(id);
      continue;
    }
    const { health, rate } = assessZone(tally, scope);
    const hasChanged = health !== zone.health || isOutage !== wasOutage;
    if (hasChanged) setEvictionRate(zone.queue, isOutage ? STOPPED : rate, scope.nowUs);
    zone.health = health;
  }
  return { outageBegan: isOutage && !wasOutage, outageEnded: wasOutage && !isOutage };
}
