import type { Locator, Page } from '@playwright/test';
import { steps, test } from './journey.ts';
import { expect, expectAccessible } from './support.ts';
import { applyAndRun, openWorld, pause, pods } from './world.ts';

const SLOW = { timeout: 30_000 };

async function type(page: Page, line: string): Promise<void> {
  await page.getByTestId('terminal-input').fill(line);
  await page.getByTestId('terminal-input').press('Enter');
}

test(
  'the Node view shows a pod from the inside and follows the terminal',
  steps({
    'a double click on a pod opens its node': async (page) => {
      await openWorld(page);
      await applyAndRun(page, 3);
      await pause(page);
      const pod = pods(page, 'Running', 'node-2').first();
      const id = (await pod.getAttribute('data-testid')) ?? '';
      await pod.dblclick();
      await expect(page).toHaveURL(/view=node/);
      await expect(page.getByTestId('node-view')).toHaveAttribute('data-node', 'node-2');
      const inside = page.getByTestId('node-view').getByTestId(id);
      await expect(inside).toContainText('shares net · ipc · uts');
      await expect(inside.getByTestId('process-nginx')).toContainText('PID 1 · host');
      await expect(inside.getByTestId('veth')).toContainText('eth0 10.244.');
    },
    'virtual machines have a guest kernel each': async (page) => {
      await page.getByTestId('compare-vms').click();
      await expect(page.getByTestId('guest-kernel')).toHaveCount(1);
      await expect(page.getByTestId('compare-machines').getByTestId('cost-kernels')).toContainText('2');
      await expectAccessible(page, '[data-testid=node-view]');
      await page.getByTestId('compare-vms').click();
    },
    'an image goes from the registry to the nodes': async (page) => {
      await page.getByTestId('node-section-images').click();
      await expect(page.getByTestId('image-layer')).toHaveCount(2);
      await expect(page.getByTestId('image-node-node-2')).toContainText(/pulled.*debian ✓/);
      await expectAccessible(page, '[data-testid=node-view]');
      await page.getByTestId('node-section-processes').click();
    },
    'a CPU quota makes the gauge fall from 200% to 10%': async (page) => {
      const gauge = (cgroup: string): Locator => page.getByTestId(`cgroup-${cgroup}`).getByTestId('gauge-cpu').getByTestId('gauge-value');
      await page.getByTestId('terminal-toggle').click();
      await type(page, 'ssh node-1');
      await expect(page.getByTestId('node-view')).toHaveAttribute('data-node', 'node-1', SLOW);
      await expect(page.getByTestId('cgroup-user.slice')).toBeVisible(SLOW);
      await type(page, 'busyloop &');
      await expect(page.getByTestId('process-busyloop')).toContainText('200%', SLOW);
      await type(page, 'cd /sys/fs/cgroup && mkdir cpudemo && cd cpudemo');
      await expect(gauge('cpudemo')).toHaveText('0%', SLOW);
      await type(page, 'pidof busyloop > cgroup.procs');
      await expect(gauge('cpudemo')).toHaveText('200%', SLOW);
      await type(page, 'echo "10000 100000" > cpu.max');
      await expect(gauge('cpudemo')).toHaveText('10%, throttled', SLOW);
      await expect(gauge('cpudemo')).toBeInViewport();
      await expect(page.getByTestId('cgroup-note')).toContainText('busyloop may run for 10 ms in every 100 ms');
      await pause(page);
      await expectAccessible(page, '[data-testid=node-view]');
    },
  }),
);
