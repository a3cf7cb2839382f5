// Judges a student's work on a task. What is wanted and what is so now come from the goal. A cause is added only with evidence.
import { findError } from '#lib/kubernetes/messages/classify.ts';
import type { ObservedInput } from '#protocol/index.ts';
import { type GoalCheck, checkGoals, holdsFor, willHold } from '../goals/check.ts';
import { type ItemCheck, stepGoalsOf } from '../goals/checklist.ts';
import { type Goal, conditionsOf, entriesOf } from '../goals/goal.ts';
import {
  afterQuestions,
  changedBy,
  hasFailed,
  innerLine,
  innerStart,
  isChange,
  isSameAction,
  madeBy,
  mayBeLook,
  quotedInputs,
  removedBy,
  solutionInputs,
  typedLine,
} from './actions.ts';
import { type Attempt, openActions, pairWithSolution } from './attempts.ts';
import { findingOn, fittingHint, refusalOf } from './evidence.ts';
import { Prover } from './proof.ts';
import { isRestored } from './reversals.ts';
import type { Cause, Feedback, LocalLine, OpenTask } from './verdict.ts';

/** The playback rules' knowledge of a task. */
interface Observer {
  /** Returns which steps held just before a position. */
  stepsAt(position: number): readonly boolean[];
  /** Undefined asks for what can be said at once, without a forecast. */
  readonly isWorthWaiting: (() => Promise<boolean>) | undefined;
}

interface Checks {
  /** The goal's entries that no step names. They hold from the start, and must go on holding. */
  readonly kept: GoalCheck;
  readonly steps: readonly (GoalCheck & { readonly goal: Goal })[];
  /** The failing check that the student should see to first. */
  readonly first: GoalCheck | undefined;
}

async function checkParts({ task, cluster, context }: OpenTask): Promise<Checks> {
  const goals = stepGoalsOf(task);
  const unnamed = task.steps ? entriesOf(task.goal).filter((entry) => !goals.flatMap(entriesOf).includes(entry)) : [];
  const { checks } = await checkGoals([unnamed, task.clues ?? [], ...goals], cluster, context);
  const [kept, , ...steps] = checks as readonly [GoalCheck, GoalCheck, ...GoalCheck[]];
  return { kept, steps: steps.map((check, index) => ({ ...check, goal: goals[index] ?? [] })), first: checks.find(({ holds }) => !holds) };
}

/** Whether time alone will meet the next step. */
async function needsOnlyTime({ task, cluster, context }: OpenTask, { kept, steps }: Checks): Promise<boolean> {
  const next = task.steps && steps.find(({ holds }) => !holds);
  return kept.holds && next?.needsInput === false && willHold({ goal: next.goal, isPassing: task.isPassing }, cluster, context);
}

/** Whether an input is a command that the goal or a step asks for, with the result that it asks for. That may be an error. */
const meetsCondition = (observed: Attempt, { task }: OpenTask): boolean =>
  conditionsOf([task.goal, ...stepGoalsOf(task)]).some((condition) => {
    const isResultAskedFor =
      !hasFailed(observed) || observed.aim?.isExact === true || (condition.ran?.output ?? condition.ran?.exitCode) !== undefined;
    return condition.ran && isResultAskedFor && holdsFor(condition, [observed]);
  });

/** Whether an input only takes back an earlier one, or deletes what it has created, as a correction begins. */
async function isCleanUp(attempt: Attempt, attempts: readonly Attempt[], { cluster }: OpenTask): Promise<boolean> {
  const own = attempts.filter(({ index, aim }) => index <= attempt.index && !aim?.isExact);
  const names = removedBy(attempt);
  const removesOwn = names.length > 0 && names.every((name) => own.flatMap(madeBy).includes(name));
  return !attempt.aim?.isExact && (removesOwn || (await isRestored(changedBy(attempt)[0] ?? '', own, cluster)));
}

/** Whether an input is more than a look around. */
const isTry = (attempt: Attempt): boolean => attempt.aim !== undefined || isChange(attempt);

