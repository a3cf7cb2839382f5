// The names of pods, and so the scheduler's choice between equal nodes, depend on the words in their template.
import { expect, test } from 'vitest';
import { CORE_TOPICS } from '#app/lessons/content/course.ts';
import { DEFAULT_CHOICES, SAMPLE_WORDS } from '#app/lessons/site/site.ts';
import { playExplainer } from '#testing/explainers.ts';
import { readExplainer } from '../../../tools/explainer-files.ts';
import { EXPLAINER_IDS } from './contents.ts';
import { withWords } from './site-words.ts';

const WORDS = process.env['SITE_WORDS'] ?? `Ada's "tea": <b>$5</b> & 茶馆 🍵`;

test.each(CORE_TOPICS)(
  'the explainer %s shows a student’s own words, and every step reaches its goal',
  { timeout: 300_000 },
  async (id) => {
    const explainer = withWords(readExplainer(id), WORDS);

    expect(JSON.stringify(explainer)).toContain(WORDS.slice(-2));
    expect(JSON.stringify({ ...explainer, cases: undefined })).not.toContain(DEFAULT_CHOICES.words);
    expect((await playExplainer(explainer)).problems).toEqual([]);
  },
);

const WITH_SITE = EXPLAINER_IDS.filter((id) => JSON.stringify(readExplainer(id)).includes(DEFAULT_CHOICES.words));

test.each(WITH_SITE)('every step of the explainer %s reaches its goal with the Chinese sample words', { timeout: 300_000 }, async (id) => {
  const explainer = withWords(readExplainer(id), SAMPLE_WORDS['zh-CN']);

  expect(JSON.stringify(explainer)).toContain(SAMPLE_WORDS['zh-CN']);
  expect((await playExplainer(explainer)).problems).toEqual([]);
});
