import { readFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { steps, test } from './journey.ts';
import { expect, expectAccessible } from './support.ts';
import { openWorld } from './world.ts';

const LAB = 'src/testing/sheets/lab.md';

/** Presses PageDown until the bottom line names a stop. A press while a command plays only skips to its result. */
async function clickTo(page: Page, next: RegExp): Promise<void> {
  await expect(async () => {
    await expect(page.getByTestId('demo-strip')).not.toHaveAttribute('data-moving');
    const isThere = next.test((await page.getByTestId('sheet-next').textContent()) ?? '');
    if (!isThere) await page.keyboard.press('PageDown');
    expect(isThere).toBe(true);
  }).toPass({ intervals: [100] });
}

test(
  'a lab in Markdown is studied, rehearsed, presented and shared',
  steps({
    async 'it opens from the + menu, and runs and loads nothing'(page) {
      await openWorld(page, '?nodes=4');
      const foreign: string[] = [];
      page.on('request', (request) => request.url().includes('example.com') && foreign.push(request.url()));

      await page.getByTestId('add-file').click();
      const [chooser] = await Promise.all([page.waitForEvent('filechooser'), page.getByTestId('sheet-open').click()]);
      await chooser.setFiles(LAB);

      await expect(page.getByTestId('sheet')).toContainText('Picture, not loaded: The plan');
      await expect(page.getByTestId('sheet-run')).toHaveCount(15);
      await expect(page.getByTestId('terminal-entry')).toHaveCount(0);
      await expect(page).not.toHaveTitle('changed');
      expect(foreign).toEqual([]);
      await expectAccessible(page);
    },

    async 'Run writes the file that the command needs'(page) {
      await page.getByTestId('sheet-run').first().click();
      await expect(page.getByTestId('terminal-log')).toContainText('deployment.apps/blue created');
    },

    async 'a command in a sentence is only offered, and one click makes it a step'(page) {
      await page.getByTestId('sheet-unused').getByTestId('sheet-correct').click();
      await expect(page.getByTestId('sheet-run')).toHaveCount(16);
      await expect(page.getByTestId('sheet-command').filter({ hasText: 'get nodes' }).getByTestId('sheet-correct')).toBeFocused();
    },

    async 'a rehearsal lists the line that would fail'(page) {
      await page.getByTestId('sheet-rehearse').click();
      await expect(page.getByTestId('rehearsal-status')).toHaveAttribute('data-state', 'finished', { timeout: 120_000 });
      await expect(page.getByTestId('rehearsal-line').last()).toContainText('"green" not found');
      await expectAccessible(page);
      await page.keyboard.press('Escape');
    },

    async 'the clicker runs the next command with a name of this cluster, and takes it back'(page) {
      await page.getByTestId('sheet-present').click();
      await clickTo(page, /delete pod/);
      await expect(page.getByTestId('demo-name')).toHaveText('A pod is replaced');
      const pod = await page.getByTestId('sheet-substitute').textContent();

      await clickTo(page, /Look inside/);
      await expect(page.getByTestId('terminal-log')).toContainText(`pod "${pod}" deleted`);

      await page.keyboard.press('PageUp');
      await expect(page.getByTestId('sheet-substitute')).toHaveText(pod ?? '');
      await expect(page.getByTestId('terminal-log')).not.toContainText('deleted');
    },

    async 'a watch starts with its change, and long output opens at the author’s lines'(page) {
      await clickTo(page, /set image/);
      await clickTo(page, /describe/);
      await expect(page.getByTestId('terminal-entry').last()).toContainText('get pods -w');

      await clickTo(page, /get nodes/);
      await expect(page.getByTestId('terminal-pane').last()).toContainText('Terminating');
      await expect(page.getByTestId('terminal-entry').last().getByText('Replicas:').first()).toBeInViewport();
      await expect(page.getByTestId('narrator')).not.toHaveAttribute('data-step', 'read');

      await page.getByTestId('terminal-show-all').last().click();
      await expect(page.getByTestId('terminal-whole-output')).toContainText('Events:');
      await expectAccessible(page);
      await page.keyboard.press('Escape');
    },

    async 'its link opens at the start, on the same nodes and with the correction'(page) {
      await page.keyboard.press('Alt+Shift+P');
      await page.getByTestId('share').click();
      const link = await page.getByTestId('share-address').inputValue();

      await page.goto('about:blank');
      await page.goto(link);
      await expect(page.getByTestId('sheet-command').first()).toHaveAttribute('aria-current', 'step');
      await expect(page.getByTestId('sheet-run')).toHaveCount(16);
      await page.getByTestId('sheet-run').first().click();
      await expect(page.getByTestId('terminal-log')).toContainText('deployment.apps/blue created');
      await expect(page.getByTestId('panel-stage')).toContainText('node-4');
    },

    async 'closing it brings back the user’s own files'(page) {
      await page.getByTestId('sheet-leave').click();
      await expect(page.getByTestId('file-tab')).toHaveCount(1);
      await expect(page.getByTestId('file-tab')).not.toContainText('blue.yaml');
    },

    async 'a Killercoda folder is one sheet, and its link has the script, the assets and the same steps'(page) {
      await page.getByTestId('add-file').click();
      const [chooser] = await Promise.all([page.waitForEvent('filechooser'), page.getByTestId('open-folder').click()]);
      await chooser.setFiles('src/testing/sheets/kiosk');
      await expect(page.getByTestId('sheet-run')).toHaveCount(3);

      await page.getByTestId('share').click();
      const link = await page.getByTestId('share-address').inputValue();
      await page.goto('about:blank');
      await page.goto(link);
      await expect(page.getByTestId('sheet-run')).toHaveCount(3);

      await page.getByTestId('sheet-run').nth(0).click();
      await page.getByTestId('sheet-run').nth(1).click();
      await expect(page.getByTestId('terminal-log')).toContainText(/configmap\/hours created\s*configmap\/prices created/);

      await page.getByTestId('sheet-rehearse').click();
      await expect(page.getByTestId('rehearsal-status')).toHaveAttribute('data-state', 'finished', { timeout: 120_000 });
      await expect(page.getByTestId('rehearsal-line')).toContainText(/Line 7.*In hours\.md.*"menu" not found/);
    },

    async 'a sheet that release 1.4.0 saved goes on where it was'(page) {
      await page.goto('about:blank');
      await page.goto(readFileSync('src/testing/saved-work/sheet.link', 'utf8').trim());
      await expect(page.locator('[data-testid=sheet-command][aria-current]')).toContainText('kubectl get pods -o wide');
    },
  }),
);
