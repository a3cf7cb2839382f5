// SITE_SEEDS=1-10 runs more seeds.
import { describe, expect, test } from 'vitest';
import { hostDriver } from '#server/host-driver.ts';
import { finishLesson, leftSiteOf, wreckedSite } from '#testing/site-path.ts';
import { builtInLesson } from '../content/built-in.ts';
import { CORE_PATH } from '../content/course.ts';
import { markSession } from '../run/mark.ts';
import { enterSite } from './entry.ts';
import { hasVisitors } from './site.ts';
import { fitSite } from './start.ts';
import { type StoredSite, withLeftSite } from './store.ts';

const [first = 1, last = first] = (process.env['SITE_SEEDS'] ?? '1').split('-').map(Number);
const SEEDS = Array.from({ length: last - first + 1 }, (_, index) => first + index);

const CHOICES = { words: `Ada's "tea": <b>$5</b> & 茶馆 🍵`, nodePort: 31_234 };
const TIMEOUT_MS = 300_000;

const visitorsWords = async (driver: ReturnType<typeof hostDriver>) =>
  (await driver.query<'traffic'>({ type: 'traffic' })).visitors.find(({ target }) => target === 'services/default/site')?.log.latest
    ?.lines[0];

test('every lesson of the core path takes place on the site', () => {
  expect(CORE_PATH.filter((id) => !builtInLesson(id)?.site)).toEqual([]);
});

describe('a student who follows the solutions', () => {
  let stored: StoredSite = { choices: CHOICES, left: {} };
  let lastWords: string | undefined;

  test.each(CORE_PATH)('enters %s with the site that they left, and finishes it', { timeout: TIMEOUT_MS }, async (id) => {
    const { lesson, source, replaced } = enterSite(builtInLesson(id)!, stored, new Set(CORE_PATH))!;
    const driver = hostDriver();
    const left = (await leftSiteOf(await finishLesson(lesson, driver), driver))!;
    // The first lesson's solution writes words, in place of which a student writes their own.
    const own = id === CORE_PATH[0] ? fitSite({ ...left, ...CHOICES }, { stage: 'pod', fixed: {} }) : left;
    stored = withLeftSite(stored, id, lesson.site!.start!, own);

    lastWords = await visitorsWords(driver);

    expect({ source, replaced }).toEqual({ source: 'own', replaced: [] });
  });

  test('finds their words in the last window', () => {
    expect(lastWords).toContain(CHOICES.words);
  });
});

describe.each(SEEDS)('with the seed %i', (seed) => {
  test.each(CORE_PATH.slice(1))('a student whose site is wrecked or missing gets through %s', { timeout: TIMEOUT_MS }, async (id) => {
    const standard = builtInLesson(id)!;
    const { stage } = standard.site!;
    const index = CORE_PATH.indexOf(id);
    const isMissing = (seed + index) % 4 === 0;
    const left = isMissing ? {} : { [CORE_PATH[index - 1]!]: wreckedSite(stage, CHOICES, seed * 100 + index) };
    const { lesson } = enterSite(standard, { choices: CHOICES, left }, new Set())!;

    const driver = hostDriver();
    const work = await finishLesson(lesson, driver);
    const { solved } = await markSession(lesson, work.session, { id, task: work.at, records: work.records }, hostDriver());

    expect(lesson.site?.start).toMatchObject(CHOICES);
    expect(solved).toEqual(lesson.tasks.map(() => true));
    expect(hasVisitors(stage) ? await visitorsWords(driver) : lesson.files[0]?.text).toContain(
      hasVisitors(stage) ? CHOICES.words : '茶馆 🍵',
    );
  });
});
