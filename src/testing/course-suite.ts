// The tests of a lesson. They run in a row, and check a goal only once at the moments that they have in common.
// STRAY_SEEDS=1-10 runs more seeds.
import { afterAll, describe, expect, test } from 'vitest';
import type { Lesson } from '#app/lessons/lesson.ts';
import { variantId } from '#app/lessons/variant.ts';
import { findFeedbackProblems } from './feedback-problems.ts';
import { MAIN_LESSON_IDS, findLessonProblems } from './lesson-problems.ts';
import { SharedAnswers } from './shared-answers.ts';
import { strayThrough } from './straying.ts';
import { isInShare } from './test-share.ts';

const [first = 1, last = first] = (process.env['STRAY_SEEDS'] ?? '1').split('-').map(Number);
const SEEDS = Array.from({ length: last - first + 1 }, (_, index) => first + index);

/** The last project tries some twenty solutions under traffic. */
const TIMEOUT_MS = 900_000;

/** Only Vite can load the built-in lessons, so the test file passes this in. */
type FindLesson = (id: string) => Lesson | undefined;

/** Every lesson is played to its end. Only those in this run's share are also played with slips and strays. */
function testLesson(lesson: Lesson, index: number, findLesson: FindLesson): void {
  const { id, hasVariants, tasks } = lesson;
  const answers = new SharedAnswers();
  afterAll(() => answers.clear());

  const variant = hasVariants ? findLesson(variantId(id, 1)) : undefined;
  const played = [...(MAIN_LESSON_IDS.includes(id) ? [] : [lesson]), ...(variant ? [variant] : [])];
  test.each(played)('$id plays to its end, with sound captions', { timeout: TIMEOUT_MS }, async (each) => {
    expect(await findLessonProblems(each, { experiments: each !== variant }, answers)).toEqual([]);
  });

  test.runIf(isInShare(index)).each(SEEDS)(
    'no look, given command or correct step is called a miss, and a slip gets one verdict whose Fix works (seed %i)',
    { timeout: TIMEOUT_MS },
    async (seed) => {
      expect(await findFeedbackProblems(lesson, seed + id.length, answers)).toEqual([]);
    },
  );

  test.runIf(isInShare(index)).each(SEEDS)(
    'a student who strays in every task finishes with full marks (seed %i)',
    { timeout: TIMEOUT_MS },
    async (seed) => {
      expect(await strayThrough(lesson, seed + id.length, answers)).toEqual(tasks.map(() => true));
    },
  );
}

/** Tests the lessons with odd or with even numbers. The course is in two test files, so that two cores can share it. */
export function testCourse(numbers: 'odd' | 'even', course: readonly Lesson[], findLesson: FindLesson): void {
  const lessons = course.filter((_lesson, index) => index % 2 === (numbers === 'odd' ? 0 : 1));
  describe.each(lessons.map((lesson, index) => [lesson.id, lesson, index] as const))('%s', (_id, lesson, index) => {
    testLesson(lesson, index, findLesson);
  });
}
