// Gives each cue of the Cluster view its length, by the attention that it gets.
import { type Attention, type AttendedCue, attentionOf, isRead } from './attention.ts';
import { type CueEvent, type DraftCue, lengthOf, scaled } from './motion.ts';
import { PASSING_SHARE, type Pacing } from './pacing.ts';

/** Each further cue of a kind has this share of the length of the one before, down to the least share of the first. */
const REPEAT = { share: 0.7, leastShare: 0.34 };
/** Brief cues that follow each other take `usualMs` together. Each act beyond `usualActs` adds a little, so that it can still be seen. */
const BRIEF = { usualMs: 1_000, usualActs: 5, perActMs: 110, mostMs: 2_400, longestShare: 0.6 };
/** A wait that a step names lasts at least this long. */
const NAMED_WAIT_MS = 2_800;
/** In a step with a subject, the command only leads to the point. */
const COMMAND_SHARE = 0.7;

type TimedCue = DraftCue & AttendedCue;

/** Cues with the same key repeat each other. The parts of one wait have the same `instance`. */
function repetitionOf(event: CueEvent, index: number): { readonly key: string; readonly instance: number } {
  if (event.type === 'wait') return { key: `wait ${Math.round(Math.log10(event.untilUs - event.fromUs + 1) * 2)}`, instance: event.fromUs };
  if (event.type !== 'act') return { key: event.type, instance: event.type === 'call' ? index : 0 };

  const cause = event.causes.at(0);
  const deed = cause?.kind === 'create' ? undefined : cause?.deed.code;
  return { key: `${cause?.kind} ${deed} ${cause?.route.length}`, instance: index };
}

/** Returns the share of its full length that each cue keeps because it repeats an earlier one. A brief cue has not been seen. */
function repetitionShares(cues: readonly TimedCue[], attention: readonly Attention[]): readonly number[] {
  const seen = new Map<string, Set<number>>();

  return cues.map((cue, index) => {
    const { key, instance } = repetitionOf(cue.event, index);
    const instances = seen.get(key) ?? new Set();
    if (lengthOf(cue) > 0 && attention[index] !== 'brief') seen.set(key, instances.add(instance));
    return REPEAT.share ** Math.max(0, instances.size - 1);
  });
}

/** Returns the factor by which a cue that is the point differs from its usual length. */
function emphasisOf({ event, frame }: TimedCue, cues: readonly TimedCue[], { dwellsOn = [], subject }: Pacing): number {
  if (event.type === 'wait' && frame?.step.wait && dwellsOn.includes(frame.caption.code)) {
    const parts = cues.filter((other) => other.event.type === 'wait' && other.event.fromUs === event.fromUs);
    return Math.max(1, NAMED_WAIT_MS / parts.reduce((sum, part) => sum + lengthOf(part), 0));
  }

  const isCommand = event.type === 'act' && event.inputIndex !== undefined && event.causes.every(({ tone }) => tone !== 'bad');
  const kind = isCommand ? event.causes[0]?.kind : undefined;
  const isExec = isCommand && event.causes[0]?.deed.code === 'exec';
  const onlySends = (kind === 'command' || kind === 'create') && !isExec && !isRead(event);
  return onlySends && subject ? COMMAND_SHARE : 1;
}

/** Lists the runs of brief cues, as indexes. A cue without a length does not end a run. */
function briefRuns(cues: readonly TimedCue[], attention: readonly Attention[]): readonly (readonly number[])[] {
  const runs: number[][] = [[]];
  for (const [index, cue] of cues.entries()) {
    if (attention[index] === 'brief') runs.at(-1)?.push(index);
    else if (cue.event.type !== 'change' && lengthOf(cue) > 0) runs.push([]);
  }
  return runs;
}

/** Example: five acts that travel and hold for 5 s in all get a fifth of that. A single one of 0.8 s gets 0.5 s. */
function shareOfRun(run: readonly TimedCue[]): number {
  const acts = run.filter(({ event }) => event.type === 'act').length;
  const wantedMs = Math.min(BRIEF.mostMs, BRIEF.usualMs + Math.max(0, acts - BRIEF.usualActs) * BRIEF.perActMs);
  return Math.min(BRIEF.longestShare, wantedMs / run.reduce((sum, cue) => sum + lengthOf(cue), 0));
}

/** @param full the cues, each with the length that it has as the point of its step and the first of its kind */
export function timed<Cue extends TimedCue>(full: readonly Cue[], pacing: Pacing): readonly Cue[] {
  const attention = attentionOf(full, pacing);
  const repeated = repetitionShares(full, attention);
  const cues = full.map((cue, index) => (attention[index] === 'brief' ? { ...cue, sayMs: 0, isBrief: true } : cue));

  const briefShares = new Map(
    briefRuns(cues, attention).flatMap((run) => {
      const share = shareOfRun(run.flatMap((index) => cues[index] ?? []));
      return run.map((index) => [index, share] as const);
    }),
  );

  return cues.map((cue, index) => {
    const own = attention[index] === 'point' ? emphasisOf(cue, cues, pacing) : PASSING_SHARE;
    return scaled(cue, briefShares.get(index) ?? Math.max(REPEAT.leastShare, own * (repeated[index] ?? 1)));
  });
}
