// Measures the whole page with large clusters and long sessions.
import type { Browser, Page } from '@playwright/test';
import '#worker/all-modules.ts';
import type { SavedSession } from '#protocol/index.ts';
import { configOf } from '#app/state/config.ts';
import { encodeSession } from '#app/state/share.ts';
import { WorldHost } from '#worker/host.ts';
import { againstBaseline } from './baseline.ts';
import { VIEWPORT, factLocator, frameTimes, waitUntilUsable, withBrowser } from './browser.ts';
import { peakMiB } from './chromium-worker.ts';
import { percentile } from './lib.ts';
import type { Reading } from './lib.ts';
import { createDeployment, emptySession, largeConfig } from './rollouts.ts';

const FRAMES_MS = 10_000;
const HOUR_US = 3_600_000_000;
/** Covers the delays after which the page stores the playhead and then the picture. */
const STORE_MS = 4_000;

const linkTo = (url: string, session: SavedSession): string => `${url}#s=${encodeSession(session)}`;

async function run(page: Page, args: readonly string[]): Promise<void> {
  await page.getByTestId('terminal-input').fill(`kubectl ${args.join(' ')}`);
  await page.keyboard.press('Enter');
}

/** Opens an empty cluster and plays a rollout at the default settings, continuing past the memory budget, until every pod is Ready. */
async function rollOutInPage(browser: Browser, url: string, nodes: number, pods: number): Promise<Page> {
  const page = await browser.newPage({ viewport: VIEWPORT, serviceWorkers: 'block' });
  page.setDefaultTimeout(0);
  const resume = page.getByTestId('memory-continue');
  const ready = factLocator(page, 'pods', String(pods));
  await page.goto(url);
  await factLocator(page, 'nodes', String(nodes)).waitFor({ state: 'attached' });
  await page.getByTestId('terminal-toggle').click();
  await run(page, createDeployment(pods));
  for (;;) {
    await ready.or(resume).first().waitFor();
    if (await ready.isVisible()) return page;
    await resume.click();
  }
}

export function tenThousandPodsMiB(): Promise<Reading> {
  return againstBaseline('scale: peak memory', async (browser, url, site) => {
    const link = linkTo(url, await emptySession(browser, url, site, largeConfig(1_000)));
    return peakMiB(browser, () => rollOutInPage(browser, link, 1_000, 10_000));
  });
}

/** Runs the largest cluster that Kubernetes supports. Frames are timed while twenty more pods start. */
export function largestCluster(): Promise<Reading> {
  return withBrowser(async (browser, url) => {
    let frame = NaN;
    const value = await peakMiB(browser, async () => {
      const page = await rollOutInPage(browser, `${url}?nodes=5000`, 5_000, 150_000);
      await run(page, ['scale', 'deployment', 'web', '--replicas=150020']);
      frame = percentile(await frameTimes(page, FRAMES_MS), 95);
    });
    return { value, further: [{ name: 'largest: p95 frame with 150,000 pods', value: frame, unit: 'ms', limit: 34, better: 'lower' }] };
  });
}

function hourLongSession(): SavedSession {
  const host = new WorldHost(configOf(100));
  host.handle({ type: 'input', input: { type: 'kubectl', args: createDeployment(1_000), files: [] } });
  host.handle({ type: 'seek', to: { timeUs: HOUR_US } });
  return host.save();
}

async function secondsUntil(work: () => Promise<unknown>): Promise<number> {
  const startMs = performance.now();
  await work();
  return (performance.now() - startMs) / 1000;
}

/** Compares the time until a returning visit shows an hour-long session with the time until a first visit shows an empty cluster. */
export function returningVisit(): Promise<Reading> {
  const session = hourLongSession();
  return withBrowser(async (browser, url) => {
    const page = await browser.newPage({ viewport: VIEWPORT, serviceWorkers: 'block' });
    page.setDefaultTimeout(0);
    const pods = factLocator(page, 'pods', '1000');
    const replayed = page.locator('[data-testid=play]:not([aria-disabled=true])');
    const firstVisit = await secondsUntil(() => page.goto(url).then(() => waitUntilUsable(page)));
    await page.goto(linkTo(url, session));
    await pods.waitFor();
    await page.waitForTimeout(STORE_MS);
    await page.goto('about:blank');
    const picture = await secondsUntil(() => page.goto(url).then(() => pods.waitFor()));
    const replay = picture + (await secondsUntil(() => replayed.waitFor()));
    return {
      value: picture / firstVisit,
      further: [{ name: 'return: replaying a saved hour with 1,000 pods', value: replay, unit: 's', better: 'lower' }],
    };
  });
}
