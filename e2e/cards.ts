// Reaches the controls that wait for their card.
import type { Locator, Page } from '@playwright/test';

/** Focuses the card that holds a link or a button, which shows it. */
export async function revealed(page: Page, testId: string): Promise<Locator> {
  const control = page.getByTestId(testId);
  await page.locator('section[data-shape]', { has: control }).locator('button[data-heading]').first().focus();
  return control;
}
