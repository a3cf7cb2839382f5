import { expect, test } from 'vitest';
import { strayThrough } from '#testing/straying.ts';
import { LESSONS } from './content/index.ts';

const [first = 1, last = first] = (process.env['STRAY_SEEDS'] ?? '1').split('-').map(Number);
const SEEDS = Array.from({ length: last - first + 1 }, (_, index) => first + index);

test.each(SEEDS.flatMap((seed) => LESSONS.map((lesson) => [lesson.id, seed, lesson] as const)))(
  'a student who strays in every task finishes %s with full marks (seed %i)',
  async (id, seed, lesson) => {
    expect(await strayThrough(lesson, seed + id.length)).toEqual(lesson.tasks.map(() => true));
  },
  600_000,
);
