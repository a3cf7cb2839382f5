// Gives a motion the time to show what changes for the visitors: they come, a visit fails or is late, the outage ends, or the answer has other words.
import type { ClusterTraffic } from '#protocol/cluster.ts';
import { senderId } from '../cluster/entrances.ts';
import { clamp } from '../diagram/curve.ts';
import { type DraftCue, type DraftStep, lengthOf } from '../motion/motion.ts';
import { type Pacing, lastingAtLeast, lengthOfStep } from '../motion/pacing.ts';
import { TRIP_MS } from './trips.ts';

/** The time in which a few trips reach the end of their way. Visitors who have only just come must set out first. */
const HOLD_MS = { change: 1_450, arrival: TRIP_MS.out + 1_000 };
/** Later changes get no time of their own, as when a pod crashes again and again. */
const HELD_MAX = 3;

const failuresOf = ({ visits }: ClusterTraffic): readonly number[] => visits.flatMap(({ failure, number }) => (failure ? number : []));
const isFailing = ({ visits }: ClusterTraffic): boolean => visits.some(({ failure, isCurrent }) => failure && isCurrent);
const answersOf = ({ visits }: ClusterTraffic): readonly string[] =>
  visits.flatMap(({ failure, reply }) => (failure || !reply ? [] : reply.lines.join()));

/** With fewer visits than this, the same one would be played again and again, and all would seem to go to one pod. */
const SAMPLE_VISITS = 3;

function hasBegun({ visits, log, rate }: ClusterTraffic): boolean {
  const count = Math.max(visits.length, log?.marks.length ?? 0, Number(log?.latest !== undefined));
  return count >= clamp(Math.floor(rate), 1, SAMPLE_VISITS);
}

type News = 'arrival' | 'failure' | 'recovery' | 'late' | 'words';

/** Returns what is new for one sender. Each kind of news is held for once, until there is news of another kind. */
function newsOf(before: ClusterTraffic | undefined, after: ClusterTraffic): News | undefined {
  if (after.visits.length === 0 || !hasBegun(after)) return undefined;
  if (!before || !hasBegun(before)) return 'arrival';

  const lastKnown = Math.max(0, ...before.visits.map(({ number }) => number));
  if (failuresOf(after).some((number) => number > lastKnown)) return isFailing(before) ? undefined : 'failure';
  if (isFailing(before) && !isFailing(after)) return 'recovery';
  if (after.visits.some(({ isLate, number }) => isLate && number > lastKnown)) return 'late';

  const known = answersOf(before);
  return known.length > 0 && answersOf(after).some((text) => !known.includes(text)) ? 'words' : undefined;
}

function newsIn({ before, after }: DraftCue): ReturnType<typeof newsOf> {
  const earlier = new Map(before.cluster?.traffic.map((each) => [senderId(each), each]));
  return after.cluster?.traffic.map((each) => newsOf(earlier.get(senderId(each)), each)).find((news) => news !== undefined);
}

/**
 * Holds the cues that bring news, and the end until the last of those trips has landed.
 *
 * Example: a pod stops, and 14 late requests fail within a second. Its cue is held while three of them drop.
 */
export function withTimeForVisits(steps: readonly DraftStep[], { dwellsFrom = 0 }: Pacing): readonly DraftStep[] {
  const held: ReturnType<typeof newsOf>[] = [];
  let sinceNewsMs = Infinity;

  const withHold = (cue: DraftCue): DraftCue => {
    const news = cue.after.model.position > dwellsFrom ? newsIn(cue) : undefined;
    sinceNewsMs += lengthOf(cue);
    if (!news || news === held.at(-1) || held.length >= HELD_MAX) return cue;

    held.push(news);
    sinceNewsMs = 0;
    return { ...cue, holdMs: Math.max(cue.holdMs, HOLD_MS[news === 'arrival' ? 'arrival' : 'change']) };
  };

  const all = steps.map((step): DraftStep => ({ ...step, cues: step.cues.map(withHold) }));
  const last = all.at(-1);
  return last ? all.with(-1, lastingAtLeast(last, lengthOfStep(last) + TRIP_MS.back - sinceNewsMs)) : all;
}
