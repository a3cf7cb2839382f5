// Measures marking a class's attempts in the built page.
import type { Browser, Page } from '@playwright/test';
import { createAssignment, itemOf } from '#app/lessons/homework/assignment.ts';
import type { HandIn } from '#app/marking/hand-in.ts';
import { type Attempt, formatAttempt } from '#app/lessons/homework/attempt.ts';
import { solveLesson } from '#app/lessons/run/solve.ts';
import { hostDriver } from '#server/host-driver.ts';
import { classOf, lessonFromDisk } from '#testing/class-hand-ins.ts';
import { platformExport } from '#testing/platform-export.ts';
import { projectExport } from '#testing/project-export.ts';
import { withBrowser } from './browser.ts';
import { peakMiB } from './chromium-worker.ts';
import { type Reading, percentile } from './lib.ts';

const ATTEMPTS = 30;
const STUDENTS = 60;
const PROJECTS = 6;
const ASSIGNED = ['first-pod', 'first-deployment', 'pods-come-back', 'labels-and-selectors', 'secrets'];
const PATIENCE_MS = 600_000;

/** Creates the attempts. Every third student stops before the last change but still claims every task. */
async function makeAttempts(): Promise<readonly Attempt[]> {
  const lesson = lessonFromDisk('rolling-update');
  const { session, progress } = await solveLesson(lesson, hostDriver());
  return Array.from({ length: ATTEMPTS }, (_, index) => ({
    student: `Student ${index + 1}`,
    progress,
    session: index % 3 === 2 ? { ...session, inputs: session.inputs.slice(0, -1) } : session,
  }));
}

interface Watched {
  readonly totalMs: number;
  readonly frames: readonly number[];
  /** How many different values the progress bar showed. */
  readonly progressSteps: number;
}

/** Runs in the page, and observes grading from the file selection until the table is complete. */
function watchMarking(): Promise<Watched> {
  return new Promise((resolve) => {
    const [frames, values] = [[] as number[], new Set<number>()];
    let [startMs, beforeMs] = [0, 0];
    const onFrame = (): void => {
      frames.push(performance.now() - beforeMs);
      beforeMs = performance.now();
      const bar = document.querySelector<HTMLProgressElement>('[data-testid=mark-progress][data-running=true] progress');
      if (bar) values.add(bar.value);
      if (bar || values.size === 0) requestAnimationFrame(onFrame);
      else resolve({ totalMs: beforeMs - startMs, frames, progressSteps: values.size });
    };
    const start = (): void => {
      startMs = beforeMs = performance.now();
      requestAnimationFrame(onFrame);
    };
    document.addEventListener('change', start, { once: true, capture: true });
  });
}

async function mark(page: Page, attempts: readonly Attempt[]): Promise<Watched> {
  const files = attempts.map((attempt) => ({
    name: `${attempt.student}.attempt.json`,
    mimeType: 'application/json',
    buffer: Buffer.from(formatAttempt(attempt)),
  }));
  const [watched] = await Promise.all([page.evaluate(watchMarking), page.getByTestId('mark-files').setInputFiles(files)]);
  const marked = await page.locator('[data-result=marked]').count();
  const failed = await page.locator('[data-result=marked]:has([data-mark=unconfirmed])').count();
  if (marked !== ATTEMPTS || failed !== ATTEMPTS / 3) throw new Error(`${marked} attempts were marked, and ${failed} of them failed`);
  if (watched.progressSteps < ATTEMPTS / 2) throw new Error(`the progress bar showed only ${watched.progressSteps} values`);
  return watched;
}

async function openHomework(browser: Browser, url: string): Promise<Page> {
  const page = await browser.newPage({ serviceWorkers: 'block' });
  page.setDefaultTimeout(PATIENCE_MS);
  await Promise.all([page.waitForEvent('worker'), page.goto(url)]);
  await page.getByTestId('lessons').click();
  await page.getByTestId('lessons-tab-homework').click();
  return page;
}

/** Marks a platform's export in a new browser. */
function markExport(handIns: readonly Required<HandIn>[]): Promise<Watched & { readonly memoryMiB: number }> {
  return withBrowser(async (browser, url) => {
    const page = await openHomework(browser, url);
    const zip = { name: 'export.zip', mimeType: 'application/zip', buffer: platformExport(handIns) };
    const watched = page.evaluate(watchMarking);
    const markAll = (): Promise<unknown> => Promise.all([watched, page.getByTestId('mark-files').setInputFiles(zip)]);
    const memoryMiB = await peakMiB(browser, markAll, { isPageOpen: true });
    const full = await page.locator('[data-testid=class-score] [data-full=true]').count();
    if (full !== (handIns.length * ASSIGNED.length * 2) / 3) throw new Error(`${full} attempts got full marks`);
    return { ...(await watched), memoryMiB };
  });
}

export async function classCost(): Promise<Reading> {
  const lessons = ASSIGNED.map(lessonFromDisk);
  const handIns = await classOf(createAssignment('Week 1', lessons.map(itemOf), []), lessons, STUDENTS);
  const few = await markExport(handIns.slice(0, ATTEMPTS / lessons.length));
  const all = await markExport(handIns);
  const costRatio = all.totalMs / (STUDENTS * lessons.length) / (few.totalMs / ATTEMPTS);
  return {
    value: all.totalMs / 1000,
    further: [
      { name: 'assignment: time per attempt, marking 300 against 30', unit: '×', limit: 1, better: 'lower', value: costRatio },
      {
        name: 'assignment: peak memory, marking 300 attempts against 30',
        unit: '×',
        limit: 1.5,
        better: 'lower',
        value: all.memoryMiB / few.memoryMiB,
      },
      { name: 'assignment: p95 frame while marking', unit: 'ms', limit: 34, better: 'lower', value: percentile(all.frames, 95) },
    ],
  };
}

export async function markingCost(): Promise<Reading> {
  const attempts = await makeAttempts();
  const { totalMs, frames } = await withBrowser(async (browser, url) => mark(await openHomework(browser, url), attempts));
  return {
    value: totalMs / 1000,
    further: [{ name: 'homework: p95 frame while marking', unit: 'ms', limit: 34, better: 'lower', value: percentile(frames, 95) }],
  };
}

/** Marks an export of students' own projects with the default rubric. */
export function projectFrames(): Promise<Reading> {
  return withBrowser(async (browser, url) => {
    const page = await openHomework(browser, url);
    await page.getByTestId('assignment-set').click();
    await page.getByTestId('assignment-kind-project').check();
    await page.getByTestId('assignment-create').click();
    await page.getByTestId('assignment-link').waitFor();

    const zip = { name: 'export.zip', mimeType: 'application/zip', buffer: projectExport(PROJECTS) };
    const [{ frames, progressSteps }] = await Promise.all([page.evaluate(watchMarking), page.getByTestId('mark-files').setInputFiles(zip)]);
    const marked = await page.locator('[data-testid=project-row][data-result=marked]').count();
    if (marked !== PROJECTS || progressSteps < PROJECTS) throw new Error(`${marked} projects were marked, in ${progressSteps} steps`);
    return { value: percentile(frames, 95), further: [] };
  });
}
