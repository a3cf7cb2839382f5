/** Visits the stops of a ready demo on a projector, with the clicker alone. */
import { type Page, expect } from '@playwright/test';

const PROJECTOR = { width: 1280, height: 720 } as const;
const SLOW = { timeout: 180_000 };

/** Names the stop as in `3-question-0`: its chapter, phase and step. Returns '' between stops. */
export function stopOf(page: Page): Promise<string> {
  return page.evaluate(() => {
    const { chapter, phase, step, moving } = document.querySelector<HTMLElement>('[data-testid=demo-strip]')?.dataset ?? {};
    return moving || !chapter ? '' : `${chapter}-${phase}-${step}`;
  });
}

export async function expectStop(page: Page, chapter: number, phase = 'done'): Promise<void> {
  const strip = page.locator(`[data-testid=demo-strip][data-chapter="${chapter}"][data-phase=${phase}]:not([data-moving])`);
  await expect(strip).toBeVisible({ timeout: 60_000 });
}

export async function presentDemo(page: Page, id: string, language: string): Promise<void> {
  await page.setViewportSize(PROJECTOR);
  await page.addInitScript(() => sessionStorage.setItem('wheelhouse.pace', 'beats 64'));
  await page.goto(`./?demo=${id}&lang=${language}&presenter=on`);
  await expect.poll(() => stopOf(page), SLOW).toBe('0-done-0');
}

/** Presses a key of the clicker, and returns the stop that it leads to. */
export async function clickOnce(page: Page, key: 'PageDown' | 'PageUp'): Promise<string> {
  const before = await stopOf(page);
  await page.keyboard.press(key);
  await expect.poll(async () => (await stopOf(page)) || before, { ...SLOW, intervals: [150] }).not.toBe(before);
  return stopOf(page);
}

/** The lines or the output above the view are part of the picture, and so are the knobs beside it. */
export async function pictureShare(page: Page): Promise<number> {
  const { width = 0, height = 0 } = (await page.locator('#view-panel').boundingBox()) ?? {};
  const excerptHeight = await page.evaluate(() => document.getElementById('demo-excerpt')?.clientHeight ?? 0);
  const knobsWidth = await page.evaluate(() => document.querySelector('[data-testid=demo-knobs]')?.clientWidth ?? 0);
  return ((width + knobsWidth) * (height + excerptHeight)) / (PROJECTOR.width * PROJECTOR.height);
}
