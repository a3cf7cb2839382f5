import { steps, test } from './journey.ts';
import { expect, expectAccessible, settled } from './support.ts';
import { openMessages, openWorld, pause, pods } from './world.ts';

test(
  'a first visit',
  steps({
    'Tab starts at the skip link': async (page) => {
      await openWorld(page);
      await page.keyboard.press('Tab');
      await expect(page.getByText('Skip to the stage')).toBeFocused();
    },
    'objects are found by the short names of kubectl': async (page) => {
      await page.keyboard.press('ControlOrMeta+K');
      const kinds = page.getByTestId('search-row').locator('span:first-child');
      for (const [typed, kind] of [
        ['svc', 'Service'],
        ['cm', 'ConfigMap'],
        ['no', 'Node'],
      ] as const) {
        await page.getByTestId('search-input').fill(typed);
        await expect(kinds.first()).toHaveText(kind);
      }
      await page.keyboard.press('Escape');
    },
    'a newcomer is led to the first lesson': async (page) => {
      await page.getByTestId('first-lesson').click();
      await expect(page.getByTestId('lesson')).toContainText('Task 1 of');
      await expect(page.getByTestId('narrator')).toContainText('kubectl is your tool');
      await expect(page.getByTestId('first-lesson')).toHaveCount(0);
    },
  }),
);

test('in presenter mode on a small screen the inspector covers nothing, and a lesson takes little room', async ({ page }) => {
  // Set the speed through storage, because the small toolbar has no speed field.
  await page.evaluate(() => sessionStorage.setItem('wheelhouse.pace', 'beats 256'));
  await page.setViewportSize({ width: 1024, height: 768 });
  await openMessages(page, '?presenter=on');
  await page.getByTestId('node-node-3').getByRole('button').first().click();
  const inspector = page.getByTestId('inspector');
  await expect(inspector).toBeVisible();
  await settled(page);
  const [tile, panel] = [await page.getByTestId('node-node-3').boundingBox(), await inspector.boundingBox()];
  expect((tile?.x ?? 0) + (tile?.width ?? 9_999)).toBeLessThanOrEqual(panel?.x ?? 0);
  await expectAccessible(page);
  await page.keyboard.press('Escape');
  await page.getByTestId('first-lesson').click();
  await expect(page.getByTestId('lesson')).toBeVisible();
  expect((await page.getByTestId('lesson').boundingBox())?.height).toBeLessThan(110);
  await page.getByTestId('lesson-show').click();
  await expect(page.getByTestId('lesson-learned')).toBeVisible({ timeout: 120_000 });
  expect((await page.getByTestId('lesson').boundingBox())?.height).toBeLessThan(110);
  await expect(pods(page, 'Running')).toHaveCount(1);
  await pause(page);
});
