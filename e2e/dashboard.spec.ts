import type { Locator, Page } from '@playwright/test';
import { steps, test } from './journey.ts';
import { expect, expectAccessible, openPage } from './support.ts';

const SLOW = { timeout: 30_000 };
const VIEW = '[data-testid=dashboard]';

const rows = (page: Page): Locator => page.getByTestId('dashboard-row');

async function submit(page: Page): Promise<void> {
  await page.getByTestId('dashboard-submit').click();
  await expect(page.getByTestId('dashboard-dialog')).toHaveCount(0);
  await page.getByTestId('skip-to-result').click();
}

test(
  'the Dashboard lists, changes and measures objects as a client of the API server',
  steps({
    'one click installs it': async (page) => {
      await openPage(page, '?view=dashboard');
      await page.getByTestId('dashboard-install').click();
      await expect(page.getByTestId('dashboard')).toContainText('There is no Pod in the namespace default.', SLOW);
    },
    'a Deployment is created and scaled': async (page) => {
      await page.getByTestId('dashboard-create').click();
      await submit(page);
      await expect(rows(page).filter({ hasText: 'Running' })).toHaveCount(2, SLOW);
      await page.getByTestId('dashboard-kind').selectOption('deployments.apps');
      await page.getByTestId('dashboard-scale').click();
      await page.getByTestId('dashboard-replicas').fill('3');
      await submit(page);
      await expect(rows(page)).toContainText('3/3', SLOW);
    },
    'a rejected edit keeps its text': async (page) => {
      await page.getByTestId('dashboard-edit').click();
      const yaml = page.getByTestId('dashboard-yaml');
      await yaml.fill((await yaml.inputValue()).replace('replicas: 3', 'replicas: -1'));
      await page.getByTestId('dashboard-submit').click();
      await expect(page.getByTestId('dashboard-dialog-error')).toContainText('must be greater than or equal to 0');
      await yaml.fill((await yaml.inputValue()).replace('replicas: -1', 'replicas: 4'));
      await submit(page);
      await expect(rows(page)).toContainText('4/4', SLOW);
    },
    'pods are sorted and filtered, and have events and logs': async (page) => {
      await page.getByTestId('dashboard-kind').selectOption('pods');
      await page.getByTestId('dashboard-table').getByRole('button', { name: 'Node', exact: true }).dblclick();
      await expect(rows(page).first()).toContainText('node-3');
      await page.getByTestId('dashboard-filter').fill('app=hello node-1');
      await expect(page.getByTestId('dashboard-count')).toHaveText(/^[12] of 4$/);
      await expectAccessible(page, VIEW);
      await rows(page).getByRole('button').first().click();
      await expect(page.getByTestId('dashboard-events')).toContainText('Scheduled');
      await page.getByTestId('dashboard-tab-logs').click();
      await expect(page.getByTestId('dashboard-text')).toContainText('nginx');
      await page.getByTestId('dashboard-back').click();
    },
    'the charts show usage': async (page) => {
      await page.getByTestId('dashboard-section-monitoring').click();
      await page.getByTestId('monitor-skip').click();
      await expect(page.getByTestId('usage-chart-memory')).toContainText(/used [\d.]+ MiB/, SLOW);
      await expectAccessible(page, VIEW);
    },
    'a ServiceAccount is refused, and the Flow view shows the request': async (page) => {
      await page.getByTestId('dashboard-view-as').selectOption('default:default');
      await expect(page.getByTestId('dashboard-error')).toContainText('User "system:serviceaccount:default:default" cannot list');
      await page.getByTestId('dashboard-show-request').click();
      await expect(page.locator('[data-testid=story-arrow][data-from=dashboard][data-to=kube-apiserver]')).toHaveCount(1, SLOW);
    },
  }),
);
