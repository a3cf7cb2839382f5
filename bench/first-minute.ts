// Measures a first visit on a classroom network, in which the student presses Apply as soon as the page allows it.
import type { Browser, Page } from '@playwright/test';
import { OUT_DIR, TIMEOUT_MS, VIEWPORT, withBrowser } from './browser.ts';
import { BASELINE_LIMIT, BASELINE_SITE, median } from './lib.ts';
import type { Reading } from './lib.ts';
import { ENCODINGS, SlowLink } from './slow-link.ts';
import { withWheelhouse } from './wheelhouse-command.ts';

const VISITS = 5;

/** The page that the student opens, and the file that they apply. */
interface Scenario {
  /** The query of the page's address. */
  readonly search: string;
  /** Apply is pressed once the open file contains this text. */
  readonly fileText: string;
  /** Text that is first added to the end of the file. */
  readonly addition: string;
  readonly answer: string;
}

const SERVICE = `---
apiVersion: v1
kind: Service
metadata:
  name: web
spec:
  selector:
    app: web
  ports:
    - port: 80
`;

const SCENARIOS = {
  deployment: { search: '', fileText: 'kind: Deployment', addition: '', answer: 'deployment.apps/web created' },
  service: { search: '', fileText: 'kind: Deployment', addition: SERVICE, answer: 'service/web created' },
  lesson: { search: '?lesson=site-start', fileText: 'name: site', addition: '', answer: 'pod/site created' },
} as const satisfies Record<string, Scenario>;

type Link = Pick<SlowLink, 'start' | 'stop' | 'sent'>;

interface Visit {
  readonly viewSeconds: number;
  readonly answerSeconds: number;
  readonly answerKiB: number;
}

/** Runs in the page, so that no polling delays the click or the marks. */
function applyAtOnce({ search, fileText, addition, answer }: Scenario): void {
  const find = (testId: string): HTMLElement | null => document.querySelector(`[data-testid=${testId}]`);
  const isFirst = (name: string): boolean => performance.getEntriesByName(name).length === 0 && Boolean(performance.mark(name));

  const addAndApply = (): void => {
    const editor = find('plain-editor');
    if (addition && editor instanceof HTMLTextAreaElement) {
      editor.setRangeText(addition, editor.value.length, editor.value.length);
      editor.dispatchEvent(new Event('input', { bubbles: true }));
    }
    find('apply')?.click();
  };

  new MutationObserver(() => {
    if (find('node-node-2')?.dataset['state'] === 'ready') isFirst('view');

    // Monaco draws a space as a no-break space.
    const shownText = (find('plain-editor') ?? find('monaco-editor'))?.textContent.replaceAll('\u00A0', ' ');
    const isOpen = shownText?.includes(fileText) && (search === '' || find('lesson'));
    if (isOpen && find('apply')?.matches(':not([aria-disabled=true])') && isFirst('apply')) setTimeout(addAndApply);

    if (find('answer')?.textContent.includes(answer)) isFirst('answer');
  }).observe(document, { subtree: true, childList: true, attributes: true });
}

/** Visits a built site with an empty cache. It relies only on test ids that every release has. */
async function visit(browser: Browser, link: Link, scenario: Scenario): Promise<Visit> {
  const page = await browser.newPage({ viewport: VIEWPORT, locale: 'en-GB' });
  try {
    await page.addInitScript(applyAtOnce, scenario);
    await page.goto((await link.start()) + scenario.search, { waitUntil: 'commit' });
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

export async function firstApplySeconds(browser: Browser, link: Link): Promise<number> {
  return (await visit(browser, link, SCENARIOS.deployment)).answerSeconds;
}

/** Lets a page press Apply as soon as the first lesson allows it, and set the mark `answer`. */
export async function applyInFirstLesson(page: Page): Promise<void> {
  await page.addInitScript(applyAtOnce, SCENARIOS.lesson);
}

export async function firstLessonSeconds(browser: Browser, link: SlowLink): Promise<number> {
  return (await visit(browser, link, SCENARIOS.lesson)).answerSeconds;
}

const medianOf = (visits: readonly Visit[], field: keyof Visit): number => median(visits.map((each) => each[field]));

/** The visits to this build and to the baseline by a browser that accepts the same encodings. */
interface Sides {
  readonly own: Visit[];
  readonly baseline: Visit[];
}

const ratioOf = ({ own, baseline }: Sides, field: keyof Visit): number => medianOf(own, field) / medianOf(baseline, field);

/** Visits this build. With BASELINE_SITE, the `dist` folder of another release, it alternates between the two. */
async function visitSides(browser: Browser, scenario: Scenario, encodings: string): Promise<Sides> {
  const visitSite = (site: string): Promise<Visit> => withWheelhouse(site, (url) => visit(browser, new SlowLink(url, encodings), scenario));
  const sides: Sides = { own: [], baseline: [] };
  for (let round = 0; round < VISITS; round++) {
    sides.own.push(await visitSite(OUT_DIR));
    if (BASELINE_SITE) sides.baseline.push(await visitSite(BASELINE_SITE));
  }
  return sides;
}

const better = 'lower';

/** The time until the answer and, with a baseline, how the two builds compare. */
function answerRows(subject: string, sides: Sides): Reading['further'] {
  const time = { name: `slow link: ${subject} answered`, value: medianOf(sides.own, 'answerSeconds'), unit: 's', better } as const;
  if (!BASELINE_SITE) return [time];

  return [
    time,
    { name: `${time.name}, against the baseline`, value: ratioOf(sides, 'answerSeconds'), unit: '×', better, limit: BASELINE_LIMIT },
    { name: `slow link: ${subject}, the baseline’s bytes`, value: medianOf(sides.baseline, 'answerKiB'), unit: 'KiB', better },
  ];
}

/** The first view, and the Apply of the default file. */
export function firstMinute(): Promise<Reading> {
  return withBrowser(async (browser) => {
    const gzip = await visitSides(browser, SCENARIOS.deployment, ENCODINGS.gzip);
    const further = [...answerRows('first Apply', gzip)];

    if (BASELINE_SITE) {
      const brotli = await visitSides(browser, SCENARIOS.deployment, ENCODINGS.brotli);
      further.push(
        { name: 'slow link: the same time where brotli is accepted', value: ratioOf(brotli, 'answerSeconds'), unit: '×', better },
        { name: 'slow link: nodes drawn, against the baseline', value: ratioOf(gzip, 'viewSeconds'), unit: '×', better },
      );
    }

    further.push({ name: 'slow link: nodes drawn', value: medianOf(gzip.own, 'viewSeconds'), unit: 's', better });
    return { value: medianOf(gzip.own, 'answerKiB'), further };
  });
}

/** The bytes and the time until a scenario's Apply is answered. */
export function firstAnswer(scenario: keyof typeof SCENARIOS, subject: string): Promise<Reading> {
  return withBrowser(async (browser) => {
    const sides = await visitSides(browser, SCENARIOS[scenario], ENCODINGS.gzip);
    return { value: medianOf(sides.own, 'answerKiB'), further: answerRows(subject, sides) };
  });
}
