/** Looks at a stop of the walk on each screen: a screenshot, and the text that cannot be read there. */
import { join } from 'node:path';
import type { Page, ViewportSize } from '@playwright/test';
import { type IllegibleText, findIllegibleText } from './legibility.ts';
import { waitForStillPicture } from './wait.ts';

export interface Screen {
  readonly viewport: ViewportSize;
  readonly isPresenter: boolean;
}

export interface Look {
  readonly screen: string;
  /** The file's name, in the report's folder. */
  readonly screenshot: string;
  readonly findings: readonly IllegibleText[];
}

/** The smallest text that the design allows. */
export const MINIMUM_PX = { usual: 12, presenter: 18 };

export const screenName = ({ viewport, isPresenter }: Screen): string =>
  `${viewport.width}x${viewport.height}${isPresenter ? '-presenter' : ''}`;

/** Reads a name such as `1280x720-presenter`. */
export function parseScreen(name: string): Screen | undefined {
  const [, width, height, presenter] = /^([1-9]\d{2,3})x([1-9]\d{2,3})(-presenter)?$/.exec(name) ?? [];
  return width && height ? { viewport: { width: Number(width), height: Number(height) }, isPresenter: presenter !== undefined } : undefined;
}

const isPresenting = (page: Page): Promise<boolean> => page.evaluate(() => document.documentElement.dataset['presenter'] === 'on');

export async function switchTo(page: Page, { viewport, isPresenter }: Screen): Promise<void> {
  await page.setViewportSize(viewport);
  if (isPresenter !== (await isPresenting(page))) await page.keyboard.press('Alt+Shift+P');
}

async function currentScreen(page: Page): Promise<Screen> {
  return { viewport: page.viewportSize() ?? { width: 0, height: 0 }, isPresenter: await isPresenting(page) };
}

/** Checks the text of the page, of which `screenshot` has just been taken. */
export async function lookNow(page: Page, screenshot: string): Promise<Look> {
  const screen = await currentScreen(page);
  const findings = await findIllegibleText(page, MINIMUM_PX[screen.isPresenter ? 'presenter' : 'usual']);
  return { screen: screenName(screen), screenshot, findings };
}

async function look(page: Page, folder: string, screenshot: string): Promise<Look> {
  await waitForStillPicture(page);
  await page.screenshot({ path: join(folder, screenshot), quality: 80 });
  return lookNow(page, screenshot);
}

/** Looks at the page as it is and then on each of the other screens, and restores it. */
export async function lookOnScreens(page: Page, others: readonly Screen[], folder: string, stop: string): Promise<readonly Look[]> {
  const played = await currentScreen(page);
  const looks = [await look(page, folder, `${stop}.jpg`)];
  for (const screen of others) {
    await switchTo(page, screen);
    looks.push(await look(page, folder, `${stop}-${screenName(screen)}.jpg`));
  }
  if (others.length > 0) await switchTo(page, played);
  return looks;
}

/** Describes the findings in the subject, or the others. Each line is one fault on one screen. */
export function findingLines(looks: readonly Look[], inSubject: boolean): readonly string[] {
  return looks.flatMap(({ screen, findings }) => {
    const chosen = findings.filter(({ isSubject }) => isSubject === inSubject);
    return [...new Set(chosen.map(({ fault }) => fault))].map((fault) => {
      const texts = [...new Set(chosen.filter((finding) => finding.fault === fault).map(({ text }) => `“${text.slice(0, 40)}”`))];
      return `${screen}: ${fault}: ${texts.slice(0, 6).join(', ')}${texts.length > 6 ? ` and ${texts.length - 6} more` : ''}`;
    });
  });
}
