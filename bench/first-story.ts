// Measures the page's start-up, and the long frames of the first story on a slow computer.
import type { Browser, Page } from '@playwright/test';
import { againstBaseline } from './baseline.ts';
import { OUT_DIR, TIMEOUT_MS, VIEWPORT, waitUntilStarted, withBrowser } from './browser.ts';
import { median } from './lib.ts';
import type { Reading } from './lib.ts';

const VISITS = 3;
const SLOWDOWN = 4;
const LONG_FRAME_MS = 100;
const better = 'lower';

async function withPage<T>(browser: Browser, work: (page: Page) => Promise<T>): Promise<T> {
  const page = await browser.newPage({ viewport: VIEWPORT, locale: 'en-GB', serviceWorkers: 'block' });
  page.setDefaultTimeout(TIMEOUT_MS);
  try {
    return await work(page);
  } finally {
    await page.close();
  }
}

interface TimedFrame {
  readonly ms: number;
  /** Something was travelling at its start, and still was at its end. */
  readonly isInTravel: boolean;
}

/** Runs in the page. Presses Apply, and records the time between frames until a second after the outcome has appeared. */
function playFirstStory(): Promise<TimedFrame[]> {
  return new Promise((resolve) => {
    const frames: TimedFrame[] = [];
    let [beforeMs, endMs] = [performance.now(), Infinity];
    let wasTravelling = false;

    const onFrame = (nowMs: number): void => {
      const isTravelling = document.querySelector('[data-testid=time-handle]:is([data-phase=travels], [data-phase=reports])') !== null;
      frames.push({ ms: nowMs - beforeMs, isInTravel: wasTravelling && isTravelling });
      beforeMs = nowMs;
      wasTravelling = isTravelling;

      if (endMs === Infinity && document.querySelector('[data-testid=narrator][data-step=doneRunning]')) endMs = nowMs + 1000;
      if (nowMs < endMs) requestAnimationFrame(onFrame);
      else resolve(frames);
    };
    requestAnimationFrame(onFrame);
    document.querySelector<HTMLElement>('[data-testid=apply]')?.click();
  });
}

/** Lists the long frames of one visit. It needs only test ids that the baseline has too. */
function listLongFrames(browser: Browser, url: string): Promise<readonly TimedFrame[]> {
  return withPage(browser, async (page) => {
    await page.goto(url);
    await waitUntilStarted(page);

    const devTools = await page.context().newCDPSession(page);
    await devTools.send('Emulation.setCPUThrottlingRate', { rate: SLOWDOWN });
    return (await page.evaluate(playFirstStory)).filter(({ ms }) => ms > LONG_FRAME_MS);
  });
}

export async function firstStoryFrames(): Promise<Reading> {
  const countsInTravel: number[] = [];
  const { value, further } = await againstBaseline('first story: frames over 100 ms', async (browser, url, site) => {
    const frames = await listLongFrames(browser, url);
    if (site === OUT_DIR) countsInTravel.push(frames.filter(({ isInTravel }) => isInTravel).length);
    return frames.length;
  });

  const name = 'first story: frames over 100 ms while a message travels';
  return { value, further: [...further, { name, value: median(countsInTravel), unit: 'frames', limit: 0, better }] };
}

/** Runs in the page. Measures every frame, and marks those in which the editor shows the file. */
function markStartUp(): void {
  let beforeMs = performance.now();
  const onFrame = (nowMs: number): void => {
    performance.measure('frame', { start: beforeMs, end: Math.max(beforeMs, nowMs) });
    beforeMs = nowMs;
    if (document.querySelector('[data-testid=monaco-editor] .view-line')) performance.mark('editor');
    requestAnimationFrame(onFrame);
  };
  requestAnimationFrame(onFrame);
}

/** Measures the time until the editor shows the first file, and the longest frame of the start-up, at the computer's own speed. */
export function startUp(): Promise<Reading> {
  return withBrowser(async (browser, url) => {
    const visits: { readonly editorMs: number; readonly longestMs: number }[] = [];
    for (let visit = 0; visit < VISITS; visit++) {
      const times = await withPage(browser, async (page) => {
        await page.addInitScript(markStartUp);
        await page.goto(url);
        await waitUntilStarted(page);
        return page.evaluate(() => ({
          editorMs: performance.getEntriesByName('editor')[0]?.startTime ?? NaN,
          longestMs: Math.max(...performance.getEntriesByName('frame').map(({ duration }) => duration)),
        }));
      });
      visits.push(times);
    }

    const longest = median(visits.map(({ longestMs }) => longestMs));
    return {
      value: median(visits.map(({ editorMs }) => editorMs)) / 1000,
      further: [{ name: 'start-up: longest frame', value: longest, unit: 'ms', better }],
    };
  });
}
