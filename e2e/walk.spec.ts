import { readFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from './support.ts';
import { walk } from './walk/course.ts';
import { findIllegibleText } from './walk/legibility.ts';
import { installProbe } from './walk/probe.ts';
import { illegibleOf, problemsOf } from './walk/record.ts';

test.describe.configure({ mode: 'parallel', timeout: 600_000 });
test.use({ viewport: { width: 1366, height: 768 }, contextOptions: { reducedMotion: 'reduce' } });

const WALKS = [
  { id: 'a-silent-part', language: 'zh-CN', uses: 'the terminal and the Faults menu' },
  { id: 'weave', language: 'en', uses: 'command buttons and a typed answer' },
] as const;

for (const { id, language, uses } of WALKS) {
  test(`a student finishes ${id} in ${language}, with ${uses}`, async ({ page }, { outputDir }) => {
    await installProbe(page);
    // `npm run walk` plays at normal speed, which is mostly the time for reading the captions.
    await page.addInitScript(() => sessionStorage.setItem('wheelhouse.pace', 'beats 16'));
    const report = await walk(page, id, language, outputDir);
    expect([...problemsOf(report), ...illegibleOf(report)]).toEqual([]);
    expect(report.tasks[0]?.captions.filter(({ code }) => code !== '')).not.toEqual([]);
  });
}

test('a story gets a screenshot at every step, and a blind copy whose key is right', async ({ page }, { outputDir }) => {
  await installProbe(page);
  const report = await walk(page, 'story-pending', 'en', outputDir, { isBlind: true });
  expect(problemsOf(report)).toEqual([]);
  const steps = report.tasks[0]?.stepScreenshots ?? [];
  expect(steps.slice(0, 2).map(({ caption }) => caption.code)).toEqual(['submit', 'store']);
  expect(steps.at(-1)?.caption.code).toBe('stuckUnschedulable');

  const readLines = (path: string): string[] => readFileSync(join(outputDir, path), 'utf8').trim().split('\n');
  const key = readLines('story-pending/blind-key.txt').map((line) => line.split(' '));
  expect(key).toHaveLength(steps.length);
  expect(new Set(readdirSync(join(outputDir, 'blind/story-pending')))).toEqual(
    new Set(['captions.txt', ...key.map(([picture]) => picture)]),
  );
  for (const [, label, screenshot] of key) {
    const step = steps.find((each) => each.screenshot === screenshot);
    expect(readLines('blind/story-pending/captions.txt')).toContain(`${label}: ${step?.caption.text}`);
  }
});

test('the walk finds covered, cut, off-screen and small text, and passes readable text', async ({ page }) => {
  await page.setContent(`<div id="view-panel" style="height: 300px; overflow: hidden; font-size: 14px">
    <p>readable</p>
    <p data-subject style="width: 30px; overflow: hidden; white-space: nowrap">a name that is too long</p>
    <p style="scale: 0.8">shrunk</p>
    <p style="position: relative"><span>behind a card</span><b style="position: absolute; inset: 0; background: white; pointer-events: none"></b></p>
    <p style="width: 1px; height: 1px; overflow: hidden">for screen readers</p>
    <p data-subject style="margin-top: 400px">below</p>
  </div>`);
  expect(await findIllegibleText(page, 12)).toEqual([
    { fault: 'cut', text: 'a name that is too long', isSubject: true },
    { fault: 'too small', text: 'shrunk', isSubject: false },
    { fault: 'covered', text: 'behind a card', isSubject: false },
    { fault: 'off-screen', text: 'below', isSubject: true },
  ]);
});
