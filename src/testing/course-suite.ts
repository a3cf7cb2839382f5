// The tests of a lesson. They run in a row, and check a goal only once at the moments that they have in common.
// STRAY_SEEDS=1-10 runs more seeds.
import { afterAll, describe, expect, test } from 'vitest';
import { CORE_PATH } from '#app/lessons/content/course.ts';
import type { Lesson } from '#app/lessons/lesson.ts';
import { LANGUAGES } from '#app/i18n/index.ts';
import { builtInLesson } from '#app/lessons/content/built-in.ts';
import { CHECK_LESSONS, LESSONS } from '#app/lessons/content/index.ts';
import { variantId } from '#app/lessons/variant.ts';
import type { StoryFrame } from '#protocol/index.ts';
import { findLessonProblems } from './lesson-problems.ts';
import { COMPONENT_TERMS, termsKnownAt, unexplainedTerms } from './path-terms.ts';
import { SharedAnswers } from './shared-answers.ts';
import { captionText } from './story.ts';
import { strayThrough } from './straying.ts';
import { isInShare } from './test-share.ts';

const [first = 1, last = first] = (process.env['STRAY_SEEDS'] ?? '1').split('-').map(Number);
const SEEDS = Array.from({ length: last - first + 1 }, (_, index) => first + index);

/** The last project tries some twenty solutions under traffic. */
const TIMEOUT_MS = 900_000;

/** Lists the terms that a task's captions show before the core path has introduced them. */
function earlyTermsInCaptions({ id, componentNames }: Lesson, task: number, frames: readonly StoryFrame[]): readonly string[] {
  const known = termsKnownAt({ lesson: id, task }, 'action');

  return LANGUAGES.flatMap((language) => {
    const texts = frames.map((frame) => captionText(frame, language, componentNames === false));
    const earlyIn = (text: string): readonly string[] =>
      unexplainedTerms(text, known, language).filter((term) => !COMPONENT_TERMS.has(term));
    return texts.flatMap((text) => earlyIn(text).map((term) => `task ${task}: ${term} in “${text}”`));
  });
}

/** Every lesson is played to its end. Only those in this run's share are also played with slips and strays. */
function testLesson(lesson: Lesson, index: number): void {
  const { id, hasVariants, tasks } = lesson;
  const seeds = isInShare(index) ? SEEDS.map((seed) => seed + id.length) : [];
  const answers = new SharedAnswers();
  afterAll(() => answers.clear());

  test('plays to its end with sound captions and verdicts, and a slip gets a Fix that works', { timeout: TIMEOUT_MS }, async () => {
    const captions = new Map<number, readonly StoryFrame[]>();
    const onFrames = (task: number, frames: readonly StoryFrame[]): void => void captions.set(task, frames);

    expect(await findLessonProblems(lesson, { experiments: true, slipSeeds: seeds, onFrames }, answers)).toEqual([]);
    if (!CORE_PATH.includes(id)) return;

    expect([...captions.values()].flat()).not.toEqual([]);
    expect([...captions].flatMap(([task, frames]) => earlyTermsInCaptions(lesson, task, frames))).toEqual([]);
  });

  const variant = hasVariants ? builtInLesson(variantId(id, 1)) : undefined;
  test.each(variant ? [variant] : [])(
    'the variant $id plays to its end with sound captions and verdicts',
    { timeout: TIMEOUT_MS },
    async (each) => {
      expect(await findLessonProblems(each, { experiments: false, slipSeeds: [] }, answers)).toEqual([]);
    },
  );

  test.each(seeds)('a student who strays in every task finishes with full marks (seed %i)', { timeout: TIMEOUT_MS }, async (seed) => {
    expect(await strayThrough(lesson, seed, answers)).toEqual(tasks.map(() => true));
  });
}

const FIRST_LESSON_IDS: readonly string[] = ['site-start', 'site-deployment'];

const coreLessons = LESSONS.filter(({ id }) => CORE_PATH.includes(id));
const otherLessons = LESSONS.filter(({ id }) => !CORE_PATH.includes(id));

/** Each group has a test file, and each lesson is in one group. The largest is divided in two, so that two cores can share it. */
const GROUPS = {
  first: coreLessons.filter(({ id }) => FIRST_LESSON_IDS.includes(id)),
  core: coreLessons.filter(({ id }) => !FIRST_LESSON_IDS.includes(id)),
  checks: CHECK_LESSONS,
  odd: otherLessons.filter((_lesson, index) => index % 2 === 0),
  even: otherLessons.filter((_lesson, index) => index % 2 === 1),
};

export function testLessons(group: keyof typeof GROUPS): void {
  describe.each(GROUPS[group].map((lesson, index) => [lesson.id, lesson, index] as const))('%s', (_id, lesson, index) => {
    testLesson(lesson, index);
  });
}
