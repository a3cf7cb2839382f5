// Decides when a lesson's playback starts, goes on and holds, and when a task is done. The page and the tests share these rules.
import type { CommandOutput, StoryStep, UserInput, WaitReason } from '#protocol/index.ts';
import type { Moment } from '#app/state/clusters/cluster.ts';
import type { WorldClient } from '#app/state/worker-client.ts';
import type { Verdict } from '#app/state/player.ts';
import { hasFailed } from './feedback/actions.ts';
import type { Feedback, OpenTask } from './feedback/verdict.ts';
import { type TaskContext, checkGoal, observeInputs, willHold } from './goals/check.ts';
import { type TaskCheck, checkTask } from './goals/checklist.ts';
import { type Goal, hasCondition } from './goals/goal.ts';
import type { ActionTask, Lesson } from './lesson.ts';

type Cluster = Pick<WorldClient, 'query'>;

/** After a wait of this length, something new begins: an eviction, a CronJob's run, a scale-down. */
const LONG_WAIT_US = 45_000_000;
/** These waits only repeat an attempt, so the story's outcome is still to come. */
const RETRIES: ReadonlySet<WaitReason> = new Set(['crashBackOff', 'pullBackOff']);
/** A goal's command that takes longer than this, such as `kubectl wait`, has seen a future that playback has yet to show. */
const PROMPT_US = 1_000_000;
/** A goal that holds at the end of a step this long counts at once, because the next step may undo it, as a retry ends a back-off. */
const LASTING_US = 10_000_000;

/** Only the events can show whether the student's changes are enough. */
const BEFORE_EVENTS: Feedback = { state: 'onTheWay', unmet: { condition: { events: { count: 1 } }, now: { code: 'eventsAhead' } } };

interface FeedbackOptions extends Partial<Pick<OpenTask, 'hidesCauses' | 'localLine'>> {
  /** The cluster is idle. At the deeper levels, that comes a little before the story's end. */
  readonly isQuiet?: boolean;
  /** Say only what is known without a forecast. */
  readonly isEarly?: boolean;
  /** The number of the cluster's inputs when the task opened. */
  readonly inputsAtStart?: number;
  /** The last command's output, if it has failed. The page has it before the story has reached the command's end. */
  readonly failure?: CommandOutput | undefined;
}

const isLongWait = ({ wait }: StoryStep): boolean =>
  wait !== undefined && !RETRIES.has(wait.reason) && wait.untilUs - wait.fromUs > LONG_WAIT_US;

/**
 * The playback rules for one open task.
 *
 * - A goal counts only if it also holds where the story comes to rest, unless it is passing. So pausing on the way changes no verdict.
 * - Until the goal is reached, playback goes on past an outcome if waiting will reach it.
 * - After that, and during a question, the story plays on to its outcome. It holds before a long wait, and before a step that would solve
 *   a later task. In the last task, it holds before a step that would undo a passing checklist.
 */
export class TaskPlayback {
  /** The moment at which the goal held, once the task is done. */
  solvedAt: Moment | undefined;
  /** The result of the last check, until an input or a move back outdates it. */
  lastCheck: TaskCheck | undefined;
  /** The time at which the goal was met in the checking copy of the cluster. The task is done if it still holds when playback gets there. */
  private reachedUs = Infinity;
  private checkedUs = Infinity;
  /** Whether the goal holds where the current story ends. It is kept because looking there is slow. */
  private atRest: { readonly position: number; readonly holds: boolean } | undefined;
  /** The steps that held at each check, in the order of the positions. */
  private stepHistory: readonly Pick<TaskCheck, 'at' | 'steps'>[] = [];
  /** The end of the last story step that was found harmless. The deeper levels take many beats to get there. */
  private harmlessUntil = 0;
  /** The last check found that the goal lacks a command, a fault or an answer. */
  private needsInput = false;
  /** A forecast found that waiting does not reach the goal. Forecasts are slow, so this is kept until something changes. */
  private isWaitingFutile = false;
  /** Checks run one after another, so that each can use the result of the one before. */
  private checking: Promise<void> = Promise.resolve();
  private readonly lesson: Lesson;
  private readonly at: number;
  private readonly cluster: Cluster;
  private readonly context: () => TaskContext;

