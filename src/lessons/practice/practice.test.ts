import { expect, test } from 'vitest';
import { hostDriver } from '../../server/host-driver.ts';
import { builtInLesson } from '../content/built-in.ts';
import { CORE_PATH, LESSON_IDS } from '../content/course.ts';
import { type Deed, type Lesson, progressAt } from '../lesson.ts';
import { lessonFor } from '../lookup.ts';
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
  expect(items.every(({ id }) => CORE_PATH.includes(lessonToRepeat(id) ?? ''))).toBe(scope === 'core');
});

test('a solution counts even if the student moves on before it takes effect', async () => {
  const lesson = builtInLesson('challenge-release.v2') as Lesson;
  const driver = hostDriver();
  await setUp(lesson, driver);
  await performAll((lesson.tasks[0] as Deed).solution, lesson.files, driver);
  const attempt = { student: '', session: await driver.save(), progress: progressAt(lesson, 0) };
  expect(await resultOf(lesson, attempt, driver)).toEqual({ verdict: 'solved' });
});
