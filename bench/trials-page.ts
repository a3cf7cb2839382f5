// Measures the page's frames while the trials run.
import { standInTiers } from '#testing/apps-manifests.ts';
import { type Benchmark, percentile } from './lib.ts';

const WORKLOADS = 5;
const SLICE_MS = 500;

/** Measures the 95th percentile of the frame time from the first trial to the last. */
async function frameMs(): Promise<number> {
  const { TIMEOUT_MS, VIEWPORT, frameTimes, waitUntilUsable, withBrowser } = await import('./browser.ts');
  const { writeFile } = await import('../e2e/world.ts');
  return withBrowser(async (browser, url) => {
    const page = await browser.newPage({ viewport: VIEWPORT, serviceWorkers: 'block' });
    page.setDefaultTimeout(TIMEOUT_MS);
    await page.goto(`${url}?view=apps`);
    await waitUntilUsable(page);

    await writeFile(page, standInTiers(WORKLOADS));
    await page.getByTestId('apply').click();
    await page.getByTestId('skip-to-result').click();
    await page.getByTestId('trials-open').click();

    const progress = page.getByTestId('trials-progress');
    await progress.waitFor();
    const times: number[] = [];
    while (await progress.isVisible()) times.push(...(await frameTimes(page, SLICE_MS)));

    if ((await page.getByTestId('trial-row').count()) === 0) throw new Error('the trials did not run');
    return percentile(times, 95);
  });
}

export const benchmarks: readonly Benchmark[] = [
  { name: 'trials: p95 frame while failures are simulated', unit: 'ms', limit: 34, better: 'lower', run: frameMs },
];
