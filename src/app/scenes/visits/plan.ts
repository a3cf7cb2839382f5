// Chooses the visit that each trip of the Cluster picture shows, and what the visitor's window has when it has landed.
//
// A trip shows a visit of the snapshot that is drawn when it reaches the end of its way. So a request that sets out before a pod dies and
// arrives after it drops, and no answer comes from a pod that is drawn as dead.
import type { ClusterTraffic, ClusterVisit } from '#protocol/cluster.ts';
import type { VisitLog } from '#protocol/visits.ts';
import { senderId } from '../cluster/entrances.ts';
import { type Motion, type Snapshot, frameAt } from '../motion/motion.ts';
import { landedSlotAt, repeatedIn, slotsBetween, startedSlotAt, strideOf, turnOf } from './trips.ts';

export interface Trip {
  readonly slot: number;
  readonly visit: ClusterVisit;
  /** The requests of its sender at the moment at which it turns. */
  readonly traffic: ClusterTraffic;
}

/** The trips of each sender, by its id, in the order of their slots. */
export type VisitPlan = ReadonlyMap<string, readonly Trip[]>;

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
function planTrips(motion: Motion, id: string): readonly Trip[] {
  const ownIn = (snapshot: Snapshot): ClusterTraffic | undefined => trafficIn(snapshot).find((each) => senderId(each) === id);
  const trips: Trip[] = [];
  const atStart = Math.max(0, ...(ownIn(motion.start)?.visits ?? []).map(({ number }) => number));
  const played = { failed: atStart, late: atStart };

  for (const slot of slotsBetween(landedSlotAt(0), startedSlotAt(motion.durationMs))) {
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
    trips.push({ slot, visit, traffic });
  }
  return trips;
}

const plans = new WeakMap<Motion, VisitPlan>();

export function visitPlanOf(motion: Motion): VisitPlan {
  const known = plans.get(motion);
  if (known) return known;

  const ids = new Set([motion.start, ...motion.cues.map(({ after }) => after)].flatMap(trafficIn).map(senderId));
  const plan = new Map([...ids].map((id) => [id, planTrips(motion, id)]));
  plans.set(motion, plan);
  return plan;
}

/** Returns a window's log once a trip has landed. */
export const logAfter = ({ visit, traffic: { log } }: Trip): VisitLog | undefined => log && { ...log, latest: visit.reply };

const WORD = /[\p{Script=Han}]|[\p{L}\p{N}]+(?:[.,]\d+)?|./gu;
const CARRIED_LETTERS_MAX = 8;

/**
 * Returns the words by which an answer differs from the other answers. It carries these on its way back.
 *
 * Example: among `today: 10` and `today: 20`, the first carries `10`. If all are alike, it carries nothing.
 */
export function differingWords(own: string, all: readonly string[]): string {
  const words = own.match(WORD) ?? [];
  const others = all.filter((text) => text !== own).map((text) => text.match(WORD) ?? []);

  const first = words.findIndex((word, index) => others.some((other) => other[index] !== word));
  const last = words.findLastIndex((word, index) => others.some((other) => other.at(index - words.length) !== word));
  if (first < 0) return '';

  const letters = Array.from(words.slice(first, Math.max(first, last) + 1).join('').trim());
  if (letters.length <= CARRIED_LETTERS_MAX) return letters.join('');

  // Names that differ in a long part, as those of pods do, are known by their ends.
  return first > 0 ? `…${letters.slice(-5).join('')}` : `${letters.slice(0, CARRIED_LETTERS_MAX - 1).join('')}…`;
}
