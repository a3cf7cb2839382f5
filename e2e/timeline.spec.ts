import { steps, test } from './journey.ts';
import { chooseItem, expect, settled } from './support.ts';
import { applyAndPause, applyAndRun, captionOf, moved, openMessages, pause, pods, resetCluster, setSpeed, writeFile } from './world.ts';

test(
  'stepping forwards and backwards',
  steps({
    'by message, request, pod phase and until quiet': async (page) => {
      await openMessages(page);
      await applyAndPause(page);
      const narrator = page.getByTestId('narrator');
      for (const granularity of ['message', 'request', 'phase']) {
        await test.step(granularity, async () => {
          await page.getByTestId('granularity').selectOption(granularity);
          await moved(page, () => page.getByTestId('step').click());
          const here = await captionOf(page);
          await page.getByTestId('step').click();
          await expect(narrator).not.toHaveText(here);
          await page.getByTestId('step-back').click();
          await expect(narrator).toHaveText(here);
        });
      }
      await page.getByTestId('granularity').selectOption('quiet');
      await page.getByTestId('step').click();
      await expect(pods(page, 'Running')).toHaveCount(3);
      await page.getByTestId('step-back').click();
      await expect(page.getByTestId('stage').locator('[data-testid^="pod-"]')).toHaveCount(0);
      await page.getByTestId('granularity').selectOption('message');
    },
    'the same by keyboard, and the shortcut sheet lists the keys': async (page) => {
      await resetCluster(page);
      await applyAndPause(page);
      await page.keyboard.press('Escape');
      const play = page.getByTestId('play');
      await page.keyboard.press('Space');
      await expect(play).toContainText('Pause');
      await page.keyboard.press('Space');
      await expect(play).toContainText('Play');
      const narrator = page.getByTestId('narrator');
      for (const keys of ['', 'Shift+', 'Alt+']) {
        await moved(page, () => page.keyboard.press(`${keys}ArrowRight`));
        const here = await captionOf(page);
        await page.keyboard.press(`${keys}ArrowRight`);
        await expect(narrator).not.toHaveText(here);
        await page.keyboard.press(`${keys}ArrowLeft`);
        await expect(narrator).toHaveText(here);
      }
      await page.keyboard.press('q');
      await expect(pods(page, 'Running')).toHaveCount(3);
      await page.keyboard.press('Shift+Q');
      await expect(page.getByTestId('stage').locator('[data-testid^="pod-"]')).toHaveCount(0);
      await page.keyboard.press('?');
      const sheet = page.getByTestId('shortcut-sheet');
      for (const text of [
        'Skip to the result',
        'Step back by request',
        'Step back by pod phase',
        'Back to the last quiet moment',
        'Apply the file',
        'Find an object',
      ])
        await expect(sheet).toContainText(text);
      await page.keyboard.press('Escape');
      await expect(sheet).toHaveCount(0);
    },
    'scrubbing and forking': async (page) => {
      await resetCluster(page);
      await setSpeed(page, 'beats 0.25');
      await page.getByTestId('apply').click();
      await expect(page.getByTestId('play')).toContainText('Pause');
      await pause(page);
      const narrator = page.getByTestId('narrator');
      const step = async (): Promise<string> => {
        const before = await captionOf(page);
        await page.getByTestId('step').click();
        await expect(narrator).not.toHaveText(before);
        return captionOf(page);
      };
      await step();
      const here = await step();
      await step();
      await page.getByTestId('step-back').click();
      await expect(narrator).toHaveText(here);
      await page.getByTestId('stage').click({ position: { x: 5, y: 5 } });
      await page.keyboard.press('q');
      await expect(pods(page, 'Running')).toHaveCount(3);
      await expect(narrator).toContainText('3 pods are running');
      const end = await page.getByTestId('timeline-canvas').getAttribute('aria-valuenow');
      await page.getByTestId('timeline-canvas').click({ position: { x: 30, y: 8 } });
      await expect(page.getByTestId('timeline-canvas')).not.toHaveAttribute('aria-valuenow', end ?? '');
      await page.getByTestId('fork').click();
      await expect(page.getByTestId('fork')).toHaveCount(0);
      await page.keyboard.press('q');
      await expect(pods(page, 'Running')).toHaveCount(3);
    },
  }),
);

test(
  'causes, reset, undo and rest',
  steps({
    'Why leads to the reason, and Because leads back to the command': async (page) => {
      await openMessages(page);
      await applyAndPause(page);
      await page.keyboard.press('Escape');
      const narrator = page.getByTestId('narrator');
      const timeline = page.getByTestId('timeline-canvas');
      await settled(page);
      for (let step = 0; step < 200 && !(await captionOf(page)).includes('scheduler binds'); step++) {
        // The caption changes together with the playhead, so the message's animation is not awaited.
        const before = (await timeline.getAttribute('aria-valuenow')) ?? '';
        await page.keyboard.press('ArrowRight');
        await expect(timeline).not.toHaveAttribute('aria-valuenow', before);
      }
      await page.getByTestId('why').click();
      await expect(page.getByTestId('attempt-scores')).toBeVisible();
      await page.getByTestId('because').click();
      await expect(narrator).toContainText('The scheduler learns from its watch of a new Pod');
      for (let hops = 0; hops < 30 && !(await captionOf(page)).includes('kubectl asks'); hops++) {
        const before = await captionOf(page);
        await page.getByTestId('because').click();
        await expect(narrator).not.toHaveText(before);
      }
      await expect(narrator).toContainText('kubectl asks the API server to create deployments/web');
      await page.keyboard.press('Escape');
      await page.getByTestId('stage').click({ position: { x: 5, y: 5 } });
      await page.keyboard.press('q');
      await expect(pods(page, 'Running')).toHaveCount(3);
    },
    'reset returns to a cluster without a history, and keeps the files': async (page) => {
      await chooseItem(page, 'reset');
      await page.getByTestId('reset-confirm').click();
      await expect(page.getByTestId('stage').locator('[data-testid^="pod-"]')).toHaveCount(0);
      await expect(page.getByTestId('undo')).toHaveAttribute('aria-disabled', 'true');
      await expect(page.getByTestId('monaco-editor')).toContainText('kind: Deployment');
      await applyAndRun(page, 3);
    },
    'undo removes the output of the command': async (page) => {
      await expect(page.getByTestId('answer')).toContainText('deployment.apps/web created');
      await page.getByTestId('undo').click();
      await expect(page.getByTestId('answer')).toHaveCount(0);
    },
    'playing from rest skips to the next event': async (page) => {
      const job =
        '{spec: {template: {spec: {restartPolicy: Never, containers: [{name: a, image: "busybox:1.36", command: [sleep, "1"]}]}}}}';
      await writeFile(
        page,
        `apiVersion: batch/v1\nkind: CronJob\nmetadata: {name: hourly}\nspec: {schedule: "*/5 * * * *", jobTemplate: ${job}}\n`,
      );
      await page.getByTestId('apply').click();
      await expect(page.getByTestId('answer')).toContainText('created');
      await expect(page.getByTestId('play')).toContainText('Play');
      await expect(pods(page, 'Succeeded')).toHaveCount(0);
      // The nodes' five-minute status reports come first.
      await expect(async () => {
        if ((await page.getByTestId('play').textContent())?.includes('Play')) await page.getByTestId('play').click();
        await expect(pods(page, 'Succeeded')).toHaveCount(1, { timeout: 2000 });
      }).toPass();
      await expect(page.getByTestId('narrator')).toContainText('will run again');
    },
  }),
);
