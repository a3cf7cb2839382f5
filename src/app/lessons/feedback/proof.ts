// Proves why an attempt has missed. A copy of the cluster repeats the student's inputs with one correction, and then the rest of the
// solution. The correction is the cause only if the goal is met with it, and not without it.
import { nearest } from '#lib/base/spelling.ts';
import type { Fix } from '#app/advice/refusal.ts';
import { type ReplayedInput, type UserInput, isQuiet } from '#protocol/index.ts';
import { type ReplayCheck, checkAfterReplay } from '../goals/check.ts';
import { entriesOf, hasCondition } from '../goals/goal.ts';
import { filesBefore } from '../lesson.ts';
import { appliedBy, hasFailed, isChange, isSameAction, lineOf, mentions, solutionInputs, tokensOf, typedLine } from './actions.ts';
import { type Attempt, openActions } from './attempts.ts';
import { type Difference, differencesOf } from './differences.ts';
import type { OpenTask, ProvenCause } from './verdict.ts';

/** Each try runs the simulator, and the student's next command waits for it. */
const SUSPECTS_MAX = 2;
const DIFFERENCES_MAX = 5;
/** No further candidate is tried after this many simulated messages. */
const DELIVERIES_MAX = 12_000;

const NUMBERS = ['zero', 'one', 'two', 'three', 'four', 'five', 'six', 'seven', 'eight', 'nine', 'ten'];

/** Whether the student has nearly typed the right word, and not copied a fault of the lesson. Another number is another value. */
function isTypo({ typed, meant }: Difference, { lesson }: OpenTask): boolean {
  const [wrong, ...others] = tokensOf(typed).filter((word) => !mentions(meant, word));
  const [right = '', ...more] = tokensOf(meant).filter((word) => !mentions(typed, word));
  if (wrong === undefined || others.length + more.length > 0 || mentions(lesson.source, wrong)) return false;
  return wrong.replaceAll(/\d/g, '') !== right.replaceAll(/\d/g, '') && nearest(wrong, [right]) !== undefined;
}

