import { apply, node, pod } from './decisions.ts';
import { test } from './journey.ts';
import { expect } from './support.ts';
import { openMessages, setSpeed } from './world.ts';

test('a decision is drawn on the nodes and stepped with the arrow keys', async ({ page }) => {
  await openMessages(page);
  await setSpeed(page, 'beats 256');
  const nodes = [
    node('node-1', { disk: 'ssd' }, [{ key: 'gpu', effect: 'NoSchedule' }]),
    node('node-2', { disk: 'hdd' }),
    node('node-3', { disk: 'ssd' }),
  ];
  await apply(page, [...nodes, pod('web', '1500m', { nodeSelector: { disk: 'ssd' } })], 'pod/web created');
  await page.getByTestId('open-scheduling-card').click();
  await page.getByTestId('scheduling-pod').selectOption('default/web');
  await expect(page.getByTestId('decision-pod')).toContainText('disk=ssd');
  await page.getByTestId('decision-predict').click();
  await expect(page.locator('[data-testid^=decision-node-][data-verdict=pending]')).toHaveCount(3);
  await page.getByTestId('decision-node-node-3').getByRole('button').click();
  await expect(page.getByTestId('decision-node-node-1')).toContainText('Not tolerated');
  await page.keyboard.press('ArrowRight');
  await expect(page.getByTestId('decision-node-node-2')).toHaveAttribute('data-verdict', 'rejected');
  await page.keyboard.press('ArrowRight');
  await expect(page.getByTestId('decision-node-node-3')).toHaveAttribute('data-verdict', 'chosen');
  await expect(page.getByTestId('decision-caption')).toContainText('You were right.');
  await page.getByTestId('decision-what-if').click();
  await page.getByTestId('decision-node-node-1').getByRole('button', { name: 'taint gpu:NoSchedule' }).click();
  await expect(page.getByTestId('decision-node-node-1')).toHaveAttribute('data-verdict', /feasible|chosen/);
  await page.getByTestId('decision-request-cpu').fill('4500');
  await expect(page.getByTestId('decision-node-node-3')).toContainText('0.5 CPU short');
  await page.getByTestId('decision-apply').click();
  await expect(page.getByText('node/node-1 untainted').first()).toBeAttached();
});
