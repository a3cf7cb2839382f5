// The brackets below one line of pods: from a cause to its effect, around a run of restarts, and for the time that a program is given.
import { SECOND_US } from '#lib/base/time.ts';
import type { Bracket, Interval, LaneMark } from '#protocol/lanes.ts';
import { type PodLine, isJobPod } from './pod-lines.ts';
import type { BarsRow, BracketsRow, NamedStretch } from './row.ts';
import type { Tone } from './scene.ts';
import type { Stretch } from './time-scale.ts';
import { type LanesText, bracketForms, intervalForms, markForms, repeatedForms } from './words.ts';

/** A stop that takes less than this has no grace period or endpoint worth a row. */
const SLOW_STOP_US = 1.5 * SECOND_US;
const GRACE_USED_MIN = 0.25;

const TONES: Readonly<Record<Bracket['effect'], Tone>> = {
  killed: 'bad',
  notReady: 'bad',
  exited: 'good',
  restarted: 'warn',
  replaced: 'identity',
};

export const isSlowStop = ({ fromUs, toUs }: Stretch): boolean => toUs - fromUs >= SLOW_STOP_US;
export const isTelling = (bracket: Bracket): boolean => bracket.cause !== 'stopSignal' || isSlowStop(bracket);

const isContainerEnd = ({ type }: LaneMark): boolean => type === 'killed' || type === 'outOfMemory' || type === 'exited';
const overlap = (a: Stretch, b: Stretch): boolean => a.fromUs < b.toUs && b.fromUs < a.toUs;
const isSameMoment = (aUs: number, bUs: number): boolean => Math.abs(aUs - bUs) < SECOND_US;

/** Names the latest run of ends or removals that have one cause. A single exit reaches to its restart, or else is named beside its mark. */
function endsBracket({ marks, intervals, pod, pods }: PodLine, t: LanesText): NamedStretch | undefined {
  const removals = marks.filter(({ type }) => type === 'removed');
  const ends = removals.length > 2 ? removals : marks.filter(isContainerEnd);
  const last = ends.at(-1);
  if (!last) return undefined;

  const isCompletion = last.type === 'exited' && last.exitCode === 0;
  const run = ends.slice(ends.findLastIndex((mark) => markForms(mark, t)[0] !== markForms(last, t)[0]) + 1);
  const isFinal = run.length === 1 && pods.at(-1)?.life.intervals.at(-1)?.isOpen === false;
  if (isFinal || (isCompletion && isJobPod(pod))) return undefined;

  const tone = isCompletion ? 'warn' : 'bad';
  const forms = repeatedForms(last, run.length, t);
  const restart = pods.flatMap(({ brackets }) => brackets).find(({ cause, fromUs }) => cause === 'exit' && fromUs === last.atUs);
  if (restart && run.length === 1) {
    const both = bracketForms(restart, t).map((text) => t('endAndRestart', { end: forms[0], restart: text }));
    return { fromUs: restart.fromUs, toUs: restart.toUs, forms: [...both, ...forms], tone };
  }

  const backsOff = intervals.filter(({ state }) => state === 'backOff').length > 2;
  const fullForms = backsOff ? [t('withBackOff', { text: forms[0] }), ...forms] : forms;
  return { fromUs: run[0]?.atUs ?? 0, toUs: last.atUs, forms: fullForms, tone };
}

/** A grace period says nothing about a pod that has used only a little of it. */
function graceBrackets({ pods }: PodLine, t: LanesText): readonly NamedStretch[] {
  const isNeeded = ({ isOpen, fromUs, toUs, lengthUs = 0 }: Interval): boolean => isOpen || toUs - fromUs >= GRACE_USED_MIN * lengthUs;
  const stops = pods.flatMap(({ grace }) => grace).filter((stop) => isSlowStop(stop) && isNeeded(stop));

  return stops.map((stop) => ({
    fromUs: stop.fromUs,
    toUs: stop.deadlineUs ?? stop.toUs,
    forms: intervalForms(stop, t),
    tone: 'warn',
    isDeadline: stop.isOpen,
  }));
}

