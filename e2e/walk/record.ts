/** Collects what a walk did and saw, task by task. */
import { mkdirSync, rmSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { type CoveredStep, takeCoveredScreenshot } from './blind.ts';
import type { Caption } from './probe.ts';
import { type Look, type Screen, findingLines, lookOnScreens } from './screens.ts';
import { type StepScreenshot, takeStepScreenshot } from './step-screenshots.ts';

/** A task of a lesson, a stop of a demo, or a story. */
export interface TaskReport {
  readonly text: string;
  readonly steps: readonly string[];
  readonly captions: readonly Caption[];
  /** The terminal's entries that are new or have changed. */
  readonly terminal: readonly string[];
  /** The explanation that the page gave at the end. */
  readonly learned: string;
  /** The first is on the screen that was played on. */
  readonly looks: readonly Look[];
  readonly stepScreenshots?: readonly StepScreenshot[];
  readonly problems: readonly string[];
}

export interface Report {
  readonly id: string;
  readonly title: string;
  readonly seconds: number;
  readonly tasks: readonly TaskReport[];
}

export const problemsOf = ({ tasks }: Report): readonly string[] =>
  tasks.flatMap(({ problems }, index) => problems.map((problem) => `task ${index + 1}: ${problem}`));

/** Lists the illegible text in the subject of each task. */
export const illegibleOf = ({ tasks }: Report): readonly string[] =>
  tasks.flatMap(({ looks, stepScreenshots = [] }, index) => [
    ...stepScreenshots.flatMap((step) => findingLines([step], true).map((line) => `${step.screenshot}: illegible at ${line}`)),
    ...findingLines(looks, true).map((line) => `task ${index + 1}: illegible at ${line}`),
  ]);

interface OpenTask {
  text: string;
  readonly steps: string[];
  readonly stepScreenshots: StepScreenshot[];
  readonly problems: string[];
}

const emptyTask = (): OpenTask => ({ text: '', steps: [], stepScreenshots: [], problems: [] });

export class Recorder {
  readonly tasks: TaskReport[] = [];
  /** The task that is being walked. */
  current = emptyTask();
  readonly coveredSteps: CoveredStep[] = [];
  private stepCount = 0;
  private readonly isBlind: boolean;
  private entries: readonly string[] = [];
  private predictionLooks: readonly Look[] = [];
  private readonly page: Page;
  private readonly folder: string;
  private readonly otherScreens: readonly Screen[];

  constructor(page: Page, folder: string, otherScreens: readonly Screen[], isBlind: boolean) {
    this.isBlind = isBlind;
    this.otherScreens = otherScreens;
    this.page = page;
    this.folder = folder;
    rmSync(folder, { recursive: true, force: true });
    mkdirSync(folder, { recursive: true });
  }

  async captureStep(): Promise<void> {
    const { stepScreenshots } = this.current;
    const step = await takeStepScreenshot(this.page, this.folder, ++this.stepCount);
    stepScreenshots.push(step);
    if (this.isBlind) this.coveredSteps.push({ step, image: await takeCoveredScreenshot(this.page) });
  }

  async lookAtPrediction(): Promise<void> {
    this.predictionLooks = await lookOnScreens(this.page, this.otherScreens, this.folder, `${this.tasks.length + 1}-prediction`);
  }

  /** Ends the current task with a look at each screen. */
  async finishTask(): Promise<void> {
    const { page } = this;
    const captions = await page.evaluate(() => walkProbe.takeCaptions());
    const entries = await page.getByTestId('terminal-entry').allInnerTexts();
    const terminal = entries.filter((entry, index) => entry !== this.entries[index]).map((entry) => entry.replaceAll(/\n+/g, '\n').trim());
    const learned = await page.locator('[data-testid=lesson-learned] > p, [data-testid=demo-answer]').allInnerTexts();
    const looks = [...(await lookOnScreens(page, this.otherScreens, this.folder, `${this.tasks.length + 1}`)), ...this.predictionLooks];
    this.predictionLooks = [];
    this.tasks.push({ ...this.current, captions, terminal, learned: learned.join(' '), looks });
    this.entries = entries;
    this.current = emptyTask();
  }

  /** Ends the current task with a problem that stops the walk. */
  async failTask(problem: string): Promise<void> {
    this.current.problems.push(problem);
    // A page that has crashed gives neither captions nor a screenshot.
    await this.finishTask().catch(() => this.tasks.push({ ...this.current, captions: [], terminal: [], learned: '', looks: [] }));
  }
}
