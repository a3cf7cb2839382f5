import type { Locator, Page } from '@playwright/test';
import { clickOnce, expectStop, stopOf } from './demo-stops.ts';
import { test } from './journey.ts';
import { clickControl, withControl } from './controls.ts';
import { expect, expectAccessible, expectStored } from './support.ts';
import { openWorld, pods, setSpeed } from './world.ts';

const MARKUP = '<img src=x onerror=alert(1)> stays text';
const OPTIONS = ['Five new ones', 'Only the missing two', 'None'];

const rightOption = (page: Page): Locator => page.getByTestId('demo-option').filter({ has: page.getByRole('img', { name: 'Came true' }) });

async function run(page: Page, line: string): Promise<void> {
  await page.getByTestId('terminal-input').fill(line);
  await page.getByTestId('terminal-input').press('Enter');
}

async function expectOutcome(page: Page, running: number): Promise<void> {
  await expect(pods(page, 'Running')).toHaveCount(running, { timeout: 60_000 });
  await expect(page.getByTestId('narrator')).toHaveAttribute('data-result', 'done', { timeout: 60_000 });
}

/** Makes two chapters from actions, adds a third, and returns the link. */
async function prepare(page: Page): Promise<string> {
  await openWorld(page);
  await setSpeed(page, 'beats 64');
  await page.getByTestId('apply').click();
  await expectOutcome(page, 3);
  await page.getByTestId('terminal-toggle').click();
  await run(page, 'kubectl scale deployment web --replicas=5');
  await expectOutcome(page, 5);
  await clickControl(page, 'edit-chapters');
  await page.getByTestId('chapter-name').fill('Scale up');
  await page.getByTestId('chapter-question').fill('How many pods are created?');
  for (const [index, option] of OPTIONS.entries()) await page.getByTestId(`chapter-option-${index}`).fill(option);
  await page.getByTestId('chapter-right').selectOption('B');
  await page.getByTestId('chapter-answer').fill('Two');
  await page.getByTestId('chapter-closing').fill('Now there are five.');
  await page.getByTestId('chapter-check').fill('five pods');
  await expect(page.getByTestId('chapters-dialog')).toContainText('This is not a lesson goal');
  await page.getByTestId('chapter-check').fill('objects: {kind: pods, count: 5}');
  await expectAccessible(page, '[data-testid=chapters-dialog]');
  await page.getByTestId('chapter-item').first().click();
  await page.getByTestId('chapter-name').fill('Deploy');
  await page.getByTestId('chapter-note').fill(MARKUP);
  await page.getByTestId('chapter-closing').fill('Nine pods are running.');
  await page.getByTestId('chapter-check').fill('objects: {kind: pods, count: 9}');
  await page.getByTestId('chapter-view').selectOption('flow');
  await page.getByTestId('chapters-done').click();
  await clickControl(page, 'view-tab-apps');
  await page.getByTestId('object-Deployment-web').getByRole('button').first().click();
  await page.getByTestId('inspector-close').click();
  await clickControl(page, 'edit-chapters');
  await page.getByTestId('chapter-add').click();
  await page.getByTestId('chapter-name').fill('Summary');
  await page.getByTestId('chapter-view').selectOption('apps');
  await page.getByTestId('chapter-selection').click();
  await expectAccessible(page, '[data-testid=chapters-dialog]');
  await page.getByTestId('chapters-done').click();
  await expectStored(page, '"name":"Summary"');
  await page.getByTestId('share').click();
  return page.getByTestId('share-address').inputValue();
}

async function drive(page: Page): Promise<void> {
  await expectStop(page, 0);
  await withControl(page, 'chapter', (items) => expect(items).toHaveText(['Deploy', 'Scale up', 'Summary']));
  await expect(pods(page, 'Running')).toHaveCount(0);
  await page.keyboard.press('PageDown');
  await expectStop(page, 1);
  await expectOutcome(page, 3);
  await expect(page.getByTestId('demo-note')).toHaveText(MARKUP);
  await expect(page.getByTestId('demo-closing-problem')).toContainText('this is not true here');
  await expect(page.getByTestId('narrator')).not.toContainText('Nine');
  await page.keyboard.press('PageDown');
  await expectStop(page, 2, 'question');
  await expect(page.getByTestId('demo-question')).toHaveText('How many pods are created?');
  await expect(page.getByTestId('chapter-command')).toHaveCount(0);
  await page.keyboard.type('a12b7c39');
  await page.keyboard.press('Backspace');
  await expect(page.getByTestId('demo-hands')).toHaveText(['12', '7', '3']);
  await expect(rightOption(page)).toHaveCount(0);
  await expectAccessible(page, '[data-testid=demo-strip]');
  await expect(page.getByTestId('demo-strip')).toContainText('Count hands: type A12 B7');
  await page.keyboard.press('PageDown');
  await expectStop(page, 2);
  await expectOutcome(page, 5);
  await expect(page.getByTestId('demo-answer')).toHaveText('Two');
  await expect(page.getByTestId('chapter-command')).toBeVisible();
  await expect(page.getByTestId('narrator')).toHaveText('Now there are five.');
  await expect(page.getByTestId('demo-hands')).toHaveText(['12', '7', '3']);
  await expect(rightOption(page)).toContainText('Only the missing two');
  await expectAccessible(page, '[data-testid=demo-strip]');
  await page.keyboard.press('PageDown');
  await expectStop(page, 3);
  await expect(page.getByTestId('object-Deployment-web')).toHaveAttribute('data-selected');
  await expect(page.getByTestId('spotlight')).toBeVisible();
  await expectAccessible(page, '[data-testid=demo-strip]');
}

