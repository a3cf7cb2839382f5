/** The release's ZIP on a static host, in a Chromium without what the oldest supported browsers lack. */
import { mkdirSync, readFileSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { Page } from '@playwright/test';
import { unzipSync } from 'fflate';
import { writeSite } from '../tools/release-site.ts';
import { writeServiceWorker } from '../tools/service-worker-plugin.ts';
import type { Driver } from './other-browsers/driver.ts';
import { STEPS } from './other-browsers/journey.ts';
import { type HostFixtures, type StaticHost, hostFixtures } from './static-host.ts';
import { test as base, expect, expectAccessible } from './support.ts';
import { setSpeed } from './world.ts';

const test = base.extend<HostFixtures>(hostFixtures);

const NEWER_BUILT_INS = {
  'Array.prototype': 'toSorted toReversed toSpliced with',
  'Object.getPrototypeOf(Uint8Array.prototype)': 'toSorted toReversed with',
  'Uint8Array.prototype': 'toBase64 toHex',
  'ArrayBuffer.prototype': 'transfer resize',
  'Iterator.prototype': 'drop every filter find flatMap forEach map reduce some take toArray',
  'Set.prototype': 'union intersection difference symmetricDifference isSubsetOf isSupersetOf isDisjointFrom',
  'String.prototype': 'isWellFormed toWellFormed',
  'Map.prototype': 'getOrInsert getOrInsertComputed',
  'URLSearchParams.prototype': 'size',
  AbortSignal: 'any',
  Array: 'fromAsync',
  Intl: 'Segmenter',
  Map: 'groupBy',
  Object: 'groupBy',
  Promise: 'withResolvers try',
  RegExp: 'escape',
  Uint8Array: 'fromBase64 fromHex',
  URL: 'canParse parse',
  globalThis: 'Iterator EditContext requestIdleCallback',
};
const REMOVAL = Object.entries(NEWER_BUILT_INS)
  .flatMap(([owner, names]) => names.split(' ').map((name) => `delete ${owner}.${name};`))
  .join('');

function unpackRelease({ site }: StaticHost) {
  const zip = writeSite(site);
  rmSync(site, { recursive: true });
  for (const [name, content] of Object.entries(unzipSync(zip))) {
    mkdirSync(dirname(join(site, name)), { recursive: true });
    writeFileSync(join(site, name), content);
  }
}

/** Gives the newer features of CSS a name that no browser knows. */
function removeNewerStyles(path: string) {
  writeFileSync(path, readFileSync(path, 'utf8').replaceAll(/color-mix|subgrid/g, 'unknown'));
}

/** Workers have no init script, so their entries get the removal. */
async function removeNewerFeatures(page: Page, { site }: StaticHost) {
  await page.addInitScript(REMOVAL);
  removeNewerStyles(join(site, 'index.html'));
  let entries = 0;
  for (const name of readdirSync(join(site, 'assets'))) {
    const path = join(site, 'assets', name);
    const text = readFileSync(path, 'utf8');
    if (name.endsWith('.css')) removeNewerStyles(path);
    if (!name.includes('worker-') || !text.includes('./polyfills-')) continue;
    writeFileSync(path, REMOVAL + text);
    entries++;
  }
  expect(entries).toBe(4);
  await writeServiceWorker(site);
  writeFileSync(join(site, 'sw.js'), REMOVAL + readFileSync(join(site, 'sw.js'), 'utf8'));
}

const driverOf = (page: Page): Driver => ({
  version: 'Chromium',
  errors: () => Promise.resolve([]),
  open: (url) => page.goto(url),
  reload: () => page.reload(),
  evaluate: (script, argument) => page.evaluate(script, argument),
  click: (selector) => page.click(selector),
  type: (text) => page.keyboard.type(text),
  press: (key) => page.keyboard.press(key),
  screenshot: () => page.screenshot(),
  close: () => page.close(),
});

test.describe('without the newer built-ins', () => {
  test.use({ serviceWorkers: 'allow' });

  test('the unpacked ZIP runs the main journey, and the first lesson offline', async ({ page, host }) => {
    unpackRelease(host);
    await removeNewerFeatures(page, host);
    await page.goto(`${host.url()}?lang=en`);
    await expect.poll(() => page.evaluate(() => navigator.serviceWorker.controller !== null), { timeout: 120_000 }).toBe(true);
    for (const [title, step] of Object.entries(STEPS)) await test.step(title, () => step(driverOf(page)));

    host.stop();
    await page.goto(`${host.url()}?lang=en&lesson=first-pod`);
    await expect(page.getByTestId('lesson')).toContainText('hello.yaml');
    await setSpeed(page, 'beats 256');
    const tasks = [
      ['apply'],
      ['lesson-predict-1', 'lesson-watch', 'lesson-hint', 'lesson-show'],
      ['lesson-option-2'],
      ['lesson-show'],
      ['lesson-predict-2', 'lesson-watch', 'lesson-show'],
    ];
    for (const clicks of tasks) for (const testId of [...clicks, 'lesson-next']) await page.getByTestId(testId).click();
    await expect(page.getByTestId('lesson-debrief')).toBeVisible();
  });
});

test.describe('in Chrome 86', () => {
  test.use({ userAgent: 'Mozilla/5.0 (Windows NT 6.1) AppleWebKit/537.36 (KHTML, like Gecko) Chrome/86.0.4240.198 Safari/537.36' });

  test('the page says in both languages that the browser is too old, and can be tried anyway', async ({ page }) => {
    await page.goto('./');
    await expect(page.getByRole('alert')).toContainText(/too old.*109.*115.*16\.4.*版本太旧/s);
    await expectAccessible(page, '#too-old');
    await page.getByRole('button', { name: 'Try anyway' }).click();
    await expect(page.getByTestId('node-node-1')).toBeVisible();
  });
});

test.describe('if Monaco cannot start', () => {
  test.use({ expectedErrors: ['Monaco', 'not supported here'] });

  test('the plain editor stays, and a current browser downloads no polyfills', async ({ page }) => {
    const urls: string[] = [];
    page.on('request', (request) => urls.push(request.url()));
    await page.addInitScript(() => {
      // Only Monaco sets this attribute, when it creates an editor.
      const setAttribute = Reflect.get(Element.prototype, 'setAttribute');
      Element.prototype.setAttribute = function (name, value) {
        if (name === 'data-keybinding-context') throw new Error('not supported here');
        setAttribute.call(this, name, value);
      };
    });
    await Promise.all([
      page.waitForEvent('console', { predicate: (message) => message.text().startsWith('Monaco:'), timeout: 120_000 }),
      page.goto('./'),
    ]);
    await page.locator('#panel-editor textarea').fill('apiVersion: v1\nkind: ConfigMap\nmetadata: { name: plain }\n');
    await page.getByTestId('apply').click();
    await expect(page.getByTestId('answer')).toContainText('configmap/plain created');
    expect(urls.filter((url) => url.includes('polyfills'))).toEqual([]);
  });
});
