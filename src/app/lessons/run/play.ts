// Plays a lesson as the page does for a student who follows the text: story step by story step, and without ever pressing Play.
import type { StoryFrame, UserInput } from '#protocol/index.ts';
import type { TaskRecord } from '#app/state/clusters/cluster.ts';
import type { Verdict } from '#app/state/player.ts';
import { eventActsOf } from '../events/events.ts';
import { solutionInputs } from '../feedback/actions.ts';
import { type TaskContext, contextOf, rightAnswer } from '../goals/check.ts';
import { checkTask } from '../goals/checklist.ts';
import { type ActionTask, type Lesson, type Task, filesBefore, inputOf } from '../lesson.ts';
import { TaskPlayback } from '../playback-rules.ts';
import type { ClusterDriver } from '#app/state/driver.ts';
import { setUp } from './solve.ts';

/** More steps than this after one action count as playback that never stops. */
const STEPS_MAX = 150;

/** An action, or the opening of a task that asks only for waiting, and the steps until playback stopped. */
export interface PlayedAct {
  readonly input: UserInput | undefined;
  readonly frames: readonly StoryFrame[];
  /** `play` if playback did not stop. */
  readonly end: Verdict;
}

export interface PlayedTask {
  readonly at: number;
  readonly task: Task;
  readonly acts: readonly PlayedAct[];
  readonly record: TaskRecord;
  /** `early`: the goal held when the task opened. `stalled`: playback stopped without reaching it. `endless`: playback did not stop. */
  readonly problem: 'early' | 'stalled' | 'endless' | undefined;
}

/** @param isLast whether the student has nothing more to do; otherwise they act again at the first outcome */
export async function playUntilStop(
  input: UserInput | undefined,
  isLast: boolean,
  rules: TaskPlayback,
  driver: ClusterDriver,
): Promise<PlayedAct> {
  const frames: StoryFrame[] = [];
  let end: Verdict = 'play';
  for (let step = 0; step < STEPS_MAX && end === 'play'; step++) {
    const { story, position, nowUs, quiet } = await driver.update({ type: 'story', move: 'next', playing: true });
    if (story) frames.push(story);
    end = quiet && !isLast ? 'rest' : await rules.afterStep({ position, atUs: nowUs }, quiet);
  }
  if (end === 'hold') await driver.query({ type: 'storyStep' });
  return { input, frames, end };
}

/** Marks a read-only command, as the terminal does. */
export async function asTyped(input: UserInput, driver: ClusterDriver): Promise<UserInput> {
  return input.type === 'kubectl' && !(await driver.query({ ...input, type: 'look' })).changes ? { ...input, looks: true } : input;
}

/** Returns the inputs of a task's solution and of its events, in the order in which they are given. */
export function inputsWithEvents(lesson: Lesson, at: number, task: ActionTask): readonly UserInput[] {
  const events = eventActsOf(task).map((act) => inputOf(act, filesBefore(lesson, at)));
  return task.tryAgain === 'changes' ? [...solutionInputs(lesson, at), ...events] : [...events, ...solutionInputs(lesson, at)];
}

async function playActionTask(
  lesson: Lesson,
  task: ActionTask,
  records: TaskRecord[],
  driver: ClusterDriver,
): Promise<Omit<PlayedTask, 'task'>> {
  const at = records.length - 1;
  const context = (): TaskContext => contextOf(lesson, records, at);
  const rules = new TaskPlayback(lesson, at, driver, context);
  const isEarly = (await checkTask(task, driver, context())).holds;
  const acts = (await rules.startsByItself()) ? [await playUntilStop(undefined, true, rules, driver)] : [];
  const solution = inputsWithEvents(lesson, at, task);
  for (const [index, given] of solution.entries()) {
    const input = given.event ? given : await asTyped(given, driver);
    await driver.update({ type: 'input', input });
    rules.forget(input);
    acts.push(await playUntilStop(input, index === solution.length - 1, rules, driver));
  }
  records[at] = { answer: await rightAnswer(task.goal, driver) };
  await rules.check(false);
  const record = { ...records[at], solvedAt: rules.solvedAt };
  records[at] = record;
  const isEndless = acts.some(({ end }) => end === 'play');
  return { at, acts, record, problem: isEarly ? 'early' : isEndless ? 'endless' : rules.solvedAt ? undefined : 'stalled' };
}

/** Yields each task when it is done, with the cluster still at that moment. Questions and `look` tasks leave the cluster as it is. */
export async function* playLesson(
  lesson: Lesson,
  driver: ClusterDriver,
  onOpen?: (at: number) => Promise<void>,
): AsyncGenerator<PlayedTask> {
  await setUp(lesson, driver);
  const records: TaskRecord[] = [];
  for (const [at, task] of lesson.tasks.entries()) {
    await onOpen?.(at);
    records.push({});
    yield task.kind === 'deed'
      ? { task, ...(await playActionTask(lesson, task, records, driver)) }
      : { task, at, acts: [], record: {}, problem: undefined };
  }
}
