// Measures when a first visit on a classroom network shows the first screen, in turns with a visit that applies the default file.
import type { Browser } from '@playwright/test';
import { gzippedKiB } from '../tools/download-limits.ts';
import { OUT_DIR, TIMEOUT_MS, VIEWPORT, withBrowser } from './browser.ts';
import { firstApplySeconds } from './first-minute.ts';
import { type Reading, median } from './lib.ts';
import { ENCODINGS, SlowLink } from './slow-link.ts';
import { withWheelhouse } from './wheelhouse-command.ts';

const ROUNDS = 3;

async function firstScreenSeconds(browser: Browser, link: SlowLink): Promise<number> {
  const page = await browser.newPage({ viewport: VIEWPORT, locale: 'en-GB' });
  try {
    await page.goto(await link.start(), { waitUntil: 'commit' });
    // The page is blank until the first screen, which is drawn in one frame.
    const isPainted = (): boolean => performance.getEntriesByName('first-contentful-paint').length > 0;
    await page.waitForFunction(isPainted, null, { timeout: TIMEOUT_MS, polling: 500 });
    if (!(await page.getByTestId('still').isVisible())) throw new Error('the page shows no first screen');

    const shownMs = await page.evaluate(() => performance.getEntriesByName('first-contentful-paint')[0]?.startTime ?? NaN);
    return shownMs / 1000;
  } finally {
    await page.close();
    link.stop();
  }
}

export function firstScreen(): Promise<Reading> {
  return withBrowser((browser) =>
    withWheelhouse(OUT_DIR, async (url) => {
      const screenSeconds: number[] = [];
      const applySeconds: number[] = [];
      for (let round = 0; round < ROUNDS; round++) {
        applySeconds.push(await firstApplySeconds(browser, new SlowLink(url, ENCODINGS.gzip)));
        screenSeconds.push(await firstScreenSeconds(browser, new SlowLink(url, ENCODINGS.gzip)));
      }

      const share = median(screenSeconds) / median(applySeconds);
      return {
        value: gzippedKiB(OUT_DIR, ['index.html']),
        further: [
          {
            name: 'slow link: time to the first screen, against the first Apply’s answer',
            value: share,
            unit: '×',
            better: 'lower',
            limit: 0.2,
          },
        ],
      };
    }),
  );
}
