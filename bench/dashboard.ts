// The Dashboard's table of 10,000 pods. The browser code loads lazily, as in page.ts.
import type { Page } from '@playwright/test';
import { percentile } from './lib.ts';
import type { Benchmark } from './lib.ts';

const PODS = 10_000;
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
    await page.getByTestId('skip-to-result').click();
    await page.getByTestId('dashboard-count').getByText(`${PODS} in all`).waitFor();
    await page.getByTestId('skip-to-result').waitFor({ state: 'detached' });
    await keepScrolling(page);
    return percentile(await frameTimes(page, FRAMES_MS), 95);
  });
}

export const benchmarks: readonly Benchmark[] = [
  { name: 'page: p95 frame, Dashboard, scrolling 10,000 pods', unit: 'ms', limit: 33, better: 'lower', run: scrollFrameMs },
];