/** Returns the last command if it has failed. A refused change stays the subject while the student only looks around. */
function standingFailure(attempts: readonly Attempt[], open: OpenTask): Attempt | undefined {
  const isFailure = (attempt: Attempt | undefined): boolean =>
    attempt !== undefined && hasFailed(attempt) && !meetsCondition(attempt, open);
  const change = attempts.findLast(({ input }) => !mayBeLook(input.type === 'kubectl' ? { ...input, looks: false } : input));
  const latest = attempts.at(-1);
  // A later action of the solution fails because of the refusal.
  return (latest?.aim?.isExact ? [change?.aim && change, latest] : [latest, change?.aim && change]).find(isFailure);
}

/** Explains the last command's error where there is no goal to compare it with: in a question, or once the task is done. */
export async function feedbackOnError(failed: ObservedInput | LocalLine, open: Pick<OpenTask, 'lesson' | 'cluster'>): Promise<Feedback> {
  const refusal = await refusalOf(failed, open);
  const isWorthSaying = refusal.sentence !== undefined || refusal.place !== undefined;
  return { state: 'noProgress', ...(isWorthSaying && { because: { kind: 'refusal', refusal, isAside: true }, stderr: refusal.stderr }) };
}

/** Tries a line in the container, or on the node, where the solution runs the same program. */
async function misplacedLine(line: string, open: OpenTask): Promise<Feedback | undefined> {
  const solution = solutionInputs(open.lesson, open.at);
  const action = solution.findLast((each) => line !== '' && innerLine(each)?.split(' ')[0] === line.trim().split(' ')[0]);
  if (action?.type !== 'kubectl') return undefined;

  const isOnNode = action.program === 'ssh';
  const args = [...action.args.slice(0, innerStart(action)), ...(isOnNode ? [line] : ['sh', '-c', line])];
  const isCause = await new Prover(open, []).meetsAfter([{ ...action, args }, ...solution.slice(solution.indexOf(action) + 1)]);
  const kind = isOnNode ? 'outsideNode' : 'outsideContainer';
  return isCause ? { state: 'missed', because: { kind, name: line, undoCount: 0 } } : undefined;
}

/** The items of a checklist say what is wanted and what is so now, so only the cause is left. */
export async function feedbackOnChecklist(
  open: OpenTask,
  inputs: readonly ObservedInput[],
  items: readonly ItemCheck[],
): Promise<Feedback> {
  const failed = open.localLine?.stderr
    ? open.localLine
    : standingFailure(pairWithSolution(inputs, solutionInputs(open.lesson, open.at)), open);
  const error = failed && (await feedbackOnError(failed, open));
  if (error?.because) return { ...error, item: items.findIndex(({ holds }) => !holds) };

  for (const item of items.filter(({ holds, culprit }) => !holds && culprit)) {
    const because = await findingOn(item, open, inputs);
    if (because) return { state: 'noProgress', because, item: items.indexOf(item) };
  }
  return { state: 'onTheWay' };
}

interface Work {
  readonly open: OpenTask;
  readonly inputs: readonly ObservedInput[];
  /** The inputs since the student last cleaned up. */
  readonly attempts: readonly Attempt[];
  readonly checks: Checks;
}

