// Tries a task's other right solutions and its near misses, each from the moment at which the task began.
import type { SavedSession } from '#protocol/index.ts';
import { withEvents } from '../events/events.ts';
import { type TaskContext, rightAnswer } from '../goals/check.ts';
import { checkTask } from '../goals/checklist.ts';
import { type Lesson, filesBefore } from '../lesson.ts';
import { type ClusterDriver, returnTo, settle } from '#app/state/driver.ts';
import { type SolveProblem, findUnmet, lastError, refusalOf } from './problem.ts';
import { performAll, solveTask } from './solve-task.ts';

/** A near miss must still fail after this long. */
const GRACE_US = 60_000_000;

export async function tryOtherSolutions(
  lesson: Lesson,
  at: number,
  start: SavedSession,
  driver: ClusterDriver,
): Promise<readonly SolveProblem[]> {
  const task = lesson.tasks[at];
  if (task?.kind !== 'deed') return [];
  const files = filesBefore(lesson, at);
  const context: TaskContext = { setupInputs: start.inputs.length, fromPosition: 0 };
  const problems: SolveProblem[] = [];
  try {
    for (const [entry, solution] of (task.alternatives ?? []).entries()) {
      await returnTo(start, driver);
      if (await solveTask({ ...task, solution }, files, context, driver)) continue;
      const detail = await lastError(driver, start.inputs.length);
      problems.push({ task: at, code: 'alternative', entry, detail, unmet: await findUnmet(task, driver, context) });
    }
    for (const [entry, { actions, fails }] of (task.nearMisses ?? []).entries()) {
      await returnTo(start, driver);
      await performAll(withEvents(task, actions), files, driver);
      await settle(driver);
      await driver.update({ type: 'advance', us: GRACE_US, maxMessages: 300_000 });
      // A near miss cannot enter an answer, so the goal's answer counts as entered correctly.
      const { holds, items } = await checkTask(task, driver, { ...context, answer: await rightAnswer(task.goal, driver) });
      const firstUnmet = items.findIndex((item) => !item.holds) + 1;
      if (holds) problems.push({ task: at, code: 'nearMissPasses', entry });
      else if (fails !== undefined && fails !== firstUnmet)
        problems.push({ task: at, code: 'nearMissItem', entry, condition: firstUnmet - 1, unmet: await findUnmet(task, driver, context) });
    }
  } catch (error) {
    problems.push({ task: at, code: 'refused', detail: refusalOf(error) });
  }
  return problems;
}
