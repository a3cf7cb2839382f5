/** Gives a lecture on a projector, with the clicker alone. */
import { type Page, expect } from '@playwright/test';

const SLOW = { timeout: 180_000, intervals: [100] };

/** Names the screen as in `pod 2-question-0`: its demo, chapter, phase and step. Returns '' between screens. */
export function screenOf(page: Page): Promise<string> {
  return page.evaluate(() => {
    const { chapter, phase, step, moving } = document.querySelector<HTMLElement>('[data-testid=demo-strip]')?.dataset ?? {};
    const demo = document.querySelector<HTMLElement>('[data-testid=lecture-position]')?.dataset['demo'];
    const lanes = document.querySelector('[data-alone=lanes]') ? ' lanes' : '';
    return moving || !demo || !chapter ? '' : `${demo} ${chapter}-${phase}-${step}${lanes}`;
  });
}

export async function openLecture(page: Page, lecture: string): Promise<void> {
  await page.setViewportSize({ width: 1280, height: 720 });
  await page.addInitScript(() => sessionStorage.setItem('wheelhouse.pace', 'beats 64'));
  await page.goto(`./?lecture=${lecture}&lang=en`);
  await expect.poll(() => screenOf(page), SLOW).toMatch(/ 0-(done|slide)-0$/);
}

/** Presses a key of the clicker, and returns the screen that it leads to. */
export async function press(page: Page, key: 'PageDown' | 'PageUp' | 'ArrowRight' | 'ArrowLeft'): Promise<string> {
  const before = await screenOf(page);
  await page.keyboard.press(key);
  await expect.poll(async () => (await screenOf(page)) || before, SLOW).not.toBe(before);
  return screenOf(page);
}

/** Presses PageDown until a screen's name matches. */
export async function pressUntil(page: Page, name: RegExp): Promise<void> {
  while (!name.test(await press(page, 'PageDown'))) expect(await screenOf(page)).not.toContain('-end-');
}
