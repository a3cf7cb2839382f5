import type { Locator, Page } from '@playwright/test';
import { test } from './journey.ts';
import { expect, expectAccessible, settled } from './support.ts';
import { applyAndRun, openWorld } from './world.ts';

/** Presses Tab from the open view's tab to the end of the stage, and counts the stops inside the picture. */
async function countStops(page: Page, picture: Locator): Promise<number> {
  let stops = 0;
  await page.getByRole('tab', { selected: true }).focus();
  while ((await page.locator('#panel-stage:focus-within').count()) > 0) {
    stops += await picture.locator(':focus').count();
    await page.keyboard.press('Tab');
  }
  return stops;
}

test('a picture is one stop for Tab, and the arrows move inside it', async ({ page }) => {
  const [flow, cluster] = [page.getByTestId('stage'), page.getByTestId('cluster-picture')];
  const narrator = page.getByTestId('narrator');
  const { keyboard } = page;
  await openWorld(page);
  await applyAndRun(page, 3);
  await expect(narrator).toHaveAttribute('data-result', 'done');

  await test.step('the arrows move through Flow, and playback stays where it is', async () => {
    expect(await countStops(page, flow)).toBe(1);
    await flow.getByTestId('power-node-1').focus();
    await keyboard.press('ArrowDown');
    await expect(flow.getByTestId('node-node-2').locator(':focus')).toHaveCount(1);
    await keyboard.press('End');
    await expect(flow.getByTestId('node-node-3').locator(':focus')).toHaveCount(1);
    for (const key of ['Home', 'ArrowLeft']) await keyboard.press(key);
    await expect(flow.getByTestId('component-kubectl').locator(':focus')).toHaveCount(1);
    await settled(page);
    await expect(narrator).toHaveAttribute('data-result', 'done');
  });

  await test.step('Tab returns to the control that it left', async () => {
    await page.getByTestId('view-tab-cluster').click();
    await page.getByTestId('lanes-toggle').waitFor();
    await cluster.getByTestId('power-node-2').focus();
    for (const key of ['Tab', 'Shift+Tab']) await keyboard.press(key);
    await expect(cluster.getByTestId('power-node-2')).toBeFocused();
    expect(await countStops(page, cluster)).toBe(1);
  });

  await test.step('the focus stays in the picture when its pod is deleted', async () => {
    await cluster.getByTestId('cluster-pod').first().focus();
    for (let tool = 0; tool < 3; tool++) await keyboard.press('ArrowRight');
    await expect(cluster.getByTestId('cluster-delete')).toBeFocused();
    await keyboard.press('Enter');
    await expect(cluster.getByTestId('cluster-replacement')).toHaveCount(1);
    await expect(narrator).toHaveAttribute('data-result', 'done');
    await expect(cluster.locator(':focus')).toHaveCount(1);
    expect(await countStops(page, cluster)).toBe(1);
    await expectAccessible(page, '#panel-stage');
  });

  await test.step('after a click on a pod, the arrows step playback', async () => {
    await cluster.getByTestId('cluster-pod').first().click();
    await keyboard.press('ArrowLeft');
    await expect(narrator).not.toHaveAttribute('data-result', 'done');
  });
});
