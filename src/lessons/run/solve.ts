// Solves a lesson without the page: each goal must fail when its task begins, and hold after the task's solution.
import type { FileText, SavedSession } from '../../protocol/index.ts';
import type { LessonProgress, TaskRecord } from '../../state/clusters/cluster.ts';
import { WorldFailure } from '../../state/worker-client.ts';
import { type TaskContext, checkGoal, contextOf, rightAnswer } from '../goals/check.ts';
import { type Act, type Deed, type Lesson, filesAfter, filesBefore, inputOf, progressAt } from '../lesson.ts';
import { type ClusterDriver, settle } from './driver.ts';

/** Twenty virtual minutes: long enough for pods to leave a dead node, and for images and back-offs. */
const STEPS_MAX = 80;
const STEP_US = 15_000_000;
/** Limits the wait in a cluster that never becomes idle. */
const MESSAGES_MAX = 300_000;

export interface SolveProblem {
  /** The task's index; -1 for the set-up. */
  readonly task: number;
  /** `early`: the goal holds before any action. `unsolved`: the solution does not reach it. `refused`: an action was rejected. */
  readonly code: 'early' | 'unsolved' | 'refused';
  /** The reason why an action was rejected, or the output of a failed set-up or solution command. */
  readonly detail?: string;
}

export interface Solved {
  readonly problems: readonly SolveProblem[];
  /** The session and progress of a student who followed the solutions. */
  readonly session: SavedSession;
  readonly progress: LessonProgress;
}

async function perform(act: Act, files: readonly FileText[], driver: ClusterDriver): Promise<void> {
  await driver.update({ type: 'input', input: inputOf(act, files) });
}

/** Returns the record of a solved task, or undefined if the goal is not reached in time. */
async function solveTask(
  task: Deed,
  start: readonly FileText[],
  context: TaskContext,
  driver: ClusterDriver,
): Promise<TaskRecord | undefined> {
  let files = start;
  for (const [index, act] of task.solution.entries()) {
    if (index > 0) await settle(driver);
    await perform(act, files, driver);
    files = filesAfter(files, act);
  }
  for (let step = 0, messages = 0; step < STEPS_MAX && messages < MESSAGES_MAX; step++) {
    const { beatCount, memoryPause } = await driver.update({ type: 'advance', us: STEP_US, maxMessages: MESSAGES_MAX });
    messages += memoryPause ? MESSAGES_MAX : beatCount;
    const answer = await rightAnswer(task.goal, driver);
    const { holds, at } = await checkGoal(task.goal, driver, { ...context, answer });
    if (holds) return { solvedAt: at, ...(answer !== undefined && { answer }) };
  }
  return undefined;
}

/** Returns the error of the last command that failed, which usually explains why a task was not solved. */
async function lastError(driver: ClusterDriver): Promise<string | undefined> {
  const { inputs } = await driver.query({ type: 'observe', queries: [], fromInput: 0, fromPosition: 0, outputs: true });
  return inputs.findLast(({ output }) => output?.exitCode)?.output?.stderr.trim();
}

/** Boots a lesson's cluster and runs its set-up. */
export async function setUp(lesson: Lesson, driver: ClusterDriver): Promise<void> {
  await driver.open(lesson.config, undefined);
  for (const act of lesson.before) {
    await perform(act, lesson.files, driver);
    const { memoryPause } = await settle(driver);
    if (memoryPause) throw new WorldFailure({ type: 'failure', what: 'memoryBudget', detail: '' });
  }
}

export async function solveLesson(lesson: Lesson, driver: ClusterDriver): Promise<Solved> {
  const problems: SolveProblem[] = [];
  const records: TaskRecord[] = [];
  let at = -1;
  try {
    await setUp(lesson, driver);
    for (const task of lesson.tasks) {
      const context = contextOf(lesson, records, ++at);
      if (task.kind !== 'deed') {
        records.push(task.kind === 'question' ? { choices: [task.options.findIndex(({ right }) => right)] } : {});
        continue;
      }
      if ((await checkGoal(task.goal, driver, context)).holds) problems.push({ task: at, code: 'early' });
      const record = await solveTask(task, filesBefore(lesson, at), context, driver);
      if (!record) {
        problems.push({ task: at, code: 'unsolved', detail: await lastError(driver) });
        break;
      }
      records.push(record);
    }
  } catch (error) {
    if (!(error instanceof WorldFailure)) throw error;
    problems.push({ task: at, code: 'refused', detail: error.message.split('\n')[0] });
  }
  // A cluster that failed to boot has nothing to save.
  const unopened: SavedSession = { version: 2, config: lesson.config, inputs: [], position: 0, nowUs: 0 };
  const session = await driver.save().catch(() => unopened);
  return { problems, session, progress: { ...progressAt(lesson, records.length), records } };
}
