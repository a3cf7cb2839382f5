// The Dashboard's table of 10,000 pods. The browser code loads lazily, as in page.ts.
import type { Page } from '@playwright/test';
import { percentile } from './lib.ts';
import type { Benchmark } from './lib.ts';

const PODS = 10_000;
/** The controller's rate limit spreads the pods over several virtual minutes. */
const [STEP_MINUTES, MAX_MINUTES] = [3, 20];
const FRAMES_MS = 10_000;
/** A fast flick of the wheel: about three new rows in each frame. */
const SCROLL_PX = 100;

/** No scheduler has this name, so the pods stay Pending and need no nodes. */
const MANIFEST = `apiVersion: apps/v1
kind: ReplicaSet
metadata: { name: many }
spec:
  replicas: ${PODS}
  selector: { matchLabels: { app: many } }
  template:
    metadata: { labels: { app: many } }
    spec:
      schedulerName: none
      containers: [{ name: web, image: 'nginx:1.27' }]
`;

async function skipMinutes(page: Page, minutes: number): Promise<void> {
  const clock = page.getByTestId('clock');
  const minuteShown = async (): Promise<number> => Number.parseInt((await clock.textContent()) ?? '', 10);
  await page.getByTestId('dashboard-section-monitoring').click();
  for (let skipped = 0; skipped < minutes; skipped++) {
    const before = await minuteShown();
    await page.getByTestId('monitor-skip').click();
    await clock.filter({ hasNotText: new RegExp(`^${before}:`) }).waitFor();
  }
  await page.getByTestId('dashboard-section-resources').click();
}

function keepScrolling(page: Page): Promise<void> {
  return page.getByTestId('dashboard-table').evaluate((table, px) => {
    const onFrame = (): void => {
      table.scrollTop += px;
      requestAnimationFrame(onFrame);
    };
    onFrame();
  }, SCROLL_PX);
}

async function scrollFrameMs(): Promise<number> {
  const { TIMEOUT_MS, VIEWPORT, frameTimes, waitUntilUsable, withBrowser } = await import('./browser.ts');
  return withBrowser(async (browser, url) => {
    const page = await browser.newPage({ viewport: VIEWPORT, serviceWorkers: 'block' });
    page.setDefaultTimeout(TIMEOUT_MS);
    await page.goto(`${url}?view=dashboard`);
    await waitUntilUsable(page);
    await page.getByTestId('dashboard-install').click();
    await page.getByTestId('dashboard-create').click();
    await page.getByTestId('dashboard-yaml').fill(MANIFEST);
    await page.getByTestId('dashboard-submit').click();
    for (let minutes = 0, count = 0; count < PODS; minutes += STEP_MINUTES) {
      if (minutes > MAX_MINUTES) throw new Error(`only ${count} pods were created`);
      await skipMinutes(page, STEP_MINUTES);
      await page.getByTestId('dashboard-row').first().waitFor();
      count = Number.parseInt((await page.getByTestId('dashboard-count').textContent()) ?? '', 10);
    }
    await keepScrolling(page);
    return percentile(await frameTimes(page, FRAMES_MS), 95);
  });
}

export const benchmarks: readonly Benchmark[] = [
  { name: 'page: p95 frame, Dashboard, scrolling 10,000 pods', unit: 'ms', limit: 34, better: 'lower', run: scrollFrameMs },
];
