import type { Page } from '@playwright/test';
import { steps, test } from './journey.ts';
import { expect, expectAccessible } from './support.ts';
import { openWorld } from './world.ts';

async function type(page: Page, line: string): Promise<void> {
  await page.getByTestId('terminal-input').fill(line);
  await page.keyboard.press('Enter');
}

test(
  'runaway commands',
  steps({
    'Ctrl+C ends an endless loop': async (page) => {
      await openWorld(page);
      await page.keyboard.press('Control+Backquote');
      await type(page, 'i=0; while [ $i -lt 3 ]; do echo $i; done');
      const entry = page.getByTestId('terminal-entry').last();
      await expect(entry).toContainText(/(?:0\s+){500}/);
      await page.keyboard.press('Control+C');
      await expect(entry).toHaveAttribute('data-state', 'ended');
    },
    'too many replicas pause the cluster, and Undo takes them back': async (page) => {
      await type(page, 'kubectl create deployment web --image=nginx --replicas=100000');
      const dialog = page.getByTestId('memory-dialog');
      await expect(dialog).toContainText(/100,000 pods.*1 GiB/);
      await expectAccessible(page, '[data-testid="memory-dialog"]');
      await page.getByTestId('memory-undo').click();
      await expect(dialog).toHaveCount(0);
      await type(page, 'kubectl get deployments');
      await expect(page.getByTestId('terminal-entry').last()).toContainText('No resources found');
    },
    'Continue lets the cluster grow': async (page) => {
      await type(page, 'kubectl create deployment web --image=nginx --replicas=100000');
      await page.getByTestId('memory-continue').click();
      await expect(page.getByTestId('terminal-entry').last()).toContainText('deployment.apps/web created');
      await expect(page.getByTestId('memory-dialog')).toHaveCount(0);
      await expect(page.getByTestId('play')).toContainText('Pause');
    },
  }),
);
