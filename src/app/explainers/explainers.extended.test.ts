import { expect, test } from 'vitest';
import { playProblems } from '#testing/explainers.ts';
import { readExplainers } from '../../../tools/explainer-files.ts';

test.each(readExplainers())('every stop and choice of $id reaches its goal', async (explainer) => {
  expect(await playProblems(explainer)).toEqual([]);
});
