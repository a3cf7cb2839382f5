// Chooses the visit that each trip of the Cluster picture shows, and what the visitor's window has when it has landed.
//
// A trip shows a visit of the snapshot that is drawn when it reaches the end of its way. So a request that sets out before a pod dies and
// arrives after it drops, and no answer comes from a pod that is drawn as dead.
import type { ClusterTraffic, ClusterVisit } from '#protocol/cluster.ts';
import { senderId } from '../cluster/entrances.ts';
import { type Motion, type Snapshot, frameAt } from '../motion/motion.ts';
import { lastLandedSlot, repeatedIn, slotsBetween, startedSlotAt, strideOf, turnOf } from './trips.ts';

export interface Trip {
  readonly slot: number;
  readonly visit: ClusterVisit;
  /** The requests of its sender at the moment at which it turns. */
  readonly traffic: ClusterTraffic;
}

interface PlannedTrip extends Trip {
  /** The one that is drawn when it turns. */
  readonly snapshot: Snapshot;
}

/** The trips of each sender, by its id, in the order of their slots. */
type VisitPlan = ReadonlyMap<string, readonly PlannedTrip[]>;

/** Trips are under way when a motion begins, and one has landed already. */
const FIRST_SLOT = 2 * lastLandedSlot(0);

const trafficIn = ({ cluster }: Snapshot): readonly ClusterTraffic[] => cluster?.traffic ?? [];
const isNotable = ({ failure, isLate }: ClusterVisit): boolean => failure !== undefined || isLate;

/** Returns the trip of a slot in which the last second repeats. */
export function repeatedTrip(slot: number, traffic: ClusterTraffic, sources: number): Trip | undefined {
  const current = traffic.visits.filter(({ isCurrent }) => isCurrent);
  const visit = repeatedIn(slot, current, strideOf(traffic.rate, sources));
  return visit && { slot, visit, traffic };
}

/**
 * Plans one sender's trips. A visit that has failed or come late is played once even if it is over, unless the trip before was one too.
 *
 * Example: one of thirty visits between two snapshots has failed. The first trip that turns in the second snapshot drops.
 */
function planTrips(motion: Motion, id: string): readonly PlannedTrip[] {
  const ownIn = (snapshot: Snapshot): ClusterTraffic | undefined => trafficIn(snapshot).find((each) => senderId(each) === id);
  const trips: PlannedTrip[] = [];
  const atStart = Math.max(0, ...(ownIn(motion.start)?.visits ?? []).map(({ number }) => number));
  const played = { failed: atStart, late: atStart };

  for (const slot of slotsBetween(FIRST_SLOT, startedSlotAt(motion.durationMs))) {
    const { snapshot } = frameAt(motion, turnOf(slot));
    const traffic = ownIn(snapshot);
    const sources = trafficIn(snapshot).length;
    if (!traffic || slot % strideOf(traffic.rate, sources) !== 0) continue;

    const last = trips.at(-1)?.visit;
    const unplayed =
      traffic.visits.findLast(({ failure, number }) => failure && number > played.failed) ??
      traffic.visits.findLast(({ isLate, number }) => isLate && number > played.late);
    const repeated = repeatedTrip(slot, traffic, sources)?.visit;
    const isDue = !last || !isNotable(last) || (unplayed?.failure !== undefined && !last.failure);
    const visit = isDue ? (unplayed ?? repeated) : (repeated ?? unplayed);
    if (!visit) continue;

    if (visit.failure) played.failed = Math.max(played.failed, ...traffic.visits.map(({ number }) => number));
    if (visit.isLate) played.late = Math.max(played.late, visit.number);
    trips.push({ slot, visit, traffic, snapshot });
  }
  return trips;
}

const plans = new WeakMap<Motion, VisitPlan>();

export function visitPlanOf(motion: Motion): VisitPlan {
  const known = plans.get(motion);
  if (known) return known;

  const all = [motion.start, ...motion.cues.map(({ after }) => after)].flatMap(trafficIn);
  const ids = new Set(all.filter(({ visits }) => visits.length > 0).map(senderId));
  const plan = new Map([...ids].map((id) => [id, planTrips(motion, id)]));
  plans.set(motion, plan);
  return plan;
}
