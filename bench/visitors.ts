// Measures the frames of the Cluster picture with a visitor's window, and what many steps leave behind in the DOM.
import type { Page } from '@playwright/test';
import { clickControl } from '../e2e/controls.ts';
import { expectStop } from '../e2e/explainer-stops.ts';
import { writeFile } from '../e2e/world.ts';
import { deployment, service } from '#testing/apps-manifests.ts';
import { TIMEOUT_MS, VIEWPORT, frameTimes, waitUntilUsable, withBrowser } from './browser.ts';
import { type Reading, percentile } from './lib.ts';

const FRAMES_MS = 10_000;
const STEPS = 40;
/** The first steps load the views and fill their caches. */
const WARM_UP_STEPS = 8;
/** Each step plays for this long before it is skipped. */
const PLAYED_MS = 700;
const VIEWS = ['flow', 'apps', 'cluster', 'cluster'];

function withPage<T>(query: string, work: (page: Page) => Promise<T>): Promise<T> {
  return withBrowser(async (browser, url) => {
    const page = await browser.newPage({ viewport: VIEWPORT, serviceWorkers: 'block' });
    page.setDefaultTimeout(TIMEOUT_MS);
    await page.goto(url + query);
    return work(page);
  });
}

/** Measures a rolling update under visitors as it plays, and then at rest, where the last second repeats. */
export function explainerFrames(): Promise<Reading> {
  return withPage('?explain=rolling-update&stop=2', async (page) => {
    await expectStop(page, 2);
    await page.getByTestId('explainer-next').click();

    const figure = '[data-testid=explainer-figure][data-stop="3"]:not([data-behind])';
    await page.locator(`${figure}[data-before-end]`).waitFor();
    if (await page.locator(`${figure}[data-asking]`).isVisible()) await page.locator('[aria-current]').getByTestId('poll-skip').click();
    if (await page.locator(`${figure}[data-status=shown]`).isVisible()) await page.getByTestId('explainer-next').click();
    await page.locator(`${figure}[data-status=moving]`).getByTestId('request-dot').first().waitFor({ state: 'attached' });
    const playing = await frameTimes(page, FRAMES_MS / 2);

    await expectStop(page, 3);
    const resting = await frameTimes(page, FRAMES_MS / 2);
    const atRest = { name: 'visitors: p95 frame at rest', value: percentile(resting, 95), unit: 'ms', limit: 20, better: 'lower' } as const;
    return { value: percentile(playing, 95), further: [atRest] };
  });
}

async function applyReplicas(page: Page, replicas: number): Promise<void> {
  await writeFile(page, deployment('web', replicas) + service('web', 'web'));
  await page.getByTestId('apply').click();
  await page.locator('[data-testid=narrator]:not([data-result])').waitFor();
  await page.waitForTimeout(PLAYED_MS);
  await page.getByTestId('skip-to-result').click();
  await page.locator('[data-testid=narrator][data-result]').waitFor();
}

/** Counts the nodes that are alive, but not in the document. Garbage can double Chromium's own count, so it is collected first. */
async function detachedNodes(page: Page): Promise<number> {
  const devTools = await page.context().newCDPSession(page);
  await devTools.send('HeapProfiler.collectGarbage');
  await devTools.send('HeapProfiler.collectGarbage');
  const { nodes } = await devTools.send('Memory.getDOMCounters');

  const attached = await page.evaluate(() => {
    const walker = document.createTreeWalker(document);
    let count = 1;
    while (walker.nextNode()) count++;
    return count;
  });
  return nodes - attached;
}

/** Scales a Deployment under visitors up and down, in three views. Returns the number of detached nodes that the steps have added. */
async function nodesLeftBySteps(page: Page): Promise<number> {
  await waitUntilUsable(page);
  await applyReplicas(page, 3);
  await page.getByTestId('cluster-send').click();
  await page.getByTestId('cluster-send-visitors').click();
  await page.getByTestId('visitor-window').waitFor();

  let before = 0;
  for (let step = -WARM_UP_STEPS; step < STEPS; step++) {
    if (step === 0) before = await detachedNodes(page);
    await clickControl(page, `view-tab-${VIEWS.at(step % VIEWS.length)}`);
    await applyReplicas(page, step % 2 === 0 ? 2 : 3);
  }
  return (await detachedNodes(page)) - before;
}

export const leftNodes = (): Promise<number> => withPage('?view=cluster', nodesLeftBySteps);