/** Chooses the one cause to give. The closer a cause is to what the student wrote, the earlier it comes. */
async function explain({ open, inputs, attempts, checks }: Work, failed: Attempt | undefined, isProgress: boolean): Promise<Feedback> {
  const { first } = checks;
  const refusal = failed && (await refusalOf(failed, open));
  const refused: Cause | undefined = refusal && { kind: 'refusal', refusal, isAside: first?.culprit?.answer !== undefined };
  const missed = (because: Cause | undefined): Feedback => ({ state: 'missed', because, stderr: refusal?.stderr });
  if (refusal?.fix?.kind === 'file' && !isProgress) return missed(refused);

  const prover = new Prover(open, attempts);
  const proven = first?.culprit?.answer ? undefined : await prover.findCause();
  // The task may ask for a command that fails, and then for its repair.
  if (isProgress && !proven) return { ...(failed && (await feedbackOnError(failed, open))), state: 'onTheWay' };

  const isExact =
    proven?.kind === 'difference'
      ? proven.meant !== undefined && !proven.typed.includes('\n')
      : proven?.kind === 'obstacle' || proven?.kind === 'tooEarly';
  // The advice on an object that was not found can only guess which word is wrong.
  if (isExact || (proven && refusal && findError(refusal.stderr, ['noObject']))) return missed(proven);
  if (refusal?.sentence !== undefined || refusal?.place) return missed(refused);

  // A forecast is slower than a proof.
  if (!proven && !failed && (await needsOnlyTime(open, checks))) return { state: 'waiting' };

  const latest = attempts.findLast(isTry);
  const isHarmless = latest === undefined || (latest.aim !== undefined && prover.isOnTheWay) || first?.culprit?.answer !== undefined;
  // A student who has only looked around has not asked for a hint about the cluster.
  const hasOnlyLooked = inputs.every(({ input }) => input.type === 'kubectl' && input.looks) && !first?.culprit?.ran;
  const hint = hasOnlyLooked && !latest ? undefined : await fittingHint(open, inputs.at(-1));
  if (isHarmless && !proven && !failed) return { state: 'noProgress', because: hint };

  return missed(hint ?? (first && (await findingOn(first, open, inputs))) ?? proven);
}

async function judge(work: Work, observer: Observer): Promise<Feedback> {
  const { open, inputs, attempts, checks } = work;
  const { lesson, at, task, localLine } = open;
  const failed = standingFailure(attempts, open);

  const strayed = failed?.aim ? undefined : failed;
  const misplaced = await misplacedLine(localLine?.typed ?? (strayed ? typedLine(strayed.input) : ''), open);
  const error = localLine?.stderr ? localLine : strayed;
  const aside = misplaced ?? (error && (await feedbackOnError(error, open)));
  if (aside?.because) return aside;

  const isWrongAnswer = checks.first?.finding?.code === 'otherAnswer' && (!failed || failed.aim?.isExact);
  if (isWrongAnswer) return { state: 'missed', because: await fittingHint(open, inputs.at(-1)) };

  const latest = attempts.findLast(isTry) ?? attempts.at(-1);
  if (!latest) return { state: inputs.length > 0 ? 'onTheWay' : 'noProgress' };

  const before = observer.stepsAt(latest.position);
  const hasTicked = task.steps !== undefined && checks.steps.some(({ holds }, index) => holds && !before[index]);
  const hasMore = openActions(attempts, solutionInputs(lesson, at)).ahead.length > 0 || checks.first?.culprit?.answer !== undefined;
  const isGiven = latest.aim?.isExact === true || quotedInputs(task).some((input) => isSameAction(input, latest.input));
  const isProgress = (hasMore && isGiven) || (checks.kept.holds && !failed && hasMore && (hasTicked || meetsCondition(latest, open)));

  if (!failed && !observer.isWorthWaiting) return { state: 'untouched' };
  if (!failed && !isProgress && (await observer.isWorthWaiting?.())) return { state: 'waiting' };

  const feedback = await explain(work, failed?.aim && failed, isProgress);
  return feedback.state === 'noProgress' && hasTicked ? { state: 'onTheWay' } : feedback;
}

/** Judges a task whose goal does not hold, with the cluster at rest. */
export async function feedbackOn(open: OpenTask, observed: readonly ObservedInput[], observer: Observer): Promise<Feedback> {
  const { lesson, at, context, localLine } = open;
  const inputs = afterQuestions(lesson, at, observed).filter(({ input }) => input.type !== 'kubectlStop');
  if (inputs.length === 0 && context.answer === undefined && !localLine) return { state: 'untouched' };

  const paired = pairWithSolution(inputs, solutionInputs(lesson, at));
  const cleanUp = (await Promise.all(paired.map((each) => isCleanUp(each, paired, open)))).lastIndexOf(true);
  const attempts = paired.filter((each, index) => index > cleanUp || (each.aim?.isExact && !hasFailed(each)));
  const checks = await checkParts(open);

  const feedback = await judge({ open, inputs, attempts, checks }, observer);
  const { culprit, finding } = checks.first ?? {};
  return { ...feedback, unmet: culprit && finding && { condition: culprit, now: finding } };
}
