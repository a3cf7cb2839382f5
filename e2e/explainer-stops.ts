/** Visits the stops and choices of an explainer, as a reader does. */
import { type Page, expect } from '@playwright/test';
import { NEW_PODS, targetSelector } from '#app/explainers/targets.ts';

/** Waits until the picture rests at a paragraph and a choice, which count from 1. It skips the paragraph's question. */
export async function expectStop(page: Page, stop: number, choice = 1): Promise<void> {
  const figure = `[data-testid=explainer-figure][data-stop="${stop}"][data-choice="${choice}"]`;
  await page.locator(`${figure}:is([data-status=shown], [data-status=failed])`).waitFor({ timeout: 180_000 });
  if (await page.locator(`${figure}[data-asking]`).isVisible()) {
    await page.locator('[data-testid=explainer-stop][aria-current]').getByTestId('poll-skip').click();
    await page.locator(`${figure}:not([data-asking]):is([data-status=shown], [data-status=failed])`).waitFor({ timeout: 180_000 });
  }
  expect(await page.getByTestId('explainer-failure').allTextContents()).toEqual([]);

  // The trials begin once their stop is shown.
  await page
    .locator('[data-testid=trials-start], [data-testid=trials-outdated]:not(:empty), [data-testid=trials][data-status=running]')
    .waitFor({ state: 'detached', timeout: 180_000 });
}

/** Reads an explainer from its first paragraph to its last. */
export async function readToEnd(page: Page, paragraphCount: number): Promise<void> {
  await expectStop(page, 1);
  for (let stop = 2; stop <= paragraphCount; stop++) {
    // A stop that asks a question takes two presses.
    while ((await page.getByTestId('explainer-figure').getAttribute('data-stop')) !== String(stop))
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
