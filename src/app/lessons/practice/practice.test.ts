import { expect, test } from 'vitest';
import { hostDriver } from '#server/host-driver.ts';
import { builtInLesson } from '../content/built-in.ts';
import { LESSON_IDS } from '../content/course.ts';
import { drillOf } from '../drills/drill.ts';
import { FAULT_KINDS, planDrill } from '../drills/plan.ts';
import { seedOf } from '../drills/seed.ts';
import { type ActionTask, type Lesson, progressAt } from '../lesson.ts';
import { isTaughtOnCorePath } from '../former-path.ts';
import { latestLessonFor, lessonFor } from '../lookup.ts';
import { performAll } from '../run/solve-task.ts';
import { setUp } from '../run/solve.ts';
import { SCOPES, drawItems } from './draw.ts';
import { EXERCISE_LESSONS, FAULT_LESSONS, lessonToRepeat } from './pool.ts';
import { resultOf } from './result.ts';

test('the pool has every challenge and puzzle with one task, and names lessons of the course', () => {
  const exercises = LESSON_IDS.filter((id) => /^(?:challenge|puzzle)-/.test(id) && builtInLesson(id)?.tasks.length === 1);
  expect(Object.keys(EXERCISE_LESSONS).toSorted()).toEqual(exercises.toSorted());
  expect(LESSON_IDS).toEqual(expect.arrayContaining([...Object.values(EXERCISE_LESSONS).flat(), ...Object.values(FAULT_LESSONS)]));
  // The panel of a test has no place for a prediction.
  for (const id of exercises) expect(builtInLesson(id)?.tasks).toMatchObject([{ kind: 'deed', predictions: [] }]);
});

test.each(SCOPES)('a seed decides eight different exercises from the %s', (scope) => {
  const items = drawItems(scope, 1);
  expect(new Set(items.flatMap((item) => lessonFor({ ...item, task: 0 }) ?? [])).size).toBe(8);
  expect(drawItems(scope, 1)).toEqual(items);
  expect(drawItems(scope, 2)).not.toEqual(items);
  expect(items.every(({ id }) => isTaughtOnCorePath(lessonToRepeat(id) ?? ''))).toBe(scope === 'core');
});

test.each(SCOPES)('undoing repairs only some drills of a test from the %s', (scope) => {
  for (let seed = 1; seed <= 50; seed++) {
    const plans = drawItems(scope, seed).flatMap(({ id, revision }) => (seedOf(id) ? planDrill(seedOf(id) ?? 0, revision) : []));
    expect(plans.filter(({ origin }) => origin !== 'rollout')).not.toEqual([]);
  }
});

test('saved work keeps its revision of a drill, and new work gets the latest', () => {
  expect(lessonFor({ id: 'drill-7', task: 0 })).toBe(drillOf(7, 1));
  expect(latestLessonFor({ id: 'drill-7', task: 0 })).toBe(drillOf(7, 2));
  expect(lessonFor({ id: 'drill-7', revision: 3, task: 0 })).toBeUndefined();
});

test('a drill that was only looked at is not tried, and an undo that does not help is a miss', async () => {
  const seed = 1 + FAULT_KINDS.findIndex((_kind, index) => planDrill(index + 1).kind === 'readinessProbe');
  const lesson = drillOf(seed);
  const driver = hostDriver();
  const verdict = async (): Promise<string> =>
    (await resultOf(lesson, { student: '', session: await driver.save(), progress: progressAt(lesson, 0) }, driver)).verdict;
  await setUp(lesson, driver);

  await driver.update({ type: 'input', input: { type: 'kubectl', args: ['get', 'pods'], files: [], looks: true } });
  await performAll([{ command: 'kubectl exec customer -- nslookup shop' }], [], driver);
  expect(await verdict()).toBe('untried');

  // The terminal records this as read-only, because it fails before it writes.
  const args = ['rollout', 'undo', 'deployment', planDrill(seed).app.name];
  await driver.update({ type: 'input', input: { type: 'kubectl', args, files: [], looks: true } });
  expect(await verdict()).toBe('missed');
});

test('a solution counts even if the student moves on before it takes effect', async () => {
  const lesson = builtInLesson('challenge-release.v2') as Lesson;
  const driver = hostDriver();
  await setUp(lesson, driver);
  await performAll((lesson.tasks[0] as ActionTask).solution, lesson.files, driver);
  const attempt = { student: '', session: await driver.save(), progress: progressAt(lesson, 0) };
  expect(await resultOf(lesson, attempt, driver)).toEqual({ verdict: 'solved' });
});