  constructor(lesson: Lesson, at: number, cluster: Cluster, context: () => TaskContext) {
    this.lesson = lesson;
    this.at = at;
    this.cluster = cluster;
    this.context = context;
  }

  private get openTask(): ActionTask | undefined {
    const task = this.lesson.tasks[this.at];
    return task?.kind === 'deed' && !this.solvedAt ? task : undefined;
  }

  private get openGoal(): Goal | undefined {
    return this.openTask?.goal;
  }

  private get laterGoal(): Goal | undefined {
    const task = this.lesson.tasks.slice(this.at + 1).find((each) => each.kind === 'deed');
    // A checklist asks the student to build something, which playback cannot do for them.
    return task?.checklist ? undefined : task?.goal;
  }

  /** Drops what was foreseen. Call it after an input, and without one after a move back. */
  forget(input?: UserInput): void {
    const goal = this.openGoal;
    this.lastCheck = undefined;
    this.reachedUs = Infinity;
    this.atRest = undefined;
    this.harmlessUntil = 0;
    this.isWaitingFutile &&= input?.type === 'kubectl' && input.looks === true && goal !== undefined && !hasCondition(goal, 'ran');
  }

  /** Whether playback starts when the task opens, because the task asks only for waiting. */
  async startsByItself(): Promise<boolean> {
    const task = this.lesson.tasks[this.at];
    if (task?.kind !== 'deed' || task.solution.length > 0) return false;
    await this.check(true);
    return this.isWorthWaiting();
  }

  /** Checks the goal at the playhead, and sets `solvedAt` if the task is done. With `playhead`, a checklist is checked once per moment. */
  check(isPlaying: boolean, playhead?: Moment): Promise<void> {
    const run = (): Promise<void> => this.checkNow(isPlaying, playhead);
    this.checking = this.checking.then(run, run);
    return this.checking;
  }

  private async checkNow(isPlaying: boolean, playhead: Moment | undefined): Promise<void> {
    const task = this.openTask;
    if (!task) return;
    const last = this.lastCheck;
    const isSameMoment = last?.at.position === playhead?.position && last?.at.atUs === playhead?.atUs;
    const now = await checkTask(task, this.cluster, this.context(), !isPlaying, isSameMoment ? last : undefined);
    this.lastCheck = now;
    this.needsInput = now.needsInput;
    const { position, atUs } = now.at;
    this.stepHistory = [...this.stepHistory.filter(({ at }) => at.position < position), now];
    const hasLasted = atUs - this.checkedUs >= LASTING_US && now.seenUs - atUs <= PROMPT_US;
    this.checkedUs = atUs;

    const end = now.holds ? (await this.cluster.query({ type: 'storyEnd' })).position : undefined;
    const lasts = now.holds && (end === undefined || (await this.holdsAt(end, task)));
    if (!lasts && !(now.holds && task.isPassing)) {
      this.reachedUs = Infinity;
      return;
    }

    // A pause hastens only a verdict that is certain to come.
    this.reachedUs = Math.min(this.reachedUs, hasLasted ? atUs : now.seenUs);
    if ((isPlaying || !lasts) && atUs < this.reachedUs) return;

    // While the next goal still holds from before, the student must not be able to open that task.
    const isOver = !isPlaying && end === undefined;
    if (isOver || !(await this.laterGoalHolds(position))) this.solvedAt ??= now.at;
  }

  private async holdsAt(position: number, task: ActionTask): Promise<boolean> {
    if (this.atRest?.position === position) return this.atRest.holds;

    const holds = await willHold(task, this.cluster, this.context(), position);
    this.atRest = { position, holds };
    return holds;
  }