/** Shows how long a program needs to start, if a probe that can kill it has failed meanwhile. */
function startUpBrackets({ pods }: PodLine, t: LanesText): readonly NamedStretch[] {
  const [{ life, probes, startUpUs } = {}] = pods[0]?.containers ?? [];
  const fromUs = life?.intervals.find(({ state }) => state === 'starting' || state === 'ready')?.fromUs;
  if (startUpUs === undefined || fromUs === undefined) return [];

  const toUs = fromUs + startUpUs;
  const killing = probes?.filter(({ probe }) => probe !== 'readiness').flatMap(({ series }) => series) ?? [];
  const isAtRisk = killing.some(({ hasPassed, firstUs }) => !hasPassed && firstUs < toUs);
  const forms = t('startUp', { seconds: Math.round(startUpUs / SECOND_US) }).split('|');
  return isAtRisk ? [{ fromUs, toUs, forms, tone: 'warn' }] : [];
}

/** Says why a pod that the user has deleted on a dead node stays. */
function unconfirmedBrackets({ intervals, marks }: PodLine, t: LanesText): readonly NamedStretch[] {
  const last = intervals.at(-1);
  const isDeleted = marks.some((mark) => mark.type === 'removed' && mark.removal.type === 'deleted');
  if (!isDeleted || last?.state !== 'terminating' || last.detail !== 'poweredOff' || !isSlowStop(last)) return [];
  return [{ fromUs: last.fromUs, toUs: last.toUs, forms: t('unconfirmed').split('|'), tone: 'bad' }];
}

/** Keeps the first bracket of each cause. Where a probe first takes a pod out of service and another then kills it, the kill says more. */
function causeBrackets({ pods }: PodLine, t: LanesText): readonly NamedStretch[] {
  const all = pods.flatMap(({ brackets }) => brackets).filter((each) => each.cause !== 'exit' && isTelling(each));
  const kills = all.filter(({ effect }) => effect === 'killed');
  const telling = all.filter((each) => each.effect !== 'notReady' || !kills.some((kill) => overlap(kill, each)));

  return telling
    .filter((each) => each === telling.find(({ cause }) => cause === each.cause))
    .map((each) => ({ fromUs: each.fromUs, toUs: each.toUs, forms: bracketForms(each, t), tone: TONES[each.effect] }));
}

/** Puts each bracket into the first row in which it touches no other. */
function packed(brackets: readonly NamedStretch[]): readonly (readonly NamedStretch[])[] {
  const rows: NamedStretch[][] = [];
  for (const bracket of brackets) {
    const row = rows.find((each) => each.every(({ fromUs, toUs }) => toUs < bracket.fromUs || bracket.toUs < fromUs));
    if (row) row.push(bracket);
    else rows.push([bracket]);
  }
  return rows;
}

interface LineBrackets {
  /** The most telling row first. */
  readonly rows: readonly BracketsRow[];
  /** A bracket says how the containers ended. */
  readonly namesEnds: boolean;
}

export function bracketRows(own: BarsRow, line: PodLine, t: LanesText): LineBrackets {
  const ends = endsBracket(line, t);
  const isRun = ends !== undefined && ends.toUs > ends.fromUs;
  // A run of kills has one bracket, in place of one for the cause of its first kill.
  const causes = causeBrackets(line, t).filter(({ toUs }) => !isRun || toUs !== ends.fromUs);
  const isEndNamed = causes.some(({ toUs }) => !isRun && toUs === ends?.toUs);

  const graces = graceBrackets(line, t).filter(
    (grace) => !causes.some(({ fromUs, toUs }) => isSameMoment(fromUs, grace.fromUs) && isSameMoment(toUs, grace.toUs)),
  );

  const all = [...causes, ...(ends && !isEndNamed ? [ends] : []), ...unconfirmedBrackets(line, t), ...graces, ...startUpBrackets(line, t)];
  const rows = packed(all).map((brackets, index): BracketsRow => ({
    type: 'brackets',
    id: `${own.id} brackets ${index}`,
    name: '',
    workload: own.workload,
    brackets,
  }));
  return { rows, namesEnds: ends !== undefined };
}
