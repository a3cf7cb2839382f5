// Measures the cost of visitors: worker time at a high request rate relative to a low rate, and frame time on the page.
import { DEFAULT_CONFIG } from '../src/state/config.ts';
import { deployment, service } from '../src/testing/apps-manifests.ts';
import { WorldHost } from '../src/worker/host.ts';
import { cpuSeconds, percentile } from './lib.ts';
import type { Benchmark } from './lib.ts';

const ROUNDS = 7;
const MINUTE_US = 60_000_000;
const MANIFEST = deployment('web', 4) + service('web', 'web');

async function minuteCpuSeconds(rate: number): Promise<number> {
  const host = new WorldHost(DEFAULT_CONFIG);
  const playMinute = (): void => void host.handle({ type: 'advance', us: MINUTE_US, maxMessages: Infinity });
  host.handle({
    type: 'input',
    input: { type: 'kubectl', args: ['apply', '-f', 'web.yaml'], files: [{ name: 'web.yaml', text: MANIFEST }] },
  });
  playMinute();
  host.handle({ type: 'input', input: { type: 'visitors', kind: 'Service', namespace: 'default', name: 'web', rate } });
  const seconds = await cpuSeconds(playMinute);
  const traffic = host.handle({ type: 'query', query: { type: 'traffic' } });
  const answered = traffic.type === 'traffic' ? (traffic.visitors[0]?.answered ?? 0) : 0;
  if (answered < rate * 59) throw new Error(`only ${answered} requests were answered in a minute at ${rate} a second`);
  return seconds;
}

/** Runs the low and high rates alternately, and compares the best round of each. */
async function highRateRatio(): Promise<number> {
  let [low, high] = [Infinity, Infinity];
  for (let round = 0; round < ROUNDS; round++) {
    low = Math.min(low, await minuteCpuSeconds(100));
    high = Math.min(high, await minuteCpuSeconds(10_000));
  }
  return high / low;
}

/** Measures the 95th percentile of the frame time while four pods receive 10,000 requests per second in real time. */
async function frameMs(): Promise<number> {
  const { TIMEOUT_MS, VIEWPORT, frameTimes, waitUntilUsable, withBrowser } = await import('./browser.ts');
  const { setSpeed, writeFile } = await import('../e2e/world.ts');
  return withBrowser(async (browser, url) => {
    const page = await browser.newPage({ viewport: VIEWPORT, serviceWorkers: 'block' });
    page.setDefaultTimeout(TIMEOUT_MS);
    await page.goto(`${url}?view=apps`);
    await waitUntilUsable(page);
    await writeFile(page, MANIFEST);
    await setSpeed(page, 'realtime 10');
    await page.getByTestId('apply').click();
    await page.getByText('4 ready endpoints').waitFor();
    await setSpeed(page, 'realtime 1');
    await page.getByTestId('send-visitors').click();
    await page.getByTestId('visitors-rate').press('End');
    await page.locator('[data-rate="10000"]').waitFor();
    await page.getByTestId('request-dot').first().waitFor();
    return percentile(await frameTimes(page, 10_000), 95);
  });
}

export const benchmarks: readonly Benchmark[] = [
  { name: 'traffic: a minute at 10,000 requests/s against 100', unit: '×', limit: 3, better: 'lower', run: highRateRatio },
  { name: 'traffic: p95 frame with visitors playing', unit: 'ms', limit: 20, better: 'lower', run: frameMs },
];
