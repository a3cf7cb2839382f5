import { test } from './journey.ts';
import { expect, expectAccessible } from './support.ts';
import { applyAndRun, openMessages, pause, pods, setSpeed } from './world.ts';

test('the Flow view draws the application, and its node controls act on the cluster', async ({ page }) => {
  await openMessages(page);
  await applyAndRun(page, 3);

  await test.step('etcd holds the tree of objects', async () => {
    const rows = page.getByTestId('etcd-tree').getByRole('button');
    await expect(rows.first()).toHaveText(/Deployment\s*web\s*3 of 3 ready/);
    await expect(rows.nth(1)).toContainText('ReplicaSet');
    await expect(pods(page, 'Running', 'node-1')).toHaveText(/^web-\w+-\w{5}Running[\d.]+$/);
  });

  await test.step('a click explains a stage of the API server', async () => {
    await page.getByTestId('api-stage-Authorize').getByRole('button').click();
    await expect(page.getByRole('tooltip')).toContainText('RBAC');
  });

  await test.step('cordoning runs kubectl in the terminal', async () => {
    await page.getByTestId('cordon-node-1').click();
    await expect(page.getByText('node/node-1 cordoned')).toBeVisible();
    await expect(page.getByTestId('node-node-1')).toHaveAttribute('data-state', 'cordoned');
  });

  await test.step('a powered-off node shows its pod as down, and what the API server believes', async () => {
    await setSpeed(page, 'beats 0.25');
    await page.getByTestId('power-node-2').click();
    const node = page.getByTestId('node-node-2');
    await expect(node).toHaveAttribute('data-state', 'off');
    await pause(page);
    await expect(node.locator('[data-testid^="pod-"][data-down]')).toContainText('API says');
    await expectAccessible(page, '[data-testid=stage]');
  });
});
