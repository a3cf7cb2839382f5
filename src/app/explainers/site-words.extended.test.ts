// The names of pods, and so the scheduler's choice between equal nodes, depend on the words in their template.
import { expect, test } from 'vitest';
import { CORE_TOPICS } from '#app/lessons/content/course.ts';
import { DEFAULT_CHOICES } from '#app/lessons/site/site.ts';
import { playExplainer } from '#testing/explainers.ts';
import { readExplainer } from '../../../tools/explainer-files.ts';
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
