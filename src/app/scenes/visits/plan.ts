// Chooses the visit that each trip of the Cluster picture shows, and what the visitor's window has when it has landed.
//
// A trip shows a visit of the snapshot that is drawn when it reaches the end of its way. So a request that sets out before a pod dies and
// arrives after it drops, and no answer comes from a pod that is drawn as dead.
import type { ClusterTraffic, ClusterVisit } from '#protocol/cluster.ts';
import { senderId } from '../cluster/entrances.ts';
import { type Cue, type Motion, type Snapshot, frameAt } from '../motion/motion.ts';
import { lastLandedSlot, repeatedIn, slotsBetween, startOf, startedSlotAt, strideOf, turnOf } from './trips.ts';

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
const lastNumberOf = (traffic: ClusterTraffic | undefined): number => Math.max(0, ...(traffic?.visits ?? []).map(({ number }) => number));

/** The most visits that wait for a trip. */
const DUE_MAX = 3;

/** Lists the visits after a number that the last second would not show, or not soon. */
function notableSince(last: number, { visits }: ClusterTraffic): readonly ClusterVisit[] {
  const notable = visits.filter(({ number, failure, isLate }) => number > last && (failure !== undefined || isLate));
  const isOngoing = notable.some(({ isCurrent }) => isCurrent);
  return isOngoing ? notable.slice(-1) : notable;
}

/**
 * Orders visits so that their destinations take turns. Each keeps its share, which a few trips in the true order would misrepresent.
 *
 * Example: visits to the pods `a a a a b b` are played as `a b a a b a`.
 */
export function interleaved(visits: readonly ClusterVisit[]): readonly ClusterVisit[] {
  const destinations = visits.map(({ route }) => route.findLast((stop) => 'key' in stop)?.key);
  const placed = visits.map((visit, index) => {
    const alike = destinations.flatMap((destination, at) => (destination === destinations[index] ? at : []));
    return { visit, place: (alike.indexOf(index) + 0.5) / alike.length };
  });
  return placed.sort((a, b) => a.place - b.place).map(({ visit }) => visit);
}

/** Returns the trip of a slot in which the last second repeats. */
export function repeatedTrip(slot: number, traffic: ClusterTraffic, sources: number): Trip | undefined {
  const current = traffic.visits.filter(({ isCurrent }) => isCurrent);
  const visit = repeatedIn(slot, interleaved(current), strideOf(traffic.rate, sources));
  return visit && { slot, visit, traffic };
}

/**
 * Plans one sender's trips. The visits that have failed or come late, and are over by the next snapshot, are played once each.
 * A failure that goes on is played at once, and then takes its turns.
 *
 * Example: two of thirty visits between two snapshots have failed. The first two trips that turn in the second snapshot drop.
 */
function planTrips(motion: Motion, id: string): readonly PlannedTrip[] {
  const ownIn = (snapshot: Snapshot): ClusterTraffic | undefined => trafficIn(snapshot).find((each) => senderId(each) === id);
  const trips: PlannedTrip[] = [];
  let lastPlayed = lastNumberOf(ownIn(motion.start));
  let due: readonly Omit<PlannedTrip, 'slot'>[] = [];

  const cues = [...motion.cues];
  for (const slot of slotsBetween(FIRST_SLOT, startedSlotAt(motion.durationMs))) {
    // A snapshot may be drawn too briefly for any trip to turn in it.
    while (cues[0] && Math.max(cues[0].arrivalMs, cues[0].startMs + 1) <= turnOf(slot)) {
      const { after } = cues.shift() as Cue;
      const own = ownIn(after);
      due = [...due, ...(own ? notableSince(lastPlayed, own).map((visit) => ({ visit, traffic: own, snapshot: after })) : [])].slice(
        -DUE_MAX,
      );
      lastPlayed = Math.max(lastPlayed, lastNumberOf(own));
    }

    const { snapshot } = frameAt(motion, turnOf(slot));
    const traffic = ownIn(snapshot);
    const sources = trafficIn(snapshot).length;
    const hasSetOut = ownIn(frameAt(motion, startOf(slot)).snapshot) !== undefined;
    if (!traffic || !hasSetOut || slot % strideOf(traffic.rate, sources) !== 0) continue;

    // An answer that has waited for a trip may have lost its pod meanwhile.
    const isKnown = ({ number }: ClusterVisit): boolean => traffic.visits.some((each) => each.number === number);
    const [first, ...later] = due.filter(({ visit }) => visit.failure || isKnown(visit));
    const trip = first ?? repeatedTrip(slot, traffic, sources);
    if (trip) trips.push({ snapshot, ...trip, slot });
    due = later;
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
