import type { Locator, Page } from '@playwright/test';
import { steps, test } from './journey.ts';
import { clickControl } from './controls.ts';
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
      await expect(inside.getByTestId('veth')).toContainText('eth0 10.244.');
    },
    'the host’s processes, the PIDs and the image cache come on request': async (page) => {
      await expect(page.getByTestId('process-nginx')).toBeVisible();
      await expect(page.getByTestId('node-view')).not.toContainText(/PID \d|sshd/);
      await expect(page.getByTestId('image-cache')).toHaveCount(0);

      await page.getByTestId('node-host-processes').click();
      await expect(page.getByTestId('process-nginx')).toContainText('PID 1 · host');
      await expect(page.getByTestId('process-sshd')).toBeVisible();
      await expect(page.getByTestId('image-cache')).toBeVisible();
      await expectAccessible(page, '[data-testid=node-view]');
    },
    'virtual machines have a guest kernel each': async (page) => {
      await page.getByTestId('compare-vms').click();
      await expect(page.getByTestId('guest-kernel')).toHaveCount(1);
      await expect(page.getByTestId('compare-machines').getByTestId('cost-kernels')).toContainText('2');
      await expectAccessible(page, '[data-testid=node-view]');
      await page.getByTestId('compare-vms').click();
    },
    'Pods leads to the Cluster view, where a pod is open with its phase': async (page) => {
      await page.getByTestId('node-section-pods').click();
      await expect(page.getByTestId('pod-phase')).toHaveAttribute('data-current', 'Running');
      await expect(page.getByTestId('cluster-machine').getByTestId('pod-parts')).toBeVisible();
      await expectAccessible(page, '[data-testid=cluster-view]');
      await clickControl(page, 'view-tab-node');
    },
    'an image goes from the registry to the nodes': async (page) => {
      await page.getByTestId('node-section-images').click();
      await expect(page.getByTestId('image-layer')).toHaveCount(2);
      await expect(page.getByTestId('image-node-node-2')).toContainText(/pulled.*debian ✓/);
      await expectAccessible(page, '[data-testid=node-view]');
      await page.getByTestId('node-section-processes').click();
    },
    'Docker’s containers stand between their networks and their volumes': async (page) => {
      await page.getByTestId('terminal-toggle').click();
      await type(page, 'docker network create shop && docker volume create site');
      await page.getByTestId('node-section-docker').click();
      await expect(page.getByTestId('docker-volume-site')).toContainText('no container mounts it', SLOW);
      await expect(page.getByTestId('docker-network-shop')).toContainText('172.19.0.0/16');
      await type(page, 'podman run -d -P --name shop --network shop --restart always --mount src=site,dst=/usr/share/nginx/html nginx');
      const container = page.getByTestId('docker-shop');
      await expect(container.getByTestId('docker-address')).toHaveText('shop 172.19.0.2', SLOW);
      await expect(container.getByTestId('docker-port')).toHaveText('port 32768 → 80');
      await expect(container.getByTestId('docker-restart')).toHaveText('--restart always');
      await expect(container.getByTestId('docker-stats')).toContainText('memory 6 MiB');
      await expect(page.getByTestId('docker-volume-site')).toContainText('.html');
      await expectAccessible(page, '[data-testid=node-view]');
      await type(page, 'docker rm -f shop');
      await expect(container).toHaveCount(0, SLOW);
      await page.getByTestId('node-section-processes').click();
    },
    'a CPU quota makes the gauge fall from 200% to 10%': async (page) => {
      const gauge = (cgroup: string): Locator => page.getByTestId(`cgroup-${cgroup}`).getByTestId('gauge-cpu').getByTestId('gauge-value');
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
