// Measures a first visit to an explainer on a classroom network, in turns with a first visit to the first lesson.
import { readFileSync } from 'node:fs';
import type { Browser } from '@playwright/test';
import { EXPLAINER_IDS } from '#app/explainers/contents.ts';
import { type Explainer, paragraphsOf } from '#app/explainers/explainer.ts';
import { spansOf } from '#app/explainers/markup.ts';
import { NEW_PODS, targetSelector } from '#app/explainers/targets.ts';
import { LANGUAGES } from '#app/i18n/index.ts';
import { readToEnd } from '../e2e/explainer-stops.ts';
import { LARGE_EXPLAINERS, gzippedKiB } from '../tools/download-limits.ts';
import { OUT_DIR, TIMEOUT_MS, VIEWPORT, buildPage, withBrowser } from './browser.ts';
import { firstLessonSeconds } from './first-minute.ts';
import { type Reading, median } from './lib.ts';
import { ENCODINGS, SlowLink } from './slow-link.ts';
import { withWheelhouse } from './wheelhouse-command.ts';

const ROUNDS = 3;
/** A reader's visit ends once the link has been silent for this long. */
const SILENCE_MS = 5_000;

interface ExplainerPage {
  readonly id: string;
  readonly path: string;
}

/** Each of these explainers begins in another view. */
const STATIC_PAGES = ['flow', 'pause', 'kube-proxy', 'spread'].map((id): ExplainerPage => ({ id, path: `explain/en/${id}.html` }));
const PAGES = [...STATIC_PAGES, { id: 'flow', path: '?explain=flow' }];

interface Visit {
  readonly path: string;
  readonly textSeconds: number;
  readonly pictureSeconds: number;
  readonly pictureKiB: number;
}

const builtExplainer = (id: string): Explainer => JSON.parse(readFileSync(`${OUT_DIR}/explain/${id}.json`, 'utf8')) as Explainer;

/** Returns a selector for the things that the first paragraph names. A view draws them only once it has its code and its data. */
function subjectSelector(id: string): string {
  const spans = spansOf(paragraphsOf(builtExplainer(id))[0]?.text.en ?? '');
  const targets = spans.flatMap((span) => (span.type === 'name' ? span.targets : []));
  return targetSelector(
    targets.map((target) => (target === NEW_PODS ? 'pods/*' : target)),
    [],
  );
}

/** Runs in the page, so that no polling delays the mark. */
function markPicture(selector: string): void {
  new MutationObserver((_records, observer) => {
    if (!document.querySelector('[data-testid=explainer-figure][data-status=shown]')?.querySelector(selector)) return;
    performance.mark('picture');
    observer.disconnect();
  }).observe(document, { subtree: true, childList: true, attributes: true });
}

async function visit(browser: Browser, link: SlowLink, { id, path }: ExplainerPage): Promise<Visit> {
  const page = await browser.newPage({ viewport: VIEWPORT, locale: 'en-GB' });
  try {
    await page.addInitScript(markPicture, subjectSelector(id));
    await page.goto((await link.start()) + path, { waitUntil: 'commit' });
    await page.waitForFunction(() => performance.getEntriesByName('picture').length > 0, null, { timeout: TIMEOUT_MS, polling: 500 });

    const [originMs, textMs = NaN, pictureMs = NaN] = await page.evaluate(() => [
      performance.timeOrigin,
      ...['first-contentful-paint', 'picture'].map((name) => performance.getEntriesByName(name)[0]?.startTime),
    ]);
    return { path, textSeconds: textMs / 1000, pictureSeconds: pictureMs / 1000, pictureKiB: sentKiB(link, originMs + pictureMs) };
  } finally {
    await page.close();
    link.stop();
  }
}

/** A static page draws its text and its still from its HTML alone. */
const largestKiB = (paths: readonly string[]): number => Math.max(...paths.map((path) => gzippedKiB(OUT_DIR, [path])));

export async function coursePageKiB(): Promise<number> {
  await buildPage();
  return largestKiB(LANGUAGES.map((language) => `explain/${language}/index.html`));
}

/** Returns every static page, with the largest download first. */
function pagesBySize(): readonly ExplainerPage[] {
  const pages = LANGUAGES.flatMap((language) => EXPLAINER_IDS.map((id) => ({ id, path: `explain/${language}/${id}.html` })));
  const sizes = new Map(pages.map(({ path }) => [path, gzippedKiB(OUT_DIR, [path])]));
  return pages.toSorted((a, b) => (sizes.get(b.path) ?? 0) - (sizes.get(a.path) ?? 0));
}

/** Runs in the page. The still is the last part of the HTML, so the first frame after the parsing has the text and the still. */
function markStill(): void {
  const markAfterFrame = (): void => void requestAnimationFrame(() => setTimeout(() => performance.mark('still')));
  document.addEventListener('readystatechange', markAfterFrame, { once: true });
}

const sentKiB = (link: SlowLink, untilMs = Infinity): number =>
  link.sent.filter(({ atMs }) => atMs <= untilMs).reduce((sum, part) => sum + part.bytes / 1024, 0);

interface StillVisit {
  readonly path: string;
  readonly seconds: number;
}

