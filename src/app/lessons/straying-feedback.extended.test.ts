import { expect, test } from 'vitest';
import { findFeedbackProblems } from '#testing/feedback-problems.ts';
import { LESSONS } from './content/index.ts';

const [first = 1, last = first] = (process.env['STRAY_SEEDS'] ?? '1').split('-').map(Number);
const SEEDS = Array.from({ length: last - first + 1 }, (_, index) => first + index);

test.each(SEEDS.flatMap((seed) => LESSONS.map((lesson) => [lesson.id, seed, lesson] as const)))(
  '%s calls no correct step a miss, and gives a slip in any task one verdict whose Fix works (seed %i)',
  async (id, seed, lesson) => {
    expect(await findFeedbackProblems(lesson, seed + id.length)).toEqual([]);
  },
  600_000,
);
