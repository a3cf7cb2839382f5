import type { Page } from '@playwright/test';
import type { Language } from '../src/i18n/index.ts';
import { scheduling } from '../src/lessons/demos/scheduling.ts';
import type { DemoScript } from '../src/lessons/demos/script.ts';
import { services } from '../src/lessons/demos/services.ts';
import { clickOnce, pictureShare, presentDemo, stopOf } from './demo-stops.ts';
import { expect, expectAccessible, test } from './support.ts';
import { findIllegibleText } from './walk/legibility.ts';

test.use({ contextOptions: { reducedMotion: 'reduce' } });

async function expectReadable(page: Page, stop: string, closing: string): Promise<void> {
  const isQuestion = stop.includes('question');
  const isChapterEnd = !isQuestion && (await page.getByTestId('demo-strip').getAttribute('data-steps-left')) === null;
  await expect(page.getByTestId('narrator')).toBeVisible({ visible: !isQuestion });
  if (isChapterEnd) await expect(page.getByTestId('narrator')).toHaveText(closing);
  else await expect(page.getByTestId('demo-answer')).toHaveCount(0);
  await expect(page.locator('#view-panel').locator('[data-diagram], .react-flow').first()).toBeVisible();
  await expect.poll(() => pictureShare(page), `the picture at ${stop}`).toBeGreaterThanOrEqual(isQuestion ? 0.55 : 0.7);
  await expect.poll(() => findIllegibleText(page, 18), `the text at ${stop}`).toEqual([]);
}

/** Clicks to the end and back to the first chapter, through the same stops. `expectStep` checks the picture at a step of chapter 3. */
async function clickThrough(
  page: Page,
  { id, chapters }: DemoScript,
  language: Language,
  expectStep: (step: number) => Promise<void>,
): Promise<readonly string[]> {
  await presentDemo(page, id, language);
  const stops: string[] = [];
  const click = async (key: 'PageDown' | 'PageUp'): Promise<string> => {
    const stop = await clickOnce(page, key);
    if (stop.startsWith('3-')) await expectStep(Number(stop.split('-')[2]));
    await expectReadable(page, stop, chapters[Number.parseInt(stop) - 1]?.closing[language] ?? '');
    return stop;
  };
  while (await page.getByTestId('demo-next').isEnabled()) stops.push(await click('PageDown'));
  for (const stop of stops.toReversed().slice(1)) expect(await click('PageUp')).toBe(stop);
  return stops;
}

async function expectControlsOnDemand(page: Page): Promise<void> {
  const transport = page.getByTestId('panel-timeline');
  await expect(transport).toHaveCSS('opacity', '0');
  await page.getByTestId('play').focus();
  await expect(transport).toHaveCSS('opacity', '1');
  await clickOnce(page, 'PageDown');
  await expect(transport).toHaveCSS('opacity', '0');
  await expect(async () => {
    await page.mouse.move(600, 300);
    await page.mouse.move(610, 300);
    expect(await transport.evaluate((element) => getComputedStyle(element).opacity)).toBe('1');
  }).toPass();
  await expect(transport).toHaveCSS('opacity', '0');
  await page.getByTestId('view-tab-apps').click();
  await expect(page.getByTestId('apps')).toBeVisible();
  await page.getByTestId('demo-next').click();
  await expect.poll(() => stopOf(page)).toBe('3-question-0');
}

test('a clicker steps through scheduling decisions in both directions, and the controls appear on demand', async ({ page }) => {
  test.slow();
  const stops = await clickThrough(page, scheduling, 'en', async (step) => {
    await expect(page.getByTestId('decision-node-node-2')).toHaveAttribute('data-verdict', step === 0 ? 'pending' : 'rejected');
    await expect(page.locator('[data-verdict=chosen]')).toHaveCount(Number(step === 3));
  });
  expect(stops.slice(2, 6)).toEqual(['3-question-0', '3-done-1', '3-done-2', '3-done-3']);
  await expectControlsOnDemand(page);
  await expectAccessible(page);
  // Presses that arrive before the picture has been drawn count too.
  for (let presses = 0; presses < 5; presses++) await page.keyboard.press('PageDown');
  await expect.poll(() => stopOf(page)).toBe('4-done-1');
  await page.getByTestId('presenter').click();
  await expect(page.getByTestId('play')).toBeInViewport({ ratio: 0.9 });
});

test('a clicker moves a packet along its path in both directions', async ({ page }) => {
  test.slow();
  const stops = await clickThrough(page, services, 'zh-CN', (step) =>
    expect(page.getByTestId('packet-hop').nth(step)).toHaveAttribute('aria-current', 'step'),
  );
  expect(stops).toEqual(expect.arrayContaining(['3-done-0', '3-done-4']));
});