async function visitStill(browser: Browser, link: SlowLink, path: string): Promise<StillVisit> {
  const page = await browser.newPage({ viewport: VIEWPORT, locale: 'en-GB' });
  try {
    await page.addInitScript(markStill);
    await page.goto((await link.start()) + path, { waitUntil: 'commit' });

    // The browser reports a paint only once it is on screen, which may be after the mark.
    const names = ['first-contentful-paint', 'still'];
    const hasEntries = (wanted: readonly string[]): boolean => wanted.every((name) => performance.getEntriesByName(name).length > 0);
    await page.waitForFunction(hasEntries, names, { timeout: TIMEOUT_MS, polling: 500 });
    if (!(await page.getByTestId('still').isVisible())) throw new Error(`${path} shows no still`);

    const shownMs = await page.evaluate((wanted) => wanted.map((name) => performance.getEntriesByName(name)[0]?.startTime ?? NaN), names);
    return { path, seconds: Math.max(...shownMs) / 1000 };
  } finally {
    await page.close();
    link.stop();
  }
}

function stillReadingOf(visits: readonly StillVisit[], lessonSeconds: number): Reading {
  const paths = visits.map(({ path }) => path);
  const medianSeconds = (path: string): number => median(visits.filter((each) => each.path === path).map(({ seconds }) => seconds));

  return {
    value: largestKiB(paths),
    further: [
      {
        name: 'slow link: an explainer’s text and static picture, against the first lesson’s Apply',
        value: Math.max(...paths.map(medianSeconds)) / lessonSeconds,
        unit: '×',
        better: 'lower',
        limit: 0.2,
      },
    ],
  };
}

/** Measures the text and the still of the usual pages and of the largest one, and reports the worst. */
export function textAndStill(): Promise<Reading> {
  return withBrowser((browser) =>
    withWheelhouse(OUT_DIR, async (url) => {
      const pages = [...STATIC_PAGES, ...pagesBySize().slice(0, 1)];
      const visits: StillVisit[] = [];
      const lessonSeconds: number[] = [];
      for (let round = 0; round < ROUNDS; round++) {
        lessonSeconds.push(await firstLessonSeconds(browser, new SlowLink(url, ENCODINGS.gzip)));
        for (const { path } of pages) visits.push(await visitStill(browser, new SlowLink(url, ENCODINGS.gzip), path));
      }
      return stillReadingOf(visits, median(lessonSeconds));
    }),
  );
}

/** Reads every stop, and returns all that the server has sent, to the page and to any worker. */
async function readThrough(browser: Browser, link: SlowLink, { id, path }: ExplainerPage): Promise<number> {
  const page = await browser.newPage({ viewport: VIEWPORT, locale: 'en-GB', reducedMotion: 'reduce' });
  try {
    await page.goto((await link.start()) + path, { waitUntil: 'commit' });
    await readToEnd(page, paragraphsOf(builtExplainer(id)).length);

    while (Date.now() - (link.sent.at(-1)?.atMs ?? 0) < SILENCE_MS) await page.waitForTimeout(SILENCE_MS / 5);
    return sentKiB(link);
  } finally {
    await page.close();
    link.stop();
  }
}

/** Measures whole visits in Chinese, whose texts are a further download, and reports the largest. */
export function readerDownload(): Promise<number> {
  return withBrowser((browser) =>
    withWheelhouse(OUT_DIR, async (url) => {
      const sizes: number[] = [];
      for (const id of LARGE_EXPLAINERS)
        sizes.push(await readThrough(browser, new SlowLink(url, ENCODINGS.gzip), { id, path: `explain/zh-CN/${id}.html` }));
      return Math.max(...sizes);
    }),
  );
}

function readingOf(visits: readonly Visit[], lessonSeconds: number): Reading {
  type Figure = Exclude<keyof Visit, 'path'>;
  const medianOf = (path: string, figure: Figure): number =>
    median(visits.filter((each) => each.path === path).map((each) => each[figure]));
  const worstStatic = (figure: Figure): number => Math.max(...STATIC_PAGES.map(({ path }) => medianOf(path, figure)));
  const ratioRow = (subject: string, seconds: number, limit: number): Reading['further'][number] => ({
    name: `slow link: ${subject}, against the first lesson’s Apply`,
    value: seconds / lessonSeconds,
    unit: '×',
    better: 'lower',
    limit,
  });

  return {
    value: largestKiB(STATIC_PAGES.map(({ path }) => path)),
    further: [
      ratioRow('an explainer’s text', worstStatic('textSeconds'), 0.2),
      ...PAGES.flatMap(({ path }): Reading['further'] => [
        ratioRow(`the picture of ${path}`, medianOf(path, 'pictureSeconds'), 1),
        { name: `slow link: bytes until the picture of ${path}`, value: medianOf(path, 'pictureKiB'), unit: 'KiB', better: 'lower' },
      ]),
    ],
  };
}

export function firstExplainer(): Promise<Reading> {
  return withBrowser((browser) =>
    withWheelhouse(OUT_DIR, async (url) => {
      const visits: Visit[] = [];
      const lessonSeconds: number[] = [];
      for (let round = 0; round < ROUNDS; round++) {
        lessonSeconds.push(await firstLessonSeconds(browser, new SlowLink(url, ENCODINGS.gzip)));
        for (const page of PAGES) visits.push(await visit(browser, new SlowLink(url, ENCODINGS.gzip), page));
      }
      return readingOf(visits, median(lessonSeconds));
    }),
  );
}
