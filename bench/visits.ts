// Measures the Browser tool: a reload against the same curl, and the frames while it keeps reloading.
import type { Page } from '@playwright/test';
import { type Benchmark, median, percentile } from './lib.ts';
import { clickControl } from '../e2e/controls.ts';

const ADDRESS = 'http://172.18.0.2:30080/';
const ROUNDS = 9;
const FRAMES_MS = 10_000;

const atRest = (page: Page): Promise<void> => page.locator('[data-testid="narrator"][data-result]').waitFor();

async function type(page: Page, line: string, expected: string): Promise<void> {
  await page.getByTestId('terminal-input').fill(line);
  await page.keyboard.press('Enter');
  await page.getByTestId('terminal-entry').last().getByText(expected).first().waitFor();
}

async function openSite(page: Page): Promise<void> {
  await clickControl(page, 'browser-toggle');
  await page.getByTestId('browser-address').fill(ADDRESS);
  await page.keyboard.press('Enter');
  await page.getByTestId('browser-status').getByText('200 OK').waitFor();
}

/** Opens the page with three pods behind a node port, and the terminal. */
async function withSite(work: (page: Page) => Promise<number>): Promise<number> {
  const { TIMEOUT_MS, VIEWPORT, waitUntilUsable, withBrowser } = await import('./browser.ts');
  const { pods, setSpeed } = await import('../e2e/world.ts');
  return withBrowser(async (browser, url) => {
    const page = await browser.newPage({ viewport: VIEWPORT, serviceWorkers: 'block' });
    page.setDefaultTimeout(TIMEOUT_MS);
    await page.goto(url);
    await waitUntilUsable(page);
    await setSpeed(page, 'beats 256');
    await page.getByTestId('apply').click();
    await pods(page, 'Running').nth(2).waitFor();

    await clickControl(page, 'view-tab-apps');
    await page.getByTestId('terminal-toggle').click();
    await type(page, 'kubectl create service nodeport web --tcp=80 --node-port=30080', 'created');
    await type(page, `curl ${ADDRESS}`, 'Welcome to nginx');
    return work(page);
  });
}

/** Times from the key or the click that `act` sends to the first frame after the result is in the page. */
async function responseMs(page: Page, result: 'curl' | 'visit', act: () => Promise<void>): Promise<number> {
  await atRest(page);
  const timing = await page.evaluateHandle((kind) => {
    const count = (): string | number | undefined =>
      kind === 'visit'
        ? document.querySelector<HTMLElement>('[data-testid="browser-status"]')?.dataset['visit']
        : document.querySelector('[data-testid="terminal-log"]')?.textContent.split('</html>').length;
    const before = count();
    const ms = new Promise<number>((resolve) => {
      const wait = (startMs: number): void =>
        void requestAnimationFrame(() => (count() === before ? wait(startMs) : resolve(performance.now() - startMs)));
      addEventListener(kind === 'visit' ? 'click' : 'keydown', () => wait(performance.now()), { capture: true, once: true });
    });
    return { ms };
  }, result);
  await act();
  return timing.evaluate(({ ms }) => ms);
}

const reloadAgainstCurl = (): Promise<number> =>
  withSite(async (page) => {
    const [curls, reloads]: [number[], number[]] = [[], []];
    for (let round = 0; round < ROUNDS; round++) {
      await page.getByTestId('terminal-input').fill(`curl ${ADDRESS}`);
      curls.push(await responseMs(page, 'curl', () => page.keyboard.press('Enter')));
    }

    await openSite(page);
    for (let round = 0; round < ROUNDS; round++)
      reloads.push(await responseMs(page, 'visit', () => page.getByTestId('browser-reload').click()));
    return median(reloads) / median(curls);
  });

const frameMs = (): Promise<number> =>
  withSite(async (page) => {
    const { frameTimes } = await import('./browser.ts');
    const { setSpeed } = await import('../e2e/world.ts');
    await openSite(page);
    await page.getByTestId('browser-keep-reloading').click();
    await setSpeed(page, 'realtime 1');
    await page.getByTestId('terminal-toggle').click();
    await type(page, 'kubectl set image deployment/web *=nginx:1.28', 'image updated');
    await clickControl(page, 'browser-toggle');

    const visitNumber = async (): Promise<number> => Number(await page.getByTestId('browser-status').getAttribute('data-visit'));
    const before = await visitNumber();
    const times = await frameTimes(page, FRAMES_MS);
    if ((await visitNumber()) <= before) throw new Error('the browser did not reload');
    return percentile(times, 95);
  });

export const benchmarks: readonly Benchmark[] = [
  { name: 'browser: time to reload a page, against curl', unit: '×', limit: 1.5, better: 'lower', run: reloadAgainstCurl },
  { name: 'browser: p95 frame with Keep reloading', unit: 'ms', limit: 34, better: 'lower', run: frameMs },
];
