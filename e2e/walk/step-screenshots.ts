/** Takes the screenshot of one story step. */
import { join } from 'node:path';
import type { Page } from '@playwright/test';
import type { Caption } from './probe.ts';
import { type Look, lookNow } from './screens.ts';
import { waitForStillPicture } from './wait.ts';

export interface StepScreenshot extends Look {
  readonly caption: Caption;
}

export async function takeStepScreenshot(page: Page, folder: string, number: number): Promise<StepScreenshot> {
  await waitForStillPicture(page);
  const caption = await page.evaluate(() => walkProbe.caption());
  const name = `${String(number).padStart(2, '0')}.png`;
  await page.screenshot({ path: join(folder, name) });
  return { ...(await lookNow(page, name)), caption };
}
