// Measures a first visit on a classroom network, in which the student presses Apply as soon as the page allows it.
import type { Browser } from '@playwright/test';
import { OUT_DIR, TIMEOUT_MS, VIEWPORT, withBrowser } from './browser.ts';
import { median } from './lib.ts';
import type { Reading } from './lib.ts';
import { ENCODINGS, SlowLink } from './slow-link.ts';
import { withWheelhouse } from './wheelhouse-command.ts';

const VISITS = 5;

interface Visit {
  readonly viewSeconds: number;
  readonly answerSeconds: number;
  readonly answerKiB: number;
}

/** Runs in the page, so that no polling delays the click or the marks. */
function applyAtOnce(): void {
  const find = (testId: string): HTMLElement | null => document.querySelector(`[data-testid=${testId}]`);
  const isFirst = (name: string): boolean => performance.getEntriesByName(name).length === 0 && Boolean(performance.mark(name));
  new MutationObserver(() => {
    if (find('node-node-3')?.dataset['state'] === 'ready') isFirst('view');
    const apply = find('apply');
    const isPossible = apply && apply.ariaDisabled !== 'true' && (find('plain-editor') ?? find('monaco-editor'));
    if (isPossible && isFirst('apply')) setTimeout(() => apply.click());
    if (find('answer')?.textContent.includes('deployment.apps/web created')) isFirst('answer');
  }).observe(document, { subtree: true, childList: true, attributes: true });
}

/** Visits a built site with an empty cache. It relies only on test ids that every release has. */
async function visit(browser: Browser, link: SlowLink): Promise<Visit> {
  const page = await browser.newPage({ viewport: VIEWPORT, locale: 'en-GB' });
  try {
    await page.addInitScript(applyAtOnce);
    await page.goto(await link.start(), { waitUntil: 'commit' });
    await page.waitForFunction(() => performance.getEntriesByName('answer').length > 0, null, { timeout: TIMEOUT_MS, polling: 500 });
    const [originMs, viewMs = NaN, answerMs = NaN] = await page.evaluate(() => [
      performance.timeOrigin,
      ...['view', 'answer'].map((name) => performance.getEntriesByName(name)[0]?.startTime),
    ]);
    const bytes = link.sent.filter(({ atMs }) => atMs <= originMs + answerMs).reduce((sum, part) => sum + part.bytes, 0);
    return { viewSeconds: viewMs / 1000, answerSeconds: answerMs / 1000, answerKiB: bytes / 1024 };
  } finally {
    await page.close();
    link.stop();
  }
}

const medianOf = (visits: readonly Visit[], field: keyof Visit): number => median(visits.map((each) => each[field]));

/** The visits to this build and to the baseline by a browser that accepts the same encodings. */
interface Sides {
  readonly own: Visit[];
  readonly baseline: Visit[];
}

const ratioOf = ({ own, baseline }: Sides, field: keyof Visit): number => medianOf(own, field) / medianOf(baseline, field);

function comparison(gzip: Sides, brotli: Sides): Reading['further'] {
  const better = 'lower';
  const target = { unit: '×', limit: 0.75, better } as const;
  return [
    { name: 'slow link: first Apply answered, against the baseline', value: ratioOf(gzip, 'answerSeconds'), ...target },
    { name: 'slow link: the same where brotli is accepted', value: ratioOf(brotli, 'answerSeconds'), ...target },
    { name: 'slow link: first view, against the baseline', value: ratioOf(gzip, 'viewSeconds'), unit: '×', better },
    { name: 'slow link: the baseline’s bytes until then, as served', value: medianOf(gzip.baseline, 'answerKiB'), unit: 'KiB', better },
  ];
}

/** With BASELINE_SITE, the `dist` folder of another release, it alternates between the two builds and also reports their ratios. */
export function firstMinute(): Promise<Reading> {
  const baselineSite = process.env['BASELINE_SITE'];
  return withBrowser(async (browser) => {
    const visitSite = (site: string, encodings: string): Promise<Visit> =>
      withWheelhouse(site, (url) => visit(browser, new SlowLink(url, encodings)));
    const visitSides = async (encodings: string): Promise<Sides> => {
      const sides: Sides = { own: [], baseline: [] };
      for (let round = 0; round < VISITS; round++) {
        sides.own.push(await visitSite(OUT_DIR, encodings));
        if (baselineSite) sides.baseline.push(await visitSite(baselineSite, encodings));
      }
      return sides;
    };
    const gzip = await visitSides(ENCODINGS.gzip);
    const further: Reading['further'] = [
      { name: 'slow link: first Apply answered', value: medianOf(gzip.own, 'answerSeconds'), unit: 's', better: 'lower' },
      { name: 'slow link: first view', value: medianOf(gzip.own, 'viewSeconds'), unit: 's', better: 'lower' },
      ...(baselineSite ? comparison(gzip, await visitSides(ENCODINGS.brotli)) : []),
    ];
    return { value: medianOf(gzip.own, 'answerKiB'), further };
  });
}