  /** Judges the student's work. Returns undefined in the middle of a story, and if there is neither a goal to meet nor an error. */
  async feedback(options: FeedbackOptions = {}): Promise<Feedback | undefined> {
    const { hidesCauses = false, isQuiet = false, isEarly = false, inputsAtStart = 0, localLine, failure } = options;
    const { lesson, at, cluster, openTask: task } = this;
    const context = this.context();
    const observed = await observeInputs(cluster, { ...context, fromPosition: this.solvedAt?.position ?? context.fromPosition });
    const inputs = observed.map((each) => (each.index === failure?.inputIndex ? { ...each, output: failure } : each));
    const refused = inputs.slice(-1).find((last) => hasFailed(last) && last.index >= inputsAtStart);

    // A lesson opens without the code that judges an attempt.
    if (!task) {
      const failed = localLine ?? refused;
      if (!failed || localLine?.stderr === '') return undefined;
      return (await import('./feedback/feedback.ts')).feedbackOnError(failed, { lesson, cluster });
    }

    const isDue = isQuiet || refused !== undefined || localLine !== undefined || context.answer !== undefined;
    if (!isDue && (await cluster.query({ type: 'storyEnd' })).position !== undefined) return undefined;

    const open = { lesson, at, task, cluster, context, hidesCauses, localLine };
    const { lastCheck } = this;
    if (task.tryAgain && lastCheck?.isLost && !refused && !localLine?.stderr)
      return (await import('./feedback/lost-try.ts')).feedbackOnLostTry(lastCheck, open, inputs);
    if (inputs.length === 0 && context.answer === undefined && localLine === undefined) return { state: 'untouched' };
    if (task.tryAgain === 'changes' && lastCheck?.isBeforeEvents && !refused && !localLine?.stderr) return BEFORE_EVENTS;

    const { feedbackOn, feedbackOnChecklist } = await import('./feedback/feedback.ts');
    if (task.checklist) return feedbackOnChecklist(open, inputs, this.lastCheck?.items ?? []);

    const stepsAt = (position: number): readonly boolean[] =>
      this.stepHistory.findLast((check) => check.at.position <= position)?.steps ?? [];
    return feedbackOn(open, inputs, { stepsAt, isWorthWaiting: isEarly ? undefined : () => this.isWorthWaiting() });
  }

  /**
   * Decides what follows the step that has just been shown.
   * @param isAtRest whether playback would otherwise end here
   * @param onUnsolvedRest runs before the forecast, which keeps the worker busy for a while
   */
  async afterStep(playhead: Moment, isAtRest: boolean, onUnsolvedRest?: () => Promise<void>): Promise<Verdict> {
    await this.check(!isAtRest, playhead);
    if (isAtRest && this.openTask) await onUnsolvedRest?.();
    if (isAtRest) return (await this.isWorthWaiting()) ? 'play' : 'rest';
    if (this.openGoal && this.reachedUs > playhead.atUs + PROMPT_US) return 'play';
    if (!(await this.isNextStepHarmful(playhead.position))) return 'play';

    // Playback stops here, so a passing goal has no further step in which to be seen.
    this.reachedUs = Math.min(this.reachedUs, playhead.atUs);
    await this.check(false, playhead);
    return 'hold';
  }

  private async isWorthWaiting(): Promise<boolean> {
    const task = this.openTask;
    if (!task || this.needsInput || this.isWaitingFutile) return false;
    this.isWaitingFutile = !(await willHold(task, this.cluster, this.context()));
    return !this.isWaitingFutile;
  }

  private laterContext(position: number): TaskContext {
    return { setupInputs: this.context().setupInputs, fromPosition: position };
  }

  private async laterGoalHolds(position: number): Promise<boolean> {
    const goal = this.laterGoal;
    return goal !== undefined && (await checkGoal(goal, this.cluster, this.laterContext(position))).holds;
  }

  /** Whether the next step would make the ticks of a passing checklist untrue. */
  private async undoesChecklist(position: number): Promise<boolean> {
    const task = this.lesson.tasks[this.at];
    if (task?.kind !== 'deed' || !task.isPassing || !task.checklist) return false;

    const { step } = await this.cluster.query({ type: 'nextStep' });
    return (await this.holdsAt(position, task)) && !(await this.holdsAt(step.toPosition, task));
  }

  private async isNextStepHarmful(position: number): Promise<boolean> {
    if (position < this.harmlessUntil) return false;
    if (this.at + 1 >= this.lesson.tasks.length) return this.undoesChecklist(position);
    // If the next goal holds already, only playing on can change that.
    if (await this.laterGoalHolds(position)) return false;
    const { step } = await this.cluster.query({ type: 'nextStep' });
    const goal = this.laterGoal;
    if (isLongWait(step) || (goal && (await willHold({ goal }, this.cluster, this.laterContext(position), step.toPosition)))) return true;
    this.harmlessUntil = step.toPosition;
    return false;
  }
}
