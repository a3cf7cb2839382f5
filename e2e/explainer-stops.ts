/** Visits the stops and choices of an explainer, as a reader does. */
import { type Page, expect } from '@playwright/test';
import { NEW_PODS, targetSelector } from '#app/explainers/targets.ts';

const SLOW = { timeout: 180_000 };
const AT_REST = ':is([data-status=shown], [data-status=failed])';

/** Waits until a stop is on screen. Returns whether its motion waits for the reader or plays. */
export async function isBeforeEnd(page: Page, stop: number, choice = 1): Promise<boolean> {
  const figure = `[data-testid=explainer-figure][data-stop="${stop}"][data-choice="${choice}"]:not([data-behind])`;
  await page.locator(`${figure}:is(${AT_REST}, [data-status=moving][data-before-end])`).waitFor(SLOW);
  return page.locator(`${figure}[data-before-end]`).isVisible();
}

/** Waits until the picture rests at the end of a paragraph and a choice, which count from 1. It skips the question and the motion. */
export async function expectStop(page: Page, stop: number, choice = 1): Promise<void> {
  const figure = `[data-testid=explainer-figure][data-stop="${stop}"][data-choice="${choice}"]`;
  await isBeforeEnd(page, stop, choice);
  if (await page.locator(`${figure}[data-asking]`).isVisible()) {
    await page.locator('[data-testid=explainer-stop][aria-current]').getByTestId('poll-skip').click();
    await page.locator(`${figure}[data-asking]`).waitFor({ state: 'detached' });
  }

  // A real key press would move the focus to the handle.
  if (await isBeforeEnd(page, stop, choice)) await page.getByTestId('time-handle').dispatchEvent('keydown', { key: 'End' });
  await page.locator(`${figure}:not([data-before-end])${AT_REST}`).waitFor(SLOW);
  expect(await page.getByTestId('explainer-failure').allTextContents()).toEqual([]);

  // The trials begin once their stop is shown.
  await page
    .locator('[data-testid=trials-start], [data-testid=trials-outdated]:not(:empty), [data-testid=trials][data-status=running]')
    .waitFor({ state: 'detached', ...SLOW });
}

/** Reads an explainer from its first paragraph to its last. */
export async function readToEnd(page: Page, paragraphCount: number): Promise<void> {
  await expectStop(page, 1);
  for (let stop = 2; stop <= paragraphCount; stop++) {
    await page.getByTestId('explainer-next').click();
    await expectStop(page, stop);
  }
}

/** Lists the targets of the current paragraph's names that are not in the picture. Any pod counts for `newPods`. */
export async function missingTargets(page: Page): Promise<readonly string[]> {
  const names = page.locator('[data-testid=explainer-stop][aria-current] [data-targets]');
  const targets = await names.evaluateAll((all: HTMLElement[]) => all.flatMap(({ dataset }) => dataset['targets']?.split(' ') ?? []));

  const missing: string[] = [];
  for (const target of targets) {
    const selector = targetSelector([target === NEW_PODS ? 'pods/*' : target], []);
    if ((await page.getByTestId('explainer-figure').locator(`${selector}:visible`).count()) === 0) missing.push(target);
  }
  return missing;
}