/** Whether the student has changed a line that the lesson's file had right. */
function isRestored({ meant, place }: Difference, { lesson, at }: OpenTask): boolean {
  const original = filesBefore(lesson, at).find(({ name }) => name === place?.file)?.text ?? '';
  const words = original.split('\n')[(place?.line ?? 0) - 1]?.split(/[\s{}[\],"]+/) ?? [];
  return meant !== '' && words.includes(meant);
}

/** Whether the task's text has the right words already. */
function isStated({ typed, meant }: Difference, { task }: OpenTask): boolean {
  const stated = `${task.ask.en} ${task.wanted?.en}`;
  const words = tokensOf(meant).filter((word) => /\w/.test(word) && !mentions(typed, word));
  return words.every((word) => mentions(stated, word) || mentions(stated.toLowerCase(), NUMBERS[Number(word)] ?? ''));
}

function fixOf({ corrected, place, isReformatted }: Difference): Fix | undefined {
  if (isReformatted || (corrected.type !== 'kubectl' && corrected.type !== 'kubectlType')) return undefined;

  const file = corrected.type === 'kubectl' ? corrected.files.find(({ name }) => name === place?.file) : undefined;
  return file && place ? { kind: 'file', ...file, line: place.line } : { kind: 'command', line: typedLine(corrected) };
}

const suspectsIn = (attempts: readonly Attempt[]): readonly Attempt[] => attempts.slice(-SUSPECTS_MAX).toReversed();

export class Prover {
  /** The student's inputs and the rest of the solution meet the goal. `findCause` sets it. */
  isOnTheWay = false;
  private readonly open: OpenTask;
  private readonly attempts: readonly Attempt[];
  private readonly solution: readonly UserInput[];
  private readonly skipped: readonly UserInput[];
  private readonly ahead: readonly UserInput[];
  private readonly results = new Map<string, ReplayCheck>();
  /** Some goals are met only minutes after the last action, or only for a moment. Looking for that is slower. */
  private waits: boolean;

  constructor(open: OpenTask, attempts: readonly Attempt[]) {
    this.open = open;
    this.attempts = attempts;
    this.solution = solutionInputs(open.lesson, open.at);
    ({ skipped: this.skipped, ahead: this.ahead } = openActions(attempts, this.solution));
    this.waits = open.task.isPassing;
  }

  /** Replaces the inputs from an index on. Without one, it adds to them. */
  private async meets(inputs: readonly ReplayedInput[], fromInput?: number): Promise<boolean> {
    const { task, cluster, context } = this.open;
    const goal = entriesOf(task.goal).filter((entry) => !hasCondition(entry, 'answer'));
    const replay = { fromInput, inputs, waits: this.waits };
    const key = JSON.stringify(replay);
    const result = this.results.get(key) ?? (await checkAfterReplay({ ...task, goal }, cluster, context, replay));
    this.results.set(key, result);
    return result.holds;
  }

  private get hasBudget(): boolean {
    return [...this.results.values()].reduce((sum, { deliveries }) => sum + deliveries, 0) < DELIVERIES_MAX;
  }

  /** Whether some further actions meet the goal from where the student is. */
  meetsAfter(actions: readonly UserInput[]): Promise<boolean> {
    return this.meets(actions.map((input) => ({ input })));
  }

  /** Whether the goal is met with some inputs in the place of one of the student's. */
  private meetsWith({ index }: Attempt, instead: readonly UserInput[]): Promise<boolean> {
    const later = this.attempts.filter((each) => each.index > index && (each.aim || each.input.type !== 'kubectl' || !each.input.looks));
    const rest = [...this.skipped.filter((action) => !instead.includes(action)), ...this.ahead];
    const own = [...instead.map((input) => ({ input, index })), ...later.map((each) => ({ input: each.input, index: each.index }))];
    return this.meets([...own, ...rest.map((input) => ({ input }))], index);
  }

  private async isDecisive(attempt: Attempt, instead: readonly UserInput[]): Promise<boolean> {
    const isKnownToMiss = attempt === this.attempts.at(-1) && this.skipped.length + this.ahead.length === 0;
    if (!this.hasBudget || this.isOnTheWay || !(await this.meetsWith(attempt, instead))) return false;

    this.isOnTheWay = !isKnownToMiss && (await this.meetsWith(attempt, [attempt.input]));
    return !this.isOnTheWay;
  }

  /** Counts the presses of Undo that take an attempt back. Undo skips what has changed no object. */
  private undoCountOf({ index, input }: Attempt): number {
    return isQuiet(input) ? 0 : this.attempts.filter((each) => each.index >= index && !isQuiet(each.input)).length;
  }

  private obstacle(attempt: Attempt): ProvenCause {
    const isRepeated = this.attempts.some(({ index, aim }) => index > attempt.index && aim && aim.step === attempt.aim?.step);
    return { kind: 'obstacle', name: lineOf(attempt.input), undoCount: this.undoCountOf(attempt), isRepeated };
  }

  private async describe(difference: Difference, attempt: Attempt, step: number): Promise<ProvenCause> {
    const { typed, meant, place, corrected } = difference;
    const isSyntax = hasFailed(attempt) && (typed === '' ? /^-\S*$/.test(meant) : meant.endsWith(`/${typed}`));
    const isNamed = isSyntax || [isTypo, isRestored, isStated].some((givesNothingAway) => givesNothingAway(difference, this.open));
    // A wrong command's result should not stay. Repeating an action may also fail: a name is taken, or a field cannot be changed.
    const isUndone = isNamed && !place && isChange(attempt) && fixOf(difference) !== undefined && this.undoCountOf(attempt) === 1;
    const canRepeat = !isUndone && (await this.meetsAfter([corrected, ...this.skipped, ...this.solution.slice(step + 1)]));
    const undoCount = canRepeat ? 0 : this.undoCountOf(attempt);
    const fix = isNamed && (canRepeat || undoCount > 0) ? fixOf(difference) : undefined;
    return { kind: 'difference', typed, meant: isNamed ? meant : undefined, place, command: lineOf(attempt.input), fix, undoCount };
  }

  private async findDifference(attempt: Attempt, { input, step }: NonNullable<Attempt['aim']>): Promise<ProvenCause | undefined> {
    const { open } = this;
    const all = differencesOf(attempt.input, input);
    const slips = all.filter((each) => isTypo(each, open) || isRestored(each, open));
    const differences = [...new Set([...slips, ...(open.hidesCauses ? [] : all)])].slice(0, DIFFERENCES_MAX);
    const whole = all.find(({ corrected }) => isSameAction(corrected, input))?.corrected ?? input;
    if (differences.length === 0 || !(await this.isDecisive(attempt, [whole]))) return undefined;

    const file = appliedBy(attempt.input);
    const isOfFile = file !== undefined && file.name === appliedBy(input)?.name;
    const isUnchanged = isOfFile && filesBefore(open.lesson, open.at).some(({ text }) => text.trim() === file.text.trim());
    for (const difference of isUnchanged ? [] : differences)
      if ((difference.corrected === whole || this.hasBudget) && (await this.meetsWith(attempt, [difference.corrected])))
        return this.describe(difference, attempt, step);
    if (open.hidesCauses) return undefined;

    const undoCount = (await this.meetsAfter([...this.skipped, ...this.solution.slice(step)])) ? 0 : this.undoCountOf(attempt);
    if (!isOfFile) return { kind: 'otherAction', name: lineOf(attempt.input), undoCount };
    return { kind: isUnchanged ? 'unchangedFile' : 'inFile', name: file.name, undoCount };
  }

  async findCause(): Promise<ProvenCause | undefined> {
    const cause = await this.search();
    if (cause || this.waits || [...this.results.values()].every(({ needsInput }) => needsInput)) return cause;

    this.waits = true;
    return this.search();
  }

  /** Tries the latest attempt at each action, then a change that the solution does not have, and then an action that was left out. */
  private async search(): Promise<ProvenCause | undefined> {
    const { attempts, skipped, open } = this;
    const latest = attempts.filter((each) => each.aim && each === attempts.findLast(({ aim }) => aim?.step === each.aim?.step));
    for (const attempt of suspectsIn(latest.filter(({ aim }) => !aim?.isExact))) {
      const cause = attempt.aim && (await this.findDifference(attempt, attempt.aim));
      if (cause || this.isOnTheWay) return cause;
    }

    const others = attempts.filter((each) => !isQuiet(each.input) && !hasFailed(each) && !each.aim?.isExact);
    for (const attempt of suspectsIn(others.filter((each) => !latest.includes(each))))
      if (await this.isDecisive(attempt, [])) return this.obstacle(attempt);

    // After two mistakes, no single correction meets the goal. The later one may still keep the student from correcting the first.
    const [change, wrongStep] = [others.at(-1), latest.find(({ aim }) => !aim?.isExact)?.aim?.step];
    if (change && wrongStep !== undefined && !this.isOnTheWay && this.hasBudget) {
      const again = [...skipped, ...this.solution.slice(wrongStep)].map((input) => ({ input }));
      if (!(await this.meets(again)) && (await this.meets(again, change.index))) return this.obstacle(change);
    }

    // Another change may be the student's own way of doing the action.
    const hasOwnWay = others.some((each) => !each.aim && isChange(each));
    const last = latest.at(-1);
    if (!last || skipped.length === 0 || hasOwnWay || open.hidesCauses) return undefined;
    if (!(await this.isDecisive(last, [...skipped, last.input]))) return undefined;

    const undoCount = (await this.meetsAfter([...skipped, last.input, ...this.ahead])) ? 0 : this.undoCountOf(last);
    return { kind: 'tooEarly', name: lineOf(last.input), undoCount };
  }
}
