import type { Locator, Page } from '@playwright/test';
import { steps, test } from './journey.ts';
import { expect, expectAccessible, openPage, settled } from './support.ts';
import { setSpeed } from './world.ts';

const SLOW = { timeout: 60_000 };
const VIEW = '[data-testid=storage-view]';

const row = (page: Page, claim: string): Locator => page.getByTestId(`storage-row-${claim}`);
const link = (page: Page, node: string): Locator => row(page, 'db').getByTestId(`storage-cell-${node}`).getByTestId('storage-link');
const diary = (page: Page, claim: string): Locator => row(page, claim).getByTestId('storage-file-diary');

test(
  'a cloud disk follows its pod to another node',
  steps({
    'the sample starts three applications on three kinds of disk': async (page) => {
      await openPage(page, '?view=storage');
      await setSpeed(page, 'beats 256');
      await page.getByTestId('storage-sample').click();
      await expect(link(page, 'node-1')).toHaveAttribute('data-state', 'mounted', SLOW);
      for (const claim of ['cache', 'db', 'photos']) await expect(diary(page, claim)).toContainText('started on node-1', SLOW);
    },
    'when the node fails, only the shared data moves': async (page) => {
      await page.getByTestId('power-node-1').click();
      await expect(row(page, 'cache').getByTestId('storage-problem')).toHaveAttribute('data-code', 'volumeNode', SLOW);
      await expect(row(page, 'db').getByTestId('storage-problem')).toHaveAttribute('data-code', 'volumeZone', SLOW);
      await expect(row(page, 'photos').locator('[data-testid=storage-pod][data-phase=Running]')).toHaveCount(2, SLOW);
    },
    'a new node in the zone gets a Multi-Attach error, and a forced deletion starts the countdown': async (page) => {
      await page.getByTestId('storage-add-node').click();
      await expect(link(page, 'node-4')).toHaveText('Multi-Attach error', SLOW);
      await row(page, 'db').getByTestId('storage-cell-node-1').getByTestId('storage-delete-pod').click();
      await expect(link(page, 'node-1').getByTestId('countdown')).toHaveText(/^[456]:\d\d$/, SLOW);
      await settled(page);
      await expectAccessible(page, VIEW);
    },
    'the out-of-service taint lets the disk move, with its files': async (page) => {
      await page.getByTestId('storage-taint').click();
      await expect(link(page, 'node-4')).toHaveAttribute('data-state', 'mounted', SLOW);
      await expect(diary(page, 'db')).toContainText(/started on node-1\s+started on node-4/, SLOW);
    },
    'nothing scrolls sideways on a phone': async (page) => {
      await page.setViewportSize({ width: 390, height: 800 });
      await expect(page.locator(`[data-portrait] ${VIEW}`)).toBeVisible();
      await expect.poll(() => page.locator(VIEW).evaluate((view) => view.scrollWidth - view.clientWidth)).toBe(0);
    },
  }),
);
