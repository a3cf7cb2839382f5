import type { Page } from '@playwright/test';
import { holdBack } from './hold-back.ts';
import { steps, test } from './journey.ts';
import { clickControl } from './controls.ts';
import { chooseItem, expect, expectAccessible } from './support.ts';
import { applyAndRun, openMessages, pause, playheadSaved, pods, setSpeed, worldWorker } from './world.ts';

test(
  'faults in a cluster that runs pods',
  steps({
    'a killed container restarts, and the kill can be undone': async (page) => {
      await openMessages(page);
      await applyAndRun(page, 3);
      await pause(page);
      await setSpeed(page, 'beats 256');
      await page.getByTestId('node-node-1').locator('[data-testid^="pod-"]').first().click();
      await page.getByTestId('kill-nginx').click();
      await expect(page.getByTestId('inspector')).toContainText('restarted once');
      await expect(pods(page, 'Running')).toHaveCount(3);
      await page.getByTestId('undo').click();
      await expect(page.getByTestId('inspector')).not.toContainText('restarted once');
    },
    'the cluster runs on without its API server, and says that it is stopped': async (page) => {
      const card = page.getByTestId('component-kube-apiserver');
      await card.getByRole('button').first().click();
      await page.getByTestId('component-power').click();
      await expect(card).toContainText('stopped');
      await expect(page.getByTestId('narrator')).toContainText('The API server is stopped');
      await expectAccessible(page);
      await page.getByTestId('apply').click();
      await expect(page.getByTestId('answer-advice')).toContainText('The API server is stopped.');
      await expect(page.getByTestId('monaco-editor').locator('.squiggly-error')).toHaveCount(0);
      await page.getByTestId('component-power').click();
      await expect(card).not.toContainText('stopped');
    },
  }),
);

test(
  'faults in links, nodes and etcd',
  steps({
    'a slow etcd shows its delay': async (page) => {
      await openMessages(page);
      await clickControl(page, 'faults');
      await page.getByTestId('fault-slow-etcd').hover();
      await page.getByRole('menuitem', { name: '250 ms' }).click();
      await expect(page.getByTestId('link-fault-etcd')).toHaveText('+250 ms');
      await page.getByTestId('undo').click();
      await expect(page.getByTestId('link-fault-etcd')).toHaveCount(0);
    },
    'a cut link is marked, and loses messages until it is restored': async (page) => {
      await setSpeed(page, 'beats 64');
      await page.getByTestId('component-kube-scheduler').getByRole('button').first().click();
      await page.getByTestId('link-fault').click();
      await expect(page.getByTestId('link-fault-kube-scheduler')).toHaveText('cut');
      await page.keyboard.press('Escape');
      await page.getByTestId('apply').click();
      // Pods are created but not scheduled.
      await expect(page.getByTestId('pending-pods').locator('[data-testid^="pod-"]')).toHaveCount(3);
      await pause(page);
      await expect(pods(page, 'Running')).toHaveCount(0);
      // Play by the clock: stepping treats a cluster that is waiting to reconnect as idle.
      await setSpeed(page, 'realtime 60');
      await page.getByTestId('link-fault-kube-scheduler').click();
      await expect(page.getByTestId('link-fault-kube-scheduler')).toHaveCount(0);
      await expect(pods(page, 'Running')).toHaveCount(3, { timeout: 60_000 });
    },
    'a node is stopped and started from the inspector': async (page) => {
      await setSpeed(page, 'realtime 10');
      const tile = page.getByTestId('node-node-2');
      await tile.getByRole('button').first().click();
      await page.getByTestId('node-power').click();
      await expect(tile).toHaveAttribute('data-state', 'off');
      await page.getByTestId('node-power').click();
      await expect(tile).toHaveAttribute('data-state', 'ready', { timeout: 60_000 });
      await pause(page);
      await page.keyboard.press('Escape');
    },
    'etcd with three members survives the loss of its leader, and stops without a majority': async (page) => {
      await chooseItem(page, 'reset');
      await page.getByTestId('etcd-members-3').check();
      await expectAccessible(page);
      await page.getByTestId('reset-confirm').click();
      const leader = page.locator('[data-testid^="member-"][data-role="leader"]');
      await expect(leader).toHaveCount(1);
      const first = (await leader.getAttribute('data-testid')) ?? '';
      await setSpeed(page, 'beats 256');
      await leader.click();
      await page.getByTestId('component-power').click();
      await expect(page.getByTestId(first)).toHaveAttribute('data-role', 'stopped');
      await expect(leader).toHaveCount(1);
      await leader.click();
      await page.getByTestId('component-power').click();
      await expect(page.locator('[data-testid^="member-"][data-role="candidate"]')).toHaveCount(1);
      await expect(page.getByTestId('narrator')).toContainText('etcd lacks its quorum');
      await expectAccessible(page);
      await page.getByTestId(first).click();
      await page.getByTestId('component-power').click();
      await expect(leader).toHaveCount(1);
    },
  }),
);

