import { expect, expectAccessible, openPage, test } from './support.ts';

test('the lanes follow an action, move the cluster, and fold away', async ({ page }) => {
  const [lanes, playhead] = [page.getByTestId('lanes'), page.getByTestId('lanes-playhead')];
  const events = page.getByTestId('lanes-events').getByRole('listitem');
  const pods = page.getByTestId('cluster-pod');

  await test.step('they appear, folded, when an action changes something', async () => {
    await openPage(page, '?view=cluster');
    await expect(page.getByTestId('cluster-machine')).toHaveCount(3);
    await expect(lanes).toHaveCount(0);

    await page.getByTestId('apply').click();
    await page.getByTestId('skip-to-result').click();
    await expect(page.getByTestId('lanes-toggle')).toHaveAttribute('aria-expanded', 'false');
    await page.getByTestId('lanes-toggle').click();
    await expect(events.last()).toContainText('Ready');
    await expect(page.getByTestId('play')).toHaveText('Play');
    await expectAccessible(page, '[data-testid=lanes]');

    const [own, view] = await Promise.all([lanes.boundingBox(), page.getByTestId('cluster-view').boundingBox()]);
    expect(own?.height).toBeLessThanOrEqual(0.38 * (view?.height ?? 0));
  });

  await test.step('the keyboard moves the cluster, and the lanes keep their extent', async () => {
    const [podCount, sentences] = [await pods.count(), await events.allTextContents()];
    await playhead.press('Home');
    await expect(pods).toHaveCount(0);
    await expect(playhead).toHaveAttribute('aria-valuenow', '0');
    await expect(events).toHaveText(sentences);

    await playhead.press('End');
    await expect(pods).toHaveCount(podCount);
  });

  await test.step('a drag moves the cluster', async () => {
    const { x = 0, y = 0, width = 0 } = (await playhead.boundingBox()) ?? {};
    await page.mouse.move(x + width * 0.8, y + 30);
    await page.mouse.down();
    await page.mouse.move(x - 20, y + 30, { steps: 8 });
    await expect(pods).toHaveCount(0);

    await page.mouse.move(x + width, y + 30, { steps: 8 });
    await page.mouse.up();
    await expect(pods).not.toHaveCount(0);
  });

  await test.step('they stay folded when the view is opened again', async () => {
    await page.getByTestId('lanes-toggle').click();
    await expect(playhead).toHaveCount(0);

    await page.getByTestId('view-tab-flow').click();
    await expect(lanes).toHaveCount(0);
    await page.getByTestId('view-tab-cluster').click();
    await expect(page.getByTestId('lanes-toggle')).toHaveAttribute('aria-expanded', 'false');
  });
});
