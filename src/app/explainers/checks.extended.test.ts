// Plays each case of the core topics' checks. A case's goal holds only if its right option is right.
import { expect, test } from 'vitest';
import { CORE_TOPICS } from '#app/lessons/content/course.ts';
import { playExplainer } from '#testing/explainers.ts';
import { readCases, readExplainer } from '../../../tools/explainer-files.ts';
import { caseExplainer } from './check-case.ts';

const CASES = CORE_TOPICS.flatMap((topic) => (readCases(topic) ?? []).map((checkCase, index) => ({ topic, number: index + 1, checkCase })));

test.each(CASES)('case $number of $topic reaches its goal', async ({ topic, checkCase }) => {
  const { problems } = await playExplainer(caseExplainer(readExplainer(topic), checkCase));

  expect(problems).toEqual([]);
});
