// Plays a built-in lesson from its start to its end, for the tests of the course.
// Node loads this file itself, with its own copies of the lazy modules.
import '#app/lessons/format/with-includes.ts';
import type { Lesson } from '#app/lessons/lesson.ts';
import { runExperiments } from '#app/lessons/run/experiment.ts';
import { tryOtherSolutions } from '#app/lessons/run/other-solutions.ts';
import { setUp } from '#app/lessons/run/solve.ts';
import type { TaskRecord } from '#app/state/clusters/cluster.ts';
import type { StoryFrame } from '#protocol/index.ts';
import { hostDriver } from '#server/host-driver.ts';
import { checkingOutcomes } from './diagnosis/red-outcomes.ts';
import { findFeedbackProblems } from './feedback-problems.ts';
import type { SharedAnswers } from './shared-answers.ts';
import { playSolution } from './solution-problems.ts';

interface TaskProblem {
  readonly task: number;
  readonly problem: unknown;
}

/** The checks that go beyond each task's solution. */
export interface LessonChecks {
  /** Whether to run each task's experiments and other solutions. */
  readonly experiments: boolean;
  /** With each seed, harmless commands and a slip are tried before the solution. */
  readonly slipSeeds: readonly number[];
  /** Receives the steps of a task's solution. Tasks count from 1. */
  readonly onFrames?: (task: number, frames: readonly StoryFrame[]) => void;
}

export async function findLessonProblems(lesson: Lesson, checks: LessonChecks, answers: SharedAnswers): Promise<readonly TaskProblem[]> {
  const found: TaskProblem[] = [];
  const records: TaskRecord[] = [];
  const report = (problems: readonly unknown[]): void => {
    found.push(...problems.map((problem) => ({ task: records.length, problem })));
  };

  const driver = answers.wrap(hostDriver());
  const experimentDriver = checkingOutcomes(answers.wrap(hostDriver()), report);
  await setUp(lesson, driver);

  for (const [at, task] of lesson.tasks.entries()) {
    records.push({});
    if (checks.experiments) {
      const start = await driver.save();
      report(await runExperiments(lesson, at, start, experimentDriver));
      report(await tryOtherSolutions(lesson, at, start, experimentDriver));
    }
    if (task.kind !== 'deed') continue;

    const run = { lesson, at, task, driver, records };
    for (const seed of checks.slipSeeds) report(await findFeedbackProblems(run, seed));

    const { problems, frames } = await playSolution(run);
    report(problems);
    checks.onFrames?.(at + 1, frames);
  }
  return found;
}
