import { expect, test } from 'vitest';
import { withWords } from '#app/explainers/site-words.ts';
import { playExplainer } from '#testing/explainers.ts';
import { readExplainer } from '../../../../tools/explainer-files.ts';
import { READY_LECTURES, READY_LECTURE_IDS } from '../lecture.ts';
import { lectureDemo } from './demo.ts';

const PARTS = READY_LECTURE_IDS.flatMap((id) => READY_LECTURES[id].map((demo, index) => [demo, id, index] as const));

test.each(PARTS)('each step of %s in the lecture %s is true with the class’s words', { timeout: 120_000 }, async (demo, id, index) => {
  const { stops, ...explainer } = lectureDemo(id, index, withWords(readExplainer(demo), 'Room 4’s "café": $1 & more'));
  const last = stops.findLastIndex(({ isDeeper }) => !isDeeper);
  const presented = stops.slice(0, last + 1).map((stop) => ({ ...stop, branches: [stop.branches[0]] as const }));

  expect((await playExplainer({ ...explainer, stops: presented })).problems).toEqual([]);
});
