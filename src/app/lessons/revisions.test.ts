import { readFileSync } from 'node:fs';
import { beforeAll, expect, test } from 'vitest';
import { markingDigest } from '#testing/course-rules.ts';
import { builtInLesson } from './content/built-in.ts';
import { loadEarlierRevisions } from './content/on-demand.ts';
import { CHECK_LESSONS, LESSONS } from './content/index.ts';

const RECORDED = readFileSync(new URL('content/revisions.txt', import.meta.url), 'utf8')
  .trim()
  .split('\n');

beforeAll(loadEarlierRevisions);

test('every recorded revision of a lesson is still marked by the same rules', () => {
  const found = RECORDED.map((line) => {
    const [id = '', revision] = line.split(' ');
    const lesson = builtInLesson(id, Number(revision));
    return `${id} ${lesson?.revision} ${lesson && markingDigest(lesson)}`;
  });
  expect(found).toEqual(RECORDED);
});

test('the current revision of every lesson is recorded', () => {
  const lines = [...LESSONS, ...CHECK_LESSONS].map((lesson) => `${lesson.id} ${lesson.revision} ${markingDigest(lesson)}`);
  expect(lines.filter((line) => !RECORDED.includes(line))).toEqual([]);
});
