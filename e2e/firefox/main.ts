/** `npm run e2e:firefox`: the main journey on the production build in Firefox, over WebDriver BiDi. `$FIREFOX_PATH` names the browser. */
import assert from 'node:assert/strict';
import { existsSync, mkdirSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { launch, type Page } from 'puppeteer-core';
import { preview } from 'vite';

/** Generous, because it should catch hangs and not slow runs. */
const TIMEOUT_MS = 120_000;
const POLL_MS = 100;
const SCREENSHOT = 'test-results/firefox.png';

function findFirefox(): string {
  const folders = process.env['PATH']?.split(delimiter) ?? [];
  const candidates = ['firefox-esr', 'firefox'].flatMap((name) => folders.map((folder) => join(folder, name)));
  const found = process.env['FIREFOX_PATH'] ?? candidates.find((path) => existsSync(path));
  if (found === undefined) throw new Error('Firefox was not found. Install firefox-esr, or set FIREFOX_PATH.');
  return found;
}

const byId = (testId: string): string => `[data-testid="${testId}"]`;
const RUNNING = `${byId('stage')} [data-testid^="pod-"][data-phase="Running"]`;

/** Polls from outside, because Puppeteer's own waits call `Function()` in the page, which the page's policy forbids. */
async function waitUntil(what: string, holds: () => Promise<boolean>): Promise<void> {
  const deadlineMs = Date.now() + TIMEOUT_MS;
  while (!(await holds())) {
    if (Date.now() > deadlineMs) throw new Error(`Timed out waiting for ${what}`);
    await setTimeout(POLL_MS);
  }
}

const countOf = (page: Page, selector: string): Promise<number> => page.evaluate((all) => document.querySelectorAll(all).length, selector);

const expectPresent = (page: Page, selector: string): Promise<void> => waitUntil(selector, async () => (await countOf(page, selector)) > 0);

const expectCount = (page: Page, selector: string, count: number): Promise<void> =>
  waitUntil(`${count} of ${selector}`, async () => (await countOf(page, selector)) === count);

const expectText = (page: Page, testId: string, text: string): Promise<void> =>
  waitUntil(`"${text}" in ${testId}`, () =>
    page.evaluate((one, wanted) => document.querySelector(one)?.textContent.includes(wanted) ?? false, byId(testId), text),
  );

/** Clicks an element once it is there and has stopped moving. */
async function clickOn(page: Page, selector: string): Promise<void> {
  let before = '';
  await waitUntil(`${selector} to stand still`, async () => {
    const box = await page.evaluate((one) => JSON.stringify(document.querySelector(one)?.getBoundingClientRect() ?? null), selector);
    const isStill = box !== 'null' && box === before;
    before = box;
    return isStill;
  });
  await page.click(selector);
}

const click = (page: Page, testId: string): Promise<void> => clickOn(page, `${byId(testId)}:not([aria-disabled="true"])`);

/** Firefox reports the downloads that a navigation interrupts as errors of the page that is being left. */
const INTERRUPTED_DOWNLOAD = /error loading dynamically imported module|Failed to load/;
let isLeaving = false;

async function leave(navigate: () => Promise<unknown>): Promise<void> {
  isLeaving = true;
  await navigate();
  isLeaving = false;
}

const STEPS: Readonly<Record<string, (page: Page) => Promise<void>>> = {
  'the cluster starts and the editor loads': async (page) => {
    await expectCount(page, '[data-testid^="node-node-"][data-state="ready"]', 3);
    await expectText(page, 'monaco-editor', 'Deployment');
  },
  'the applied Deployment runs three pods': async (page) => {
    await page.select(byId('speed'), 'beats 256');
    await click(page, 'apply');
    await expectCount(page, RUNNING, 3);
    await expectPresent(page, `${byId('narrator')}[data-result="done"]`);
  },
  'a typed command scales it': async (page) => {
    await click(page, 'terminal-toggle');
    await click(page, 'terminal-input');
    await page.keyboard.type('kubectl scale deployment web --replicas=4');
    await page.keyboard.press('Enter');
    await expectText(page, 'terminal-log', 'deployment.apps/web scaled');
    await expectCount(page, RUNNING, 4);
    await expectPresent(page, `${byId('narrator')}[data-result="done"]`);
  },
  'the Apps view and the inspector show it': async (page) => {
    await click(page, 'view-tab-apps');
    await expectCount(page, '[data-testid^="object-Pod-"]', 4);
    await clickOn(page, `${byId('object-Deployment-web')} [data-heading]`);
    await expectText(page, 'inspector', 'Deployment');
    await page.keyboard.press('Escape');
    await click(page, 'view-tab-flow');
  },
  'its link opens the same cluster, which a reload keeps': async (page) => {
    await click(page, 'share');
    await expectPresent(page, byId('share-address'));
    const link = await page.$eval('input[data-testid=share-address]', (field) => field.value);
    await leave(() => page.goto('about:blank'));
    await page.goto(link);
    await expectCount(page, RUNNING, 4);
    await leave(() => page.reload());
    await expectCount(page, RUNNING, 4);
  },
};

async function runJourney(page: Page, url: string): Promise<void> {
  const errors: string[] = [];
  page.on('pageerror', (error) => {
    if (!isLeaving || !INTERRUPTED_DOWNLOAD.test(String(error))) errors.push(String(error));
  });
  page.setDefaultTimeout(TIMEOUT_MS);
  await page.goto(`${url}?lang=en`);
  for (const [title, step] of Object.entries(STEPS)) {
    try {
      await step(page);
      assert.deepEqual(errors, [], 'uncaught errors of the page');
    } catch (error) {
      console.error(`✗ ${title}; see ${SCREENSHOT}`, errors);
      mkdirSync('test-results', { recursive: true });
      await page.screenshot({ path: SCREENSHOT });
      throw error;
    }
    console.log(`✓ ${title}`);
  }
}

if (!existsSync('dist/index.html')) throw new Error('There is no build. Run `npm run build` first.');
const executablePath = findFirefox();
const server = await preview({ logLevel: 'error', preview: { host: '127.0.0.1', port: 0 } });
try {
  const browser = await launch({ browser: 'firefox', executablePath, defaultViewport: { width: 1440, height: 900 }, timeout: TIMEOUT_MS });
  try {
    console.log(`The main journey in ${await browser.version()}`);
    await runJourney(await browser.newPage(), server.resolvedUrls?.local[0] ?? '');
  } finally {
    await browser.close();
  }
} finally {
  await server.close();
}
