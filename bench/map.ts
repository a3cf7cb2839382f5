// Measures the page's frames while the Apps view shows the map of a large application.
import { standInTiers, tiers } from '#testing/apps-manifests.ts';
import { type Benchmark, percentile } from './lib.ts';

const WORKLOADS = 30;
const VISITED_WORKLOADS = 12;
const FRAMES_MS = 10_000;

/** Measures the 95th percentile of the frame time while every workload gets a second pod and the user pans the map. */
async function frameMs(): Promise<number> {
  const { TIMEOUT_MS, VIEWPORT, frameTimes, waitUntilUsable, withBrowser } = await import('./browser.ts');
  const { setSpeed, writeFile } = await import('../e2e/world.ts');
  return withBrowser(async (browser, url) => {
    const page = await browser.newPage({ viewport: VIEWPORT, serviceWorkers: 'block' });
    page.setDefaultTimeout(TIMEOUT_MS);
    await page.goto(`${url}?view=apps`);
    await waitUntilUsable(page);

    const map = page.getByTestId('apps-map');
    await writeFile(page, tiers(WORKLOADS));
    await setSpeed(page, 'realtime 10');
    await page.getByTestId('apply').click();
    await map
      .getByText('1/1 ready')
      .nth(WORKLOADS - 1)
      .waitFor();
    await page.getByTestId('map-show-details').click();
    await map
      .getByTestId('call')
      .nth(WORKLOADS - 1)
      .waitFor();

    await writeFile(page, tiers(WORKLOADS, 2));
    await setSpeed(page, 'realtime 1');
    await page.getByTestId('apply').click();
    await map.hover();

    const pan = async (): Promise<void> => {
      const endMs = performance.now() + FRAMES_MS;
      for (let step = 0; performance.now() < endMs; step++) await page.mouse.wheel(0, step % 80 < 40 ? 20 : -20);
    };
    const [times] = await Promise.all([frameTimes(page, FRAMES_MS), pan()]);
    return percentile(times, 95);
  });
}

/** Measures the 95th percentile of the frame time while visitors' dots go through every tier. */
async function visitedFrameMs(): Promise<number> {
  const { TIMEOUT_MS, VIEWPORT, frameTimes, waitUntilUsable, withBrowser } = await import('./browser.ts');
  const { setSpeed, writeFile } = await import('../e2e/world.ts');
  return withBrowser(async (browser, url) => {
    const page = await browser.newPage({ viewport: VIEWPORT, serviceWorkers: 'block' });
    page.setDefaultTimeout(TIMEOUT_MS);
    await page.goto(`${url}?view=apps`);
    await waitUntilUsable(page);

    const map = page.getByTestId('apps-map');
    await writeFile(page, standInTiers(VISITED_WORKLOADS));
    await setSpeed(page, 'realtime 10');
    await page.getByTestId('apply').click();
    await map
      .getByText('1/1 ready')
      .nth(VISITED_WORKLOADS - 1)
      .waitFor();

    // An overview hides the button, which is not what is measured.
    await map.getByTestId('send-visitors').first().dispatchEvent('click');
    await setSpeed(page, 'realtime 1');
    await map
      .locator(`[data-testid="request-dot"][data-to$="/app-${VISITED_WORKLOADS - 1}"]`)
      .first()
      .waitFor();
    return percentile(await frameTimes(page, FRAMES_MS), 95);
  });
}

export const benchmarks: readonly Benchmark[] = [
  { name: 'map: p95 frame, Apps view, 30 workloads', unit: 'ms', limit: 34, better: 'lower', run: frameMs },
  { name: 'map: p95 frame, Apps view, 12 workloads with visitors', unit: 'ms', limit: 34, better: 'lower', run: visitedFrameMs },
];
