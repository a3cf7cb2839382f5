/** Waits on the page's state. Nothing here fails merely because the machine is slow. */
import { setTimeout as sleep } from 'node:timers/promises';
import type { Locator, Page } from '@playwright/test';
import { type PageState, TICKS_PER_SECOND } from './probe.ts';

const POLL_MS = 500;
/** Only a page or a simulator that hangs takes this long. */
export const HANG_MS = 10 * 60_000;
/** After this long at rest, the student does the next thing. */
const PAUSE_TICKS = 1.5 * TICKS_PER_SECOND;
/** After this long at rest, nothing more will happen. It leaves time for saving and for a download under way, which the probe cannot see. */
const STALL_TICKS = 15 * TICKS_PER_SECOND;
/** How much playback the student watches before the next action, and before giving up. */
const PATIENCE = { captions: 30, silentTicks: 15 * TICKS_PER_SECOND };
const ENDLESS = { captions: 120, silentTicks: 180 * TICKS_PER_SECOND };
/** Longer than the gap between two waves of arrows, and than the delay before a picture is fitted to a new layout. */
const STILL_TICKS = TICKS_PER_SECOND;
/** Some pictures never stand still. During playback, the wait for one must also end before its step does. */
const MOVING_TICKS = { paused: 6 * TICKS_PER_SECOND, playing: 1.5 * TICKS_PER_SECOND };

export const isPaused = ({ restTicks }: PageState): boolean => restTicks >= PAUSE_TICKS;

const exceeds = ({ captionCount, silentTicks }: PageState, limit: typeof PATIENCE): boolean =>
  captionCount > limit.captions || silentTicks > limit.silentTicks;

async function answerPrediction(page: Page): Promise<void> {
  await page.getByTestId('lesson-predict-0').click();
  await page.getByTestId('lesson-watch').click();
}

/** Watches the page until a condition holds. Throws `problem` if the page comes to rest first, or plays without end. */
export async function waitUntil(page: Page, problem: string, holds: (state: PageState) => boolean | Promise<boolean>): Promise<PageState> {
  for (const startedMs = Date.now(); Date.now() - startedMs < HANG_MS; await sleep(POLL_MS)) {
    const state = await page.evaluate(async () => {
      await globalThis.walkStepCaptured;
      return walkProbe.state();
    });
    if (state.hasPrediction) await answerPrediction(page);
    else if (await holds(state)) return state;
    else if (state.restTicks >= STALL_TICKS) throw new Error(`${problem}, and playback is at rest`);
    else if (exceeds(state, ENDLESS)) throw new Error(`${problem}, and playback does not end`);
  }
  throw new Error(`${problem}, and the page hangs`);
}

/** Watches what the last action caused, until its story ends or playback stops. */
export async function watchPlayback(page: Page): Promise<void> {
  await waitUntil(page, 'The story has no end', (state) => state.hasOutcome || isPaused(state) || exceeds(state, PATIENCE));
}

/** Waits until the DOM has stopped changing and the simulator has answered. Unlike `settled`, it requests no frames, which saves CPU. */
export async function waitForStillPicture(page: Page): Promise<void> {
  await page.evaluate(
    async ([wantedTicks, limits, tickMs]) => {
      const isPlaying = document.querySelector('[data-testid=play][data-playing]') !== null;
      const limit = isPlaying ? limits.playing : limits.paused;

      let stillTicks = 0;
      const observer = new MutationObserver(() => void (stillTicks = 0));
      observer.observe(document.body, { subtree: true, childList: true, attributes: true, characterData: true });

      for (let tick = 0; tick < limit && stillTicks < wantedTicks; tick++) {
        await new Promise((resolve) => setTimeout(resolve, tickMs));
        const isAnimated = document
          .getAnimations()
          .some(({ playState, effect }) => playState === 'running' && effect?.getComputedTiming().endTime !== Infinity);
        stillTicks = isAnimated || walkProbe.isBusy() ? 0 : stillTicks + 1;
      }
      observer.disconnect();
    },
    [STILL_TICKS, MOVING_TICKS, 1000 / TICKS_PER_SECOND] as const,
  );
}

export async function restartCounts(page: Page): Promise<void> {
  await page.evaluate(() => walkProbe.restart());
}

/** Waits for a control to appear, and returns it. */
export async function visible(locator: Locator): Promise<Locator> {
  const first = locator.first();
  await waitUntil(locator.page(), `Not on screen: ${String(locator)}`, () => first.isVisible());
  return first;
}

export async function click(locator: Locator): Promise<void> {
  const control = await visible(locator);
  // Count from here, because playback may already have ended when the click returns.
  await locator.page().evaluate(() => {
    walkProbe.unseen();
    walkProbe.restart();
  });
  await control.click();
}
