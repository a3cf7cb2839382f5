import { steps, test } from './journey.ts';
import { expect, expectAccessible } from './support.ts';
import { applyAndRun, openWorld, pause, pods } from './world.ts';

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
  }),
);
