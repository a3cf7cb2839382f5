/** User actions and locators for the browser tests. */
import type { Locator, Page, Worker } from '@playwright/test';
import { chooseItem, expect, expectStored, openPage, settled } from './support.ts';
import { setSpeed } from './controls.ts';

export { setSpeed };

/** Opens the page and waits until a cluster of at least three nodes has come up. */
export async function openWorld(page: Page, query = ''): Promise<void> {
  await openPage(page, query);
  // A first visit shows the nodes before the worker has booted them.
  await expect(page.locator('main')).toHaveAttribute('data-booted', { timeout: 120_000 });
  await expect(page.getByTestId('node-node-3')).toHaveAttribute('data-state', 'ready', { timeout: 120_000 });
  await expect(page.getByTestId('clock')).not.toHaveAttribute('data-exact', '0:00.000');
}

/** Opens the address of a lesson, whose cluster replaces the default one and may have other nodes. */
export async function openLessonAt(page: Page, query: string): Promise<void> {
  await openPage(page, query);
  await page.getByTestId('lesson').waitFor({ timeout: 120_000 });
}

/** Opens the page at the level that plays message by message. */
export async function openMessages(page: Page, query = ''): Promise<void> {
  await openWorld(page, `?level=messages${query.replace('?', '&')}`);
}

/** Undo is then disabled, or has yet to appear. */
export async function expectNothingToUndo(page: Page): Promise<void> {
  await expect(page.locator('[data-testid=undo]:not([aria-disabled])')).toHaveCount(0);
}

/** Replaces the cluster with an empty one, which is quicker than loading the page again. */
export async function resetCluster(page: Page): Promise<void> {
  await chooseItem(page, 'reset');
  await page.getByTestId('reset-confirm').click();
  await expectNothingToUndo(page);
  await expect(page.getByTestId('node-node-3')).toHaveAttribute('data-state', 'ready');
}

/** Runs an action that moves the playhead, and waits until the page shows the result. */
export async function moved(page: Page, action: () => Promise<void>): Promise<void> {
  const timeline = page.getByTestId('timeline-canvas');
  const before = await timeline.getAttribute('aria-valuenow');
  await action();
  await expect(timeline).not.toHaveAttribute('aria-valuenow', before ?? '');
  await settled(page);
}

/** Waits until the session is saved with the playhead where it is now. Playback must be paused. */
export async function playheadSaved(page: Page): Promise<void> {
  await settled(page);
  const position = await page.getByTestId('timeline-canvas').getAttribute('aria-valuenow');
  await expectStored(page, `"position":${position},"nowUs"`);
}

/** Returns the caption. A notice takes its place while the simulator is downloading or slow to answer. */
export async function captionOf(page: Page): Promise<string> {
  let caption = '';
  await expect
    .poll(async () => (caption = (await page.getByTestId('narrator').textContent()) ?? ''))
    .not.toMatch(/Downloading the simulator|still computing/);
  return caption;
}

export function pods(page: Page, phase: string, node = ''): Locator {
  const within = node === '' ? page.getByTestId('stage') : page.getByTestId(`node-${node}`);
  return within.locator(`[data-testid^="pod-"][data-phase="${phase}"]`);
}

/** Applies the open file and plays fast until the given number of pods run. */
export async function applyAndRun(page: Page, running: number): Promise<void> {
  await setSpeed(page, 'beats 256');
  await page.getByTestId('apply').click();
  await expect(pods(page, 'Running')).toHaveCount(running, { timeout: 30_000 });
}

export async function pause(page: Page): Promise<void> {
  const button = page.getByTestId('play');
  await expect(async () => {
    // Check and click in one task: if playback stopped in between, the click would restart it.
    await button.evaluate((each) => {
      if (each.textContent?.includes('Pause')) (each as HTMLElement).click();
    });
    await expect(button).toContainText('Play', { timeout: 500 });
  }).toPass();
}

/** Applies the open file at low speed, and pauses as soon as playback starts. */
export async function applyAndPause(page: Page): Promise<void> {
  await setSpeed(page, 'beats 0.25');
  await page.getByTestId('apply').click();
  // A pause before playback has started would have no effect.
  await expect(page.getByTestId('play')).toContainText('Pause');
  await pause(page);
}

/** Returns the simulator's worker, as opposed to the editor's workers. */
export async function worldWorker(page: Page): Promise<Worker> {
  for (const worker of page.workers()) if ((await worker.evaluate(() => self.name)).startsWith('wheelhouse-world')) return worker;
  throw new Error('the page has no world');
}

export interface Row {
  readonly from: string;
  readonly to: string;
  readonly label: string;
  readonly kind: string;
}

/** The messages of the timeline, oldest first. */
export async function messageRows(page: Page): Promise<readonly Row[]> {
  const list = page.getByTestId('timeline-list');
  await list.click();
  const rows = await page.getByTestId('message-row').evaluateAll((elements) =>
    elements.map((element) => {
      const { from = '', to = '', label = '', kind = '' } = (element as HTMLElement).dataset;
      return { from, to, label, kind };
    }),
  );
  await list.click();
  return rows.reverse();
}

/** Opens the newest message with this label in the inspector, from the list of the timeline. */
export async function openMessage(page: Page, label: string): Promise<void> {
  const list = page.getByTestId('timeline-list');
  if ((await list.getAttribute('aria-pressed')) !== 'true') await list.click();
  await page.locator(`[data-testid="message-row"][data-label="${label}"] button`).first().click();
  await expect(page.getByTestId('inspector')).toContainText(label);
}

/** Replaces the text of the open file, in either Monaco or the plain editor. */
export async function writeFile(page: Page, text: string): Promise<void> {
  const monaco = page.getByTestId('monaco-editor').locator('.view-lines');
  // An assertion would take an accessibility snapshot of the whole page at each retry.
  await monaco.waitFor({ timeout: 20_000 });
  await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
  await page.evaluate((copied) => navigator.clipboard.writeText(copied), text);
  // The lines may be taller than the editor, so their centre can be out of reach.
  await page.getByTestId('monaco-editor').click();
  await page.keyboard.press('ControlOrMeta+A');
  await page.keyboard.press('ControlOrMeta+V');
}
