/** Reaches the tabs and tools that wait in a menu until they have something to do. The benchmarks use this too. */
import type { Locator, Page } from '@playwright/test';

/** Returns a control by its test id. If it has yet to appear on screen, this opens the menu that holds it. */
export async function reach(page: Page, testId: string): Promise<Locator> {
  const control = page.getByTestId(testId);
  const menu = page.getByTestId(testId.startsWith('view-tab-') ? 'more-views' : 'more');
  await control.or(menu).first().waitFor();

  if ((await control.count()) === 0) await menu.click();
  return control;
}

/** Clicks a tab or a tool, on screen or in its menu. */
export async function clickControl(page: Page, testId: string): Promise<void> {
  await (await reach(page, testId)).click();
}

export async function setSpeed(page: Page, pace: string): Promise<void> {
  const field = await reach(page, 'speed');
  await field.selectOption(pace);

  const menu = page.getByRole('menu');
  if ((await menu.count()) === 0) return;
  await page.keyboard.press('Escape');
  await menu.waitFor({ state: 'detached' });
}
