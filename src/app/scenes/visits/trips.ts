// The times of the requests that keep coming. A trip is one request on screen: it goes out, and then comes back or drops.
//
//     start              turn                 landing
//       │   goes out      │   comes back        │
//       │   goes out      │   falls  │  lies    │
//
// Trips start at fixed times, so the trips that are under way follow from the time alone.
import { shareOf } from '../motion/motion.ts';

/** The time between two trips at the highest rate. Lower rates use every second or every fourth of these times. */
const SLOT_MS = 240;
/** A trip takes this many slots for each direction. */
const WAY_SLOTS = 4;
export const TRIP_MS = { out: WAY_SLOTS * SLOT_MS, back: WAY_SLOTS * SLOT_MS, fall: 300 };

/** Requests per second. */
const RATES = { low: 3, high: 40 };
/** More sources than this send fewer trips each. */
const FEW_SOURCES = 6;

export const startOf = (slot: number): number => slot * SLOT_MS;
export const turnOf = (slot: number): number => startOf(slot) + TRIP_MS.out;

/** Returns the number of slots from one trip of a source to its next. */
export function strideOf(rate: number, sources = 1): number {
  if (sources > FEW_SOURCES) return 8;
  if (rate < RATES.low) return 4;
  return rate < RATES.high ? 2 : 1;
}

/** Returns the last slot whose trip has started at a time. */
export const startedSlotAt = (timeMs: number): number => Math.floor(timeMs / SLOT_MS);

export const slotsBetween = (first: number, last: number): readonly number[] =>
  Array.from({ length: Math.max(0, last - first + 1) }, (_, index) => first + index);

/** Returns the last slot whose trip has landed when that of another has started. */
export const lastLandedSlot = (started: number): number => started - 2 * WAY_SLOTS;

export const slotsUnderWay = (started: number): readonly number[] => slotsBetween(lastLandedSlot(started) + 1, started);

/** Returns the request that a slot repeats, or undefined if the source leaves the slot out. The requests take turns. */
export function repeatedIn<T>(slot: number, requests: readonly T[], stride: number): T | undefined {
  return slot % stride === 0 ? requests.at((slot / stride) % requests.length) : undefined;
}

interface TripPose {
  readonly phase: 'out' | 'back' | 'dropped';
  /** How far along its way it is, from 0 to 1. */
  readonly along: number;
  /** How far it has fallen, from 0 to 1. */
  readonly fallen: number;
}

/**
 * Example: 480 ms after its start, a trip is half way out. After 1,440 ms an answer is half way back, and a failed request lies where
 * it has dropped.
 */
export function poseAt(slot: number, hasFailed: boolean, timeMs: number): TripPose {
  const turnMs = turnOf(slot);
  if (timeMs < turnMs) return { phase: 'out', along: shareOf(timeMs, startOf(slot), turnMs), fallen: 0 };
  if (hasFailed) return { phase: 'dropped', along: 1, fallen: shareOf(timeMs, turnMs, turnMs + TRIP_MS.fall) };
  return { phase: 'back', along: 1 - shareOf(timeMs, turnMs, turnMs + TRIP_MS.back), fallen: 0 };
}