/** Blocks the simulator's worker with a synchronous request, until the returned function is called. */
async function block(page: Page): Promise<() => void> {
  const release = await holdBack(page, /favicon\.svg\?blocking/);
  const worker = await worldWorker(page);
  const requested = page.waitForRequest(/favicon\.svg\?blocking/);

  await worker.evaluate(() => {
    setTimeout(() => {
      const request = new XMLHttpRequest();
      request.open('GET', '../favicon.svg?blocking', false);
      request.send();
    });
  });
  await requested;
  return release;
}

async function blockForever(page: Page): Promise<void> {
  const worker = await worldWorker(page);
  await worker.evaluate(() => {
    setTimeout(() => {
      for (;;);
    });
  });
}

/** Restores the session and waits for its replay. The old picture stays on screen meanwhile. */
async function restoreSession(page: Page): Promise<void> {
  await page.getByTestId('session-restore').click();
  await expect(page.getByTestId('session-failed')).toHaveCount(0);
  await expect(page.getByTestId('step')).not.toHaveAttribute('aria-disabled', 'true');
}

test.describe('a simulator worker that fails', () => {
  test.use({ expectedErrors: ['the world ended'] });

  test(
    'is reported, and its session is restored',
    steps({
      'after an uncaught error': async (page) => {
        await openMessages(page);
        await applyAndRun(page, 3);
        await pause(page);
        await playheadSaved(page);
        const time = await page.getByTestId('clock').getAttribute('data-exact');
        await (
          await worldWorker(page)
        ).evaluate(() => {
          setTimeout(() => {
            throw new Error('the world ended');
          });
        });
        await expect(page.getByTestId('session-failed')).toContainText('the world ended');
        await restoreSession(page);
        await expect(pods(page, 'Running')).toHaveCount(3);
        await expect(page.getByTestId('clock')).toHaveAttribute('data-exact', time ?? '');
      },
      'after it closes silently': async (page) => {
        await (
          await worldWorker(page)
        ).evaluate(() => {
          self.close();
        });
        await expect(page.getByTestId('session-failed')).toContainText('without giving a reason');
        await restoreSession(page);
        await expect(pods(page, 'Running')).toHaveCount(3);
      },
      'a long computation is announced and awaited; an endless one can be stopped': async (page) => {
        const place = await page.getByTestId('timeline-canvas').getAttribute('aria-valuenow');
        const release = await block(page);
        await page.getByTestId('step').click();
        await expect(page.getByTestId('narrator')).toContainText('still computing');
        release();
        await expect(page.getByTestId('stop-computing')).toHaveCount(0);
        await expect(page.getByTestId('session-failed')).toHaveCount(0);
        await expect(page.getByTestId('timeline-canvas')).not.toHaveAttribute('aria-valuenow', place ?? '');
        await blockForever(page);
        await page.getByTestId('step').click();
        await page.keyboard.press('Control+Backquote');
        await page.getByTestId('terminal-input').fill('kubectl get pods');
        await page.getByTestId('terminal-input').press('Enter');
        await page.getByTestId('stop-computing').click();
        await expect(pods(page, 'Running')).toHaveCount(3);
        await expect(page.getByTestId('session-failed')).toHaveCount(0);
      },
      'the command that waited has ended with a message, and the next command works': async (page) => {
        const input = page.getByTestId('terminal-input');
        await expect(page.getByTestId('terminal-entry').filter({ hasText: 'get pods' })).toContainText('The command was stopped');
        await input.fill('kubectl get nodes');
        await input.press('Enter');
        await expect(page.getByTestId('terminal-entry').last()).toContainText('node-1');
      },
    }),
  );
});
