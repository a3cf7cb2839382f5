// Carries out a task's solution, and waits for its goal.
import type { FileText } from '#protocol/index.ts';
import type { TaskRecord } from '#app/state/clusters/cluster.ts';
import { withEvents } from '../events/events.ts';
import { type TaskContext, rightAnswer } from '../goals/check.ts';
import { checkTask, holdsAtRest } from '../goals/checklist.ts';
import { type Act, type ActionTask, filesAfter, inputOf } from '../lesson.ts';
import { type ClusterDriver, settle } from '#app/state/driver.ts';

/** Twenty virtual minutes: long enough for pods to leave a dead node, and for images and back-offs. */
const STEPS_MAX = 80;
const STEP_US = 15_000_000;
/** Limits the wait in a cluster that never becomes idle. */
const MESSAGES_MAX = 300_000;

/** Performs actions in turn. The cluster settles between them, but not after the last. */
export async function performAll(acts: readonly Act[], start: readonly FileText[], driver: ClusterDriver): Promise<void> {
  let files = start;
  for (const [index, act] of acts.entries()) {
    if (index > 0) await settle(driver);
    await driver.update({ type: 'input', input: inputOf(act, files) });
    files = filesAfter(files, act);
  }
}

/** Returns the record of a solved task, or undefined if the goal is not reached in time. */
export async function solveTask(
  task: ActionTask,
  files: readonly FileText[],
  context: TaskContext,
  driver: ClusterDriver,
): Promise<TaskRecord | undefined> {
  await performAll(withEvents(task, task.solution), files, driver);
  for (let step = 0, messages = 0; step < STEPS_MAX && messages < MESSAGES_MAX; step++) {
    const { beatCount, memoryPause } = await driver.update({ type: 'advance', us: STEP_US, maxMessages: MESSAGES_MAX });
    messages += memoryPause ? MESSAGES_MAX : beatCount;
    const answer = await rightAnswer(task.goal, driver);
    const { holds, at } = await checkTask(task, driver, { ...context, answer });
    const counts = holds && (task.isPassing || (await holdsAtRest(task, driver, { ...context, answer })));
    if (counts) return { solvedAt: at, ...(answer !== undefined && { answer }) };
  }
  return undefined;
}
