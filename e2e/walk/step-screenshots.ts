/** Takes the screenshot of one story step. */
import { join } from 'node:path';
import type { Page } from '@playwright/test';
import type { Caption } from './probe.ts';
import { type Look, lookNow } from './screens.ts';

export interface StepScreenshot extends Look {
  readonly caption: Caption;
}

/** Longer than one wave of arrows, so that the gap between two waves is not taken for the end. */
const QUIET_MS = 800;
/** Some steps never stand still. During playback, the wait must also end before the step does. */
const LIMIT_MS = { paused: 6000, playing: 1500 };

/** Waits until the DOM has stopped changing and the simulator has answered. Unlike `settled`, it requests no frames, which saves CPU. */
async function waitForStillPicture(page: Page): Promise<void> {
  await page.evaluate(
    async ([quietMs, limitMs]) => {
      const isPlaying = document.querySelector('[data-testid=play][data-playing]') !== null;
      let changedMs = performance.now();
      const deadlineMs = changedMs + (isPlaying ? limitMs.playing : limitMs.paused);
      const observer = new MutationObserver(() => void (changedMs = performance.now()));
      observer.observe(document.body, { subtree: true, childList: true, attributes: true, characterData: true });
      while (performance.now() < Math.min(changedMs + quietMs, deadlineMs)) {
        await new Promise((resolve) => setTimeout(resolve, 100));
        const isAnimated = document
          .getAnimations()
          .some(({ playState, effect }) => playState === 'running' && effect?.getComputedTiming().endTime !== Infinity);
        if (isAnimated || walkProbe.isBusy()) changedMs = performance.now();
      }
      observer.disconnect();
    },
    [QUIET_MS, LIMIT_MS] as const,
  );
}

export async function takeStepScreenshot(page: Page, folder: string, number: number): Promise<StepScreenshot> {
  await waitForStillPicture(page);
  const caption = await page.evaluate(() => walkProbe.caption());
  const name = `${String(number).padStart(2, '0')}.png`;
  await page.screenshot({ path: join(folder, name) });
  return { ...(await lookNow(page, name)), caption };
}
