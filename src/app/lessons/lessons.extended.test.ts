import { expect, test } from 'vitest';
import { MAIN_LESSON_IDS, findLessonProblems } from '#testing/lesson-problems.ts';
import { builtInLesson } from './content/built-in.ts';
import { LESSONS } from './content/index.ts';
import { variantId } from './variant.ts';

const OTHER_LESSONS = LESSONS.filter(({ id }) => !MAIN_LESSON_IDS.includes(id));
const VARIANTS = LESSONS.filter(({ hasVariants }) => hasVariants).flatMap(({ id }) => builtInLesson(variantId(id, 1)) ?? []);

test.each([...OTHER_LESSONS, ...VARIANTS].map((lesson) => [lesson.id, lesson] as const))(
  '%s plays to its end, with sound captions',
  async (_id, lesson) => {
    expect(await findLessonProblems(lesson, { experiments: !VARIANTS.includes(lesson) })).toEqual([]);
  },
  // The last project tries some twenty solutions under traffic.
  600_000,
);
