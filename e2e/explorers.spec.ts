import { revealed } from './cards.ts';
import { steps, test } from './journey.ts';
import { expect, expectAccessible } from './support.ts';
import { applyAndRun, openWorld, pods } from './world.ts';

const PANEL = '[data-testid=inspector]';

test(
  'the cards of the control plane open into explorers',
  steps({
    'the controller manager shows the pass that created the pods': async (page) => {
      await openWorld(page, '?etcd.members=3');
      await applyAndRun(page, 3);
      await (await revealed(page, 'open-explorer-loop')).press('Enter');
      await page.getByTestId('loop-passes').getByRole('button', { name: 'create pods ×3' }).press('Enter');
      await expect(page.getByTestId('loop-desired')).toContainText('replicas 3');
      await expect(page.getByTestId('loop-actual')).toContainText('replicas 0');
      await expectAccessible(page, PANEL);
    },
    'etcd shows a pod’s revisions and watchers': async (page) => {
      await (await revealed(page, 'open-explorer-etcd')).press('Enter');
      await page.locator('[data-type=key][data-path^="/registry/pods/default/"]').first().click();
      await expect(page.getByTestId('key-revisions')).toContainText('spec.nodeName');
      await expect(page.getByTestId('key-watchers')).toContainText('kubelet/node-');
      await expectAccessible(page, PANEL);
    },
    'Raft shows the leader and three logs': async (page) => {
      await (await revealed(page, 'open-explorer-raft')).press('Enter');
      await expect(page.getByTestId('raft').locator('[data-role=leader]')).toHaveCount(1);
      await expect(page.getByTestId('raft-logs').locator('tbody tr').first().locator('[data-state=committed]')).toHaveCount(3);
      await expectAccessible(page, PANEL);
    },
    'a pod opens in the API explorer, where another user is refused': async (page) => {
      await pods(page, 'Running').first().click();
      await page.getByTestId('inspector-explorer').click();
      await expect(page.getByTestId('api-url')).toHaveValue(/^\/api\/v1\/namespaces\/default\/pods\/./);
      await expect(page.getByTestId('json-status')).toContainText('"phase": "Running"');
      await expectAccessible(page, PANEL);
      await page.getByTestId('api-as').selectOption('user');
      await page.getByTestId('api-send').click();
      await expect(page.getByTestId('api-status')).toHaveText('HTTP/1.1 403 Forbidden');
      await expect(page.getByTestId('api-phase-Authorize')).toHaveAttribute('data-outcome', 'refused');
    },
  }),
);
