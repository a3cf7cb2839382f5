// Measures whether searching a full log index holds up the page's frames.
import type { Page } from '@playwright/test';
import { setSpeed } from '../e2e/world.ts';
import { TIMEOUT_MS, VIEWPORT, frameTimes, waitUntilUsable, withBrowser } from './browser.ts';
import { median } from './lib.ts';

const PODS = 20;
const LINES_EACH = 5000;
const WINDOW_MS = 1000;
/** Searches and their numbers of matches. */
const SEARCHES = [
  ['order', PODS * LINES_EACH],
  ['4999', PODS],
  ['ord* pa*', PODS * LINES_EACH],
  ['refund', 0],
  ['paid', PODS * LINES_EACH],
  ['499*', PODS * 11],
] as const;

async function run(page: Page, line: string): Promise<void> {
  await page.getByTestId('terminal-input').fill(line);
  await page.getByTestId('terminal-input').press('Enter');
}

const total = (page: Page, count: number): Promise<void> => page.locator(`[data-testid=logs-search][data-total="${count}"]`).waitFor();

async function fillIndex(page: Page): Promise<void> {
  await page.getByTestId('dashboard-section-logs').click();
  await setSpeed(page, 'realtime 10');
  await page.getByTestId('logs-install').click();
  await page.locator('[data-testid=logs-view][data-status=flowing]').waitFor();
  // Leave room for the cluster's own lines.
  await run(page, 'kubectl set env statefulset/elasticsearch -n logging MAX_LINES=200000');
  await page.getByTestId('logs-store').getByText('200,000').waitFor();
  await page.getByTestId('logs-text').fill('paid');
  const script = `sleep 20; seq ${LINES_EACH} | sed "s/.*/order & paid/"; sleep 99999`;
  await run(page, `kubectl create deployment shop --image=busybox:1.36 --replicas=${PODS} -- sh -c '${script}'`);
  await total(page, PODS * LINES_EACH);
  await page.getByTestId('play').click();
}

const longestFrameMs = async (page: Page): Promise<number> => Math.max(...(await frameTimes(page, WINDOW_MS)));

/** Compares the longest frame of a second with a search to that of a second without one, as medians over several searches. */
export function searchFrameRatio(): Promise<number> {
  return withBrowser(async (browser, url) => {
    const page = await browser.newPage({ viewport: VIEWPORT, serviceWorkers: 'block' });
    page.setDefaultTimeout(TIMEOUT_MS);
    await page.goto(`${url}?view=dashboard`);
    await waitUntilUsable(page);
    await fillIndex(page);
    const [idle, searching]: [number[], number[]] = [[], []];
    for (const [text, count] of SEARCHES) {
      idle.push(await longestFrameMs(page));
      const [longestMs] = await Promise.all([longestFrameMs(page), page.getByTestId('logs-text').fill(text), total(page, count)]);
      searching.push(longestMs);
    }
    return median(searching) / median(idle);
  });
}
