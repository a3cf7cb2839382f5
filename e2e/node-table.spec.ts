import { test } from './journey.ts';
import { clickControl } from './controls.ts';
import { expect, expectAccessible, expectStored } from './support.ts';
import { openWorld, writeFile } from './world.ts';

const LIST = '$ kubectl get nodes\nNAME STATUS ROLES AGE VERSION\noak Ready control-plane 9d v1.30.1\nbirch Ready <none> 9d v1.30.1\n';

test('nodes that are pasted into the editor become a saved cluster', async ({ page }) => {
  const count = page.getByTestId('fact-nodes').locator('dd');
  await openWorld(page);
  await writeFile(page, LIST);
  await page.getByTestId('offer-table').click();
  await expect(page.getByTestId('nodes-read')).toHaveText('Read 2 nodes.');

  await page.getByTestId('nodes-cpu').first().fill('2');
  await expect(page.getByTestId('nodes-cpu').last()).toHaveValue('2');
  await page.getByTestId('nodes-memory').last().fill('3');
  await expect(page.getByTestId('nodes-plan')).toContainText('Row 2, Memory');
  await expectAccessible(page, '[data-testid="nodes-dialog"]');
  await page.getByTestId('nodes-memory').last().fill('3Gi');
  await expect(page.getByTestId('nodes-plan')).toContainText('starts a new cluster');
  await page.getByTestId('nodes-use').click();
  await expect(count).toHaveText('2', { timeout: 60_000 });

  await writeFile(
    page,
    'apiVersion: kubescheduler.config.k8s.io/v1\nkind: KubeSchedulerConfiguration\nprofiles: [{schedulerName: blind}]\n',
  );
  await page.getByTestId('offer-scheduler').click();
  await expectStored(page, 'schedulerConfigure');

  await page.reload();
  await expect(count).toHaveText('2', { timeout: 60_000 });
  await clickControl(page, 'nodes-open');
  await expect(page.getByTestId('nodes-memory').last()).toHaveValue('3Gi');
});
