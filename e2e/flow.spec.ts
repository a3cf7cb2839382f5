import { revealed } from './cards.ts';
import { reach } from './controls.ts';
import { test } from './journey.ts';
import { expect, expectAccessible } from './support.ts';
import { applyAndRun, openMessages, openWorld, pause, pods, setSpeed } from './world.ts';

test('the Flow view begins with the parts and their jobs, and shows what a story has brought while one plays', async ({ page }) => {
  const expectVisible = async (visible: boolean, ...testIds: string[]) => {
    for (const testId of testIds) await expect(page.getByTestId(testId)).toBeVisible({ visible });
  };
  const brought = ['rail-submit', 'api-stage-Admit', 'part-container-runtime/node-1', 'part-cni/node-2', 'part-csi-node/node-3', 'zoom-in'];
  const unused = ['part-kube-proxy/node-1', 'component-csi-controller', 'cordon-node-1', 'open-explorer-etcd'];
  await openWorld(page);
  const place = await page.getByTestId('node-node-1').boundingBox();

  await test.step('at rest there are five components, and three nodes with their power buttons', async () => {
    await expectVisible(false, ...brought, ...unused, 'legend-toggle');
    await expect(page.getByTestId('stage').getByRole('button')).toHaveCount(11);
    await expect(page.getByTestId('part-kubelet/node-1')).toBeVisible();
    await expectAccessible(page, '#panel-stage');
  });

  await test.step('the keyboard reaches every hidden control', async () => {
    const missing = new Set([...brought, ...unused, 'legend-toggle', 'part-kubelet/node-2']);
    await page.getByTestId('view-tab-flow').focus();
    while ((await page.locator('#panel-stage:focus-within').count()) > 0) {
      const focused = await page.evaluateHandle(() => document.activeElement);
      missing.delete(await focused.evaluate((element) => element?.closest('[data-testid]')?.getAttribute('data-testid') ?? ''));
      if (await focused.evaluate((element) => Boolean(element?.closest('[data-diagram], .react-flow'))))
        await page.keyboard.press('ArrowRight');
      if (await focused.evaluate((element) => element === document.activeElement)) await page.keyboard.press('Tab');
    }
    expect([...missing]).toEqual([]);
  });

  await test.step('pointing shows only what belongs to that place', async () => {
    await page.getByTestId('node-node-1').hover();
    await expectVisible(true, 'cordon-node-1', 'part-kube-proxy/node-1', 'legend-toggle');
    await expectVisible(false, 'cordon-node-2', 'rail-submit', 'component-csi-controller');
    await page.getByTestId('rail').hover();
    await expectVisible(true, 'rail-submit');
  });

  await test.step('a story brings its parts without moving anything, and hides them at its end', async () => {
    await applyAndRun(page, 3);
    await expect(page.getByTestId('narrator')).toHaveAttribute('data-result', 'done');
    await expectVisible(false, ...brought);
    await expect.poll(() => page.getByTestId('node-node-1').boundingBox()).toEqual(place);
  });

  await test.step('on the next visit they are there from the first step', async () => {
    await page.mouse.move(0, 0);
    await openWorld(page);
    await (await reach(page, 'chapter')).click();
    await expect(page.getByTestId('narrator')).toHaveAttribute('data-step', 'submit');
    await expectVisible(true, ...brought);
    await expectVisible(false, ...unused);
  });
});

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
    await (await revealed(page, 'cordon-node-1')).click();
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
