import type { Locator, Page } from '@playwright/test';
import { steps, test } from './journey.ts';
import { clickControl } from './controls.ts';
import { expect, expectAccessible } from './support.ts';
import { openWorld, pods, setSpeed } from './world.ts';

const leading = (page: Page, kind: string): Locator => page.locator(`[data-testid^="component-${kind}/"][data-role="leader"]`);

test(
  'a control plane of three machines',
  steps({
    'a standby takes the Lease of a stopped scheduler': async (page) => {
      await openWorld(page, '?controlPlanes=3');
      const lease = page.getByTestId('lease-kube-scheduler');
      await expect(lease).toHaveAttribute('data-holder', 'cp-1');
      await expect(lease.getByRole('timer')).toBeVisible();
      // At any higher speed, playback skips the story's steps.
      await setSpeed(page, 'beats 64');
      await page.getByTestId('apply').click();
      await expect(page.getByTestId('narrator')).toHaveAttribute('data-step', 'doneRunning');
      await leading(page, 'kube-scheduler').click();
      await page.getByTestId('component-power').click();
      await expect(page.getByTestId('narrator')).toContainText('another machine does its job');
      await expect(lease).toHaveAttribute('data-holder', /cp-[23]/);
      await expect(leading(page, 'kube-scheduler')).toHaveCount(1);
      await page.keyboard.press('Escape');
    },
    'the cluster scales a Deployment without one machine': async (page) => {
      await page.getByTestId('power-cp-1').click();
      await expect(page.getByTestId('narrator')).toContainText('cp-1 is off, but the cluster works');
      await expect(page.getByTestId('component-api-load-balancer')).toContainText('2 of 3');
      await expectAccessible(page, '[data-testid="stage"]');
      await page.getByTestId('terminal-toggle').click();
      await page.getByTestId('terminal-input').fill('kubectl scale deployment web --replicas=4');
      await page.keyboard.press('Enter');
      await expect(page.getByTestId('narrator')).toContainText('Done: 4 pods are running');
    },
    'writes stop without two machines, and the pods keep running': async (page) => {
      await page.getByTestId('power-cp-2').click();
      await expect(page.getByTestId('narrator')).toContainText('Writes stop, because etcd needs 2 of its 3 members');
      await expect(leading(page, 'kube-scheduler')).toHaveCount(0);
      await expect(pods(page, 'Running')).toHaveCount(4);
    },
    'the Chaos switch gives inputs, and undo turns it off': async (page) => {
      // At a low speed, the second input does not come before the undo.
      await setSpeed(page, 'beats 0.25');
      await clickControl(page, 'faults');
      await page.getByTestId('chaos').click();
      await expect(page.getByTestId('faults')).toHaveText('Chaos is on');
      // With two faults in effect, the first input is a repair.
      const off = page.locator('[data-testid^="machine-cp-"][data-state="off"]');
      await expect(off).toHaveCount(1);
      await page.getByTestId('undo').click();
      await expect(page.getByTestId('faults')).toHaveText('Faults');
      await expect(off).toHaveCount(2);
    },
  }),
);
