import { reach, withControl } from './controls.ts';
import { steps, test } from './journey.ts';
import { expect, expectAccessible, settled } from './support.ts';
import { openWorld, pause, pods, setSpeed } from './world.ts';
import type { Page } from '@playwright/test';

const expectStep = (page: Page, code: string) => expect(page.getByTestId('narrator')).toHaveAttribute('data-step', code);

async function stepTo(page: Page, code: string) {
  const narrator = page.getByTestId('narrator');
  for (let step = await narrator.getAttribute('data-step'); step !== code; step = await narrator.getAttribute('data-step')) {
    await expect(narrator).not.toHaveAttribute('data-result');
    await page.getByTestId('step').click();
    await expect(narrator).not.toHaveAttribute('data-step', step ?? '');
  }
}

async function run(page: Page, line: string) {
  await page.getByTestId('terminal-input').fill(line);
  await page.keyboard.press('Enter');
}

test(
  'actions are told as stories',
  steps({
    'the first apply goes along the rail': async (page) => {
      await openWorld(page);
      await setSpeed(page, 'beats 0.25');
      await page.getByTestId('apply').click();
      await expectStep(page, 'submit');
      await pause(page);
      await expect(page.getByTestId('panel-editor')).toContainText('deployment.apps/web created');
      await expect(page.getByTestId('submitted-object')).toHaveText('Deployment web');
    },
    'pods wait in the scheduler, and each node shows its verdict': async (page) => {
      await stepTo(page, 'schedule');
      await expect(page.getByTestId('pending-pods').getByRole('button')).toHaveText([/→ node-/, /→ node-/, /^[^→]+$/]);
      await expect(page.getByTestId('verdict-node-1')).toContainText('A tie');
      await expect(page.getByTestId('verdict-node-1')).toContainText(/Score \d+/);
      await expect(page.getByTestId('verdict-node-2')).toContainText('Already chosen for another pod of web');
      await settled(page);
      await expectAccessible(page);
      await page.getByTestId('verdict-node-1').click();
      await expect(page).toHaveURL(/view=scheduling.*pod=default/);
      await page.getByRole('tab', { name: 'Flow' }).click();
    },
    'one node opens, and its pod gets an address': async (page) => {
      await stepTo(page, 'network');
      await expect(page.getByTestId('rail-run')).toHaveAttribute('data-state', 'done');
      await expect(page.getByTestId('rail-plugins')).toHaveAttribute('data-state', 'active');
      await expect(page.getByTestId('story-arrow')).toHaveCount(1);
      await expect(page.getByTestId('sandbox-address')).toContainText('10.244.');
      await expect(page.getByTestId('sandbox-container')).toContainText('not started');
      await settled(page);
      await expectAccessible(page);
    },
    'the student follows another pod': async (page) => {
      const node = await page.getByTestId('stage').getAttribute('data-open');
      await page.getByTestId('follow-next').press('Enter');
      await expect(page.getByTestId('stage')).not.toHaveAttribute('data-open', node ?? '');
      await expect(page.getByTestId('sandbox-address')).toContainText('10.244.');
    },
    'Every message opens the step, and one click returns': async (page) => {
      await page.getByTestId('every-message').click();
      await expect(page.getByTestId('pace')).toContainText('Messages');
      await expect(page.getByTestId('timeline-canvas')).toBeVisible();
      await page.getByTestId('back-to-story').click();
      await expectStep(page, 'network');
      await page.getByTestId('step-back').click();
      await expectStep(page, 'sandbox');
    },
    'Skip to result ends on the outcome': async (page) => {
      await page.getByTestId('skip-to-result').click();
      await expect(page.getByTestId('narrator')).toContainText('Done: 3 pods are running');
      await expect(pods(page, 'Running')).toHaveCount(3);
      await expect(page.getByTestId('story-arrow')).toHaveCount(0);
    },
    'at rest, any pod can be opened': async (page) => {
      await expect(page.getByTestId('open-node')).toHaveCount(0);
      await pods(page, 'Running', 'node-3').focus();
      await page.getByTestId('node-node-3').getByTestId('open-pod').press('Enter');
      await expect(page.getByTestId('node-node-3').getByTestId('sandbox-container')).toContainText('running');
      await page.getByTestId('close-node').click();
      await expect(page.getByTestId('open-node')).toHaveCount(0);
    },
    'the terminal does not wait for the story': async (page) => {
      await page.getByTestId('terminal-toggle').click();
      await run(
        page,
        'kubectl set image deployment/web nginx=nginx:1.28 && kubectl get deployment web -o jsonpath=updated:{.status.updatedReplicas}',
      );
      await expect(page.getByTestId('terminal-log')).toContainText('updated:3');
      await expect(page.getByTestId('narrator')).not.toHaveAttribute('data-result');
    },
    'a failure stops the rail': async (page) => {
      await run(page, 'kubectl run typo --image=ngnix');
      await expect(page.getByTestId('terminal-log')).toContainText('pod/typo created');
      await page.getByTestId('skip-to-result').click();
      await expectStep(page, 'stuckImage');
      await expect(page.getByTestId('rail-run')).toHaveAttribute('data-state', 'failed');
    },
    'a lost node is two countdowns': async (page) => {
      await page.getByTestId('power-node-2').click();
      await expectStep(page, 'nodeStop');
      await pause(page);
      await stepTo(page, 'wait_nodeGrace');
      await expect(page.getByTestId('panel-narrator').getByTestId('countdown')).toHaveAttribute('data-reason', 'nodeGrace');
      await stepTo(page, 'wait_toleration');
      await expect(page.getByTestId('panel-narrator').getByTestId('countdown')).toHaveText('5:00');
    },
    'the list of chapters goes back to the first apply': async (page) => {
      await withControl(page, 'chapter', (items) => expect(items).toHaveCount(4));
      await (await reach(page, 'chapter')).first().click();
      await expectStep(page, 'submit');
      await expect(pods(page, 'Running')).toHaveCount(0);
    },
  }),
);

test('the first lesson has no tour, shows only its own file, and plays to the end in Chinese', async ({ page }) => {
  await page.goto('./?lesson=first-pod&lang=zh-CN');
  await expect(page.getByTestId('file-tab')).toHaveText(['hello.yaml']);
  await expect(page.getByTestId('narrator')).toContainText('这一课的集群已就绪');
  await expect(page.getByTestId('tour-next')).toHaveCount(0);
  await setSpeed(page, 'beats 16');
  await page.getByTestId('apply').click();
  await expect(page.getByTestId('narrator')).toHaveText(/^Pod hello 正在/);
  await expect(page.getByTestId('lesson-learned')).toBeVisible();
});
