/** The first minute: what a first visit shows, accepts and downloads before the simulator has arrived. */
import { readFileSync, readdirSync } from 'node:fs';
import { basename } from 'node:path';
import homework from '#app/i18n/en/homework.ts';
import inspector from '#app/i18n/en/inspector.ts';
import { holdBack } from './hold-back.ts';
import { expect, expectAccessible, openPage, test } from './support.ts';
import { pods, setSpeed } from './world.ts';

const WORKER_START = /assets\/(worker|rolldown-runtime|simulator|first-action)-/;
const EDITOR = /Monaco|editor\.api/;
/** A text from each feature that a lesson does not need when it opens. */
const LATER_FEATURES = {
  re2js: 'invalid nested repetition operator',
  zod: 'unrecognized_keys',
  fflate: 'invalid distance',
  addons: 'it gives pods their addresses',
  drills: 'Find and fix one fault',
  homework: homework.handInTitle,
  inspector: inspector.emptyText,
};

test('a first visit shows the cluster, takes an edit and queues Apply while the simulator downloads', async ({ page }) => {
  const paths: string[] = [];
  page.on('request', (request) => paths.push(new URL(request.url()).pathname.replace(/\/$/, '/index.html')));
  const [releaseSimulator, releaseEditor] = [await holdBack(page, /assets\/worker-/), await holdBack(page, EDITOR)];
  await page.clock.install();
  await openPage(page);
  await expect(page.getByTestId('node-node-3')).toHaveAttribute('data-state', 'ready');
  const clock = await page.getByTestId('clock').getAttribute('data-exact');
  const plain = page.getByTestId('plain-editor');
  await plain.fill((await plain.inputValue()).replace('replicas: 3', 'replicas: 2'));
  await setSpeed(page, 'beats 256');
  await page.getByTestId('apply').click();
  await page.clock.fastForward(30_000);
  await expect(page.getByTestId('narrator')).toContainText('Downloading the simulator');
  await expect(page.getByTestId('clock')).toHaveAttribute('data-exact', clock ?? '');
  await expectAccessible(page);
  expect(paths.filter((path) => EDITOR.test(path))).toEqual([]);

  // The answer must come although only the worker's first files can still be downloaded.
  const releaseLater = await holdBack(page, (url) => !WORKER_START.test(url.pathname));
  releaseSimulator();
  await expect(page.getByTestId('answer')).toContainText('deployment.apps/web created');
  releaseLater();
  // The simulator has loaded the bundler's runtime. Any other import of kubectl's file would cost a round trip after the cluster has booted.
  const kubectl = readFileSync(`dist${paths.find((path) => path.includes('/first-action-'))}`, 'utf8');
  expect(new Set(kubectl.match(/(?<=from"\.\/)[a-z]+/g))).toEqual(new Set(['rolldown', 'simulator']));
  await expect(pods(page, 'Running')).toHaveCount(2);

  releaseEditor();
  await expect(page.getByTestId('monaco-editor').locator('.view-lines')).toContainText('replicas: 2');
});

test('all parts of the simulator are requested after the libraries, without waiting for the page or for each other', async ({ page }) => {
  const parts = readdirSync('dist/assets').filter((file) => /^simulator-.*\.js$/.test(file));
  const requested: string[] = [];
  page.on('request', (request) => requested.push(basename(request.url())));
  const requestedParts = () => parts.filter((file) => requested.includes(file));
  const releaseLibraries = await holdBack(page, /assets\/first-libraries-/);
  const releasePage = await holdBack(page, /assets\/first-(?!libraries|action).*\.js/);
  const releaseSimulator = await holdBack(page, /assets\/simulator-/);
  await Promise.all([page.waitForEvent('worker'), page.goto('./', { waitUntil: 'commit' })]);
  expect(requestedParts()).toEqual([]);
  releaseLibraries();
  await expect.poll(requestedParts).toEqual(parts);

  // The simulator may be ready before the page listens to it.
  const started = page.waitForResponse(/assets\/first-action-/);
  releaseSimulator();
  await started;
  releasePage();
  await expect(page.getByTestId('monaco-editor')).toBeVisible();
  await page.getByTestId('apply').click();
  await expect(page.getByTestId('answer')).toContainText('deployment.apps/web created');
  expect(requested.filter((file) => file.startsWith('worker-'))).toHaveLength(1);
});

test('a lesson’s link downloads the lesson beside the simulator, and a verdict waits for its own code', async ({ page }) => {
  const paths: string[] = [];
  page.on('request', (request) => paths.push(new URL(request.url()).pathname));
  const downloadedFeatures = (): string[] => {
    const scripts = paths.filter((path) => path.endsWith('.js')).map((path) => readFileSync(`dist${path}`, 'utf8'));
    return Object.entries(LATER_FEATURES).flatMap(([name, text]) => (scripts.some((script) => script.includes(text)) ? name : []));
  };
  const [releaseSimulator, releasePatterns] = [await holdBack(page, /assets\/worker-/), await holdBack(page, /assets\/re2-/)];

  await Promise.all([page.waitForRequest(/chapter-1-/), page.waitForRequest(/LessonPanel-/), page.goto('./?lesson=first-pod')]);
  await expect(page.getByTestId('address-opening')).toBeVisible();
  expect(downloadedFeatures()).toEqual([]);

  releaseSimulator();
  await expect(page.getByTestId('lesson')).toContainText('Task 1 of');
  await setSpeed(page, 'beats 256');
  await page.getByTestId('apply').click();
  await expect(page.getByTestId('answer')).toContainText('pod/hello created');

  releasePatterns();
  await expect(page.getByTestId('lesson-learned')).toBeVisible();
  await expect.poll(downloadedFeatures).toEqual(expect.arrayContaining(['re2js', 'inspector']));
});

test('a course that is chosen during the download starts when the simulator has arrived', async ({ page }) => {
  const workers: string[] = [];
  page.on('worker', (worker) => workers.push(worker.url()));
  const releaseSimulator = await holdBack(page, /assets\/worker-/);
  await openPage(page);
  await Promise.all([page.waitForResponse(/what-is-kubernetes/), page.getByTestId('first-lesson').click()]);
  releaseSimulator();
  await expect(page.getByTestId('explainer-figure')).toHaveAttribute('data-status', 'shown');
  // The editor has workers of its own.
  expect(workers.filter((url) => url.includes('assets/worker-'))).toHaveLength(1);
});
