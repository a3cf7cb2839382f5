import { revealed } from './cards.ts';
import { apply, node, pod } from './decisions.ts';
import { test } from './journey.ts';
import { expect, expectAccessible } from './support.ts';
import { openMessages, pause, pods, setSpeed } from './world.ts';

test('a decision is drawn on the nodes and stepped with the arrow keys', async ({ page }) => {
  await openMessages(page);
  await setSpeed(page, 'beats 256');
  const nodes = [
    node('node-1', { disk: 'ssd' }, [{ key: 'gpu', effect: 'NoSchedule' }]),
    node('node-2', { disk: 'hdd' }),
    node('node-3', { disk: 'ssd' }),
  ];
  await apply(page, [...nodes, pod('web', '1500m', { nodeSelector: { disk: 'ssd' } })], 'pod/web created');
  await expect(page.getByTestId('node-node-1').getByTestId('node-taints')).toHaveText('taint gpu:NoSchedule');
  await (await revealed(page, 'open-scheduling-card')).click();
  await page.getByTestId('scheduling-pod').selectOption('default/web');
  await expect(page.getByTestId('decision-pod')).toContainText('disk=ssd');
  await page.getByTestId('decision-predict').click();
  await expect(page.locator('[data-testid^=decision-node-][data-verdict=pending]')).toHaveCount(3);
  await page.getByTestId('decision-node-node-3').getByRole('button').click();
  await expect(page.getByTestId('decision-node-node-1')).toContainText('Not tolerated');
  await expect(page.getByTestId('decision-link')).toHaveAttribute('data-state', 'refused');
  await page.keyboard.press('ArrowRight');
  await expect(page.getByTestId('decision-node-node-2')).toHaveAttribute('data-verdict', 'rejected');
  await page.keyboard.press('ArrowRight');
  await expect(page.getByTestId('decision-node-node-3')).toHaveAttribute('data-verdict', 'chosen');
  await expect(page.getByTestId('decision-caption')).toContainText('You were right.');
  await expectAccessible(page, '[data-testid=scheduling]');
  await page.getByTestId('decision-what-if').click();
  await page.getByTestId('decision-node-node-1').getByRole('button', { name: 'taint gpu' }).click();
  await expect(page.getByTestId('decision-node-node-1')).toHaveAttribute('data-verdict', /feasible|chosen/);
  await page.getByTestId('decision-request-cpu').fill('4500');
  await expect(page.getByTestId('decision-node-node-3')).toContainText('500m CPU short');
  await expectAccessible(page, '[data-testid=scheduling]');
  // Dragging the block to the bottom of the window lowers the request to nothing.
  await page.getByTestId('decision-node-node-3').locator('[data-incoming=cpu]').hover();
  await page.mouse.down();
  await page.mouse.move(0, 5000);
  await page.mouse.up();
  await expect(page.getByTestId('decision-request-cpu')).toHaveValue('0');
  await page.getByTestId('decision-request-cpu').fill('500');
  await page.getByTestId('decision-apply').click();
  await expect(page.getByText('node/node-1 untainted').first()).toBeAttached();
  await expect(page.getByText('pod/web replaced').first()).toBeAttached({ timeout: 30_000 });
  await page.getByTestId('scheduling-newer').getByRole('button').click();
  await expect(page.getByTestId('decision-pod')).toContainText('500m CPU');
});

test('in a large cluster, the transport plays a Deployment pod after pod, and a link keeps the step', async ({ page }) => {
  await openMessages(page, '?nodes=9');
  await setSpeed(page, 'beats 256');
  const metadata = { labels: { app: 'web' } };
  const spec = { containers: [{ name: 'web', image: 'nginx:1.29' }] };
  const deployment = { replicas: 3, selector: { matchLabels: metadata.labels }, template: { metadata, spec } };
  await apply(page, [{ apiVersion: 'apps/v1', kind: 'Deployment', metadata: { name: 'web' }, spec: deployment }], 'web created');
  await expect(pods(page, 'Running')).toHaveCount(3, { timeout: 30_000 });
  await pause(page);
  await (await revealed(page, 'open-scheduling-card')).click();
  const queue = page.getByTestId('decision-queue');
  await queue.getByRole('button', { name: '1', exact: true }).click();
  await expect(queue).toContainText('Pod 1 of 3');
  await expect(page.locator('[data-testid^=decision-node-][data-verdict=pending]')).toHaveCount(9);
  await page.getByTestId('decision-predict').click();
  await page.locator('[data-tile][data-verdict]').last().click();
  await expect(page.getByTestId('decision')).toContainText('Your guess');
  await page.getByTestId('decision-predict').click();
  await page.getByTestId('play').click();
  await expect(queue).toContainText('Pod 3 of 3');
  await expect(page.getByTestId('play')).toHaveText('Play');
  await expect(page.locator('[data-verdict=chosen] [data-incoming=none]')).toContainText('web');
  await expect(page.locator('[data-testid^=decision-zone-]')).toHaveCount(3);
  await page.getByTestId('step-back').click();
  await expect(page.locator('[data-verdict=chosen]')).toHaveCount(0);
  await page.getByTestId('share').click();
  await expect(page.getByTestId('share-address')).toHaveValue(/tab=picture&step=4/);
  const link = await page.getByTestId('share-address').inputValue();
  await page.goto(link);
  await expect(page.getByTestId('sequence-steps').locator('[aria-current=step]')).toHaveText('Spread');
  await expectAccessible(page, '[data-testid=scheduling]');
});

test('the view follows each action, and a pending pod is placed by one of its remedies', async ({ page }) => {
  await openMessages(page);
  await page.getByTestId('view-tab-scheduling').click();
  await setSpeed(page, 'beats 256');
  await apply(page, [pod('first', '100m')], 'pod/first created');
  await expect(page.getByTestId('decision-magnified')).toContainText('to scale');
  await expect(page.getByTestId('decision-small-cpu').first()).toContainText('+100m');
  const share = await page
    .locator('[data-incoming=cpu]')
    .first()
    .evaluate((block) => block.getBoundingClientRect().height / (block.parentElement?.getBoundingClientRect().height ?? 0));
  expect(share).toBeCloseTo(100 / 4000, 2);
  await apply(page, [pod('picky', '1', { nodeSelector: { roof: 'open' } })], 'pod/picky created');
  await expect(page.getByTestId('decision-pod')).toContainText('picky');
  await pause(page);
  await page.getByTestId('sequence-step').first().click();
  await page.getByTestId('skip-to-result').click();
  await expect(page.getByTestId('remedy')).toContainText(['+ labels: roof=open', 'nodeSelector', '+ node-4, 4 CPU, roof=open']);
  await expectAccessible(page, '[data-testid=scheduling]');
  await page.getByTestId('add-node').click();
  await expect(page.getByTestId('decision-node-node-4')).toContainText('roof=open', { timeout: 60_000 });
});