async function useNotesWindow(page: Page): Promise<void> {
  const [notes] = await Promise.all([page.waitForEvent('popup'), page.getByTestId('demo-notes').click()]);
  await expect(notes.getByRole('heading', { level: 1 })).toContainText('Summary');
  for (let presses = 0; presses < 3; presses++) await notes.keyboard.press('PageUp');
  await expectStop(page, 1);
  await expect(notes.getByTestId('notes-text')).toContainText(MARKUP);
  await expect(notes.getByTestId('notes-next')).toContainText('How many pods are created?');
  await notes.keyboard.press('PageDown');
  await expectStop(page, 2, 'question');
  await notes.keyboard.type('c4');
  await expect(rightOption(notes)).toContainText('Only the missing two');
  await notes.close();
}

async function takeDetour(page: Page): Promise<void> {
  await page.getByTestId('terminal-toggle').click();
  await expect(page.getByTestId('terminal-log')).toContainText('kubectl apply');
  await expect(page.getByTestId('terminal-log')).not.toContainText('--replicas=5');
  await run(page, 'kubectl scale deployment web --current-replicas=3 --replicas=1');
  await expect(page.getByTestId('demo-detour')).toBeVisible();
  await expectOutcome(page, 1);
  await page.getByTestId('presenter').click();
  await page.keyboard.press('Control+Backquote');
  await page.getByTestId('terminal-input').press('PageDown');
  await expectStop(page, 2, 'question');
  await expect(pods(page, 'Running')).toHaveCount(3);
  await expect(page.getByTestId('demo-hands')).toHaveText(['12', '7', '4']);
  await withControl(page, 'chapter', (items) => expect(items).toHaveText(['Deploy', 'Scale up', 'Summary']));
  await page.getByTestId('terminal-input').press('PageDown');
  await expectOutcome(page, 5);
}

test('a teacher prepares a demo, shares it, and drives it in a new profile with PageDown', async ({ page, browser }) => {
  test.slow();
  const link = await test.step('prepare and share', () => prepare(page));
  await page.goto('about:blank');
  const profile = await browser.newContext({ viewport: { width: 1920, height: 1080 }, locale: 'en-GB', serviceWorkers: 'block' });
  const room = await profile.newPage();
  const errors: Error[] = [];
  room.on('pageerror', (error) => errors.push(error));
  await room.goto(link);
  await setSpeed(room, 'beats 64');
  await test.step('PageDown alone', () => drive(room));
  await test.step('the notes window', () => useNotesWindow(room));
  await test.step('a detour, and one key back from the terminal', () => takeDetour(room));
  await test.step('leaving opens neither the demo nor its detour', async () => {
    await room.mouse.move(600, 300);
    await room.getByTestId('presenter').click();
    await room.getByTestId('demo-leave').click();
    await expect(pods(room, 'Running')).toHaveCount(0);
    await expect(room.getByTestId('demo-strip')).toHaveCount(0);
    await expect(room.getByTestId('demo-detour')).toHaveCount(0);
  });
  await profile.close();
  expect(errors).toEqual([]);
});

test('Present offers the explainers, and one plays from its set-up to a summary that a teacher can change', async ({ page }) => {
  test.slow();
  const clickTo = async (stop: string): Promise<void> => {
    while ((await stopOf(page)) !== stop) await clickOnce(page, 'PageDown');
  };
  await page.setViewportSize({ width: 1280, height: 720 });
  await openWorld(page);
  await page.getByTestId('presenter').click();
  await expect(page.getByTestId('read-kube-proxy')).toHaveAttribute('href', /explain=kube-proxy/);
  await expectAccessible(page, '[data-testid=demos-offer]');
  await page.getByTestId('demo-kube-proxy').click();
  await expectStop(page, 0);
  await expect(page.locator('[data-testid=cluster-pod][data-look=ready]')).toHaveCount(4);
  await expect(page.getByTestId('narrator')).toBeHidden();

  await clickTo('3-question-0');
  await expect(page.getByTestId('chapter-output')).toHaveCount(0);
  await clickTo('3-done-0');
  await expect(page.getByTestId('chapter-output')).toContainText('Welcome to nginx');
  await clickTo('5-done-0');
  await expect(page.getByTestId('chapter-command')).toHaveText('kubectl apply -f kube-proxy.yaml');
  await expect(page.getByTestId('demo-lines')).toHaveText('mode: nftables');

  expect(await clickOnce(page, 'PageDown')).toBe('5-summary-0');
  await clickControl(page, 'edit-chapters');
  await page.getByLabel('Row 5, column 1').fill(MARKUP);
  await page.getByTestId('chapters-done').click();
  await expect(page.getByTestId('demo-summary').getByRole('row').last()).toHaveText(MARKUP);
  await expectAccessible(page, '[data-testid=demo-summary]');
  await expectStored(page, MARKUP);
  expect(await clickOnce(page, 'PageUp')).toBe('5-done-0');
  await expect(page.getByTestId('narrator')).toContainText('nftables');
});
