import type { Page } from '@playwright/test';
import { steps, test } from './journey.ts';
import { expect, expectAccessible, openPage } from './support.ts';
import { setSpeed } from './world.ts';

const SLOW = { timeout: 60_000 };
const LINE = 'declined <img src=x onerror=alert(1)>';

async function run(page: Page, line: string): Promise<void> {
  await page.getByTestId('terminal-input').fill(line);
  await page.getByTestId('terminal-input').press('Enter');
}

test(
  'the logs of a deleted pod can still be found',
  steps({
    'the Logs section installs the add-on': async (page) => {
      await openPage(page, '?view=dashboard&nodes=1');
      await page.getByTestId('dashboard-section-logs').click();
      await expect(page.getByTestId('logs-node-node-1')).toBeVisible(SLOW);
      await setSpeed(page, 'realtime 10');
      await page.getByTestId('logs-install').click();
      await expect(page.getByTestId('logs-view')).toHaveAttribute('data-status', 'flowing', SLOW);
    },
    'a line goes from the pod to its file and into the search': async (page) => {
      await run(page, `kubectl run pay --image=busybox:1.36 -- sh -c 'trap exit TERM; echo "${LINE}"; while true; do sleep 1; done'`);
      await expect(page.getByTestId('logs-file')).toContainText(LINE, SLOW);
      await page.getByTestId('logs-labels').fill('run=pay');
      await page.getByTestId('logs-text').fill('declined');
      await expect(page.getByTestId('logs-search')).toHaveAttribute('data-total', '1', SLOW);
    },
    'the file goes with the pod, and the line stays': async (page) => {
      await page.getByTestId('logs-delete-pod').click();
      await expect(page.getByTestId('logs-file')).toHaveCount(0, SLOW);
      await page.getByTestId('logs-namespace').selectOption('default');
      await page.getByTestId('logs-pod').selectOption({ label: 'pay (deleted)' });
      await expect(page.getByTestId('logs-hit')).toContainText(`pod deleted${LINE}`, SLOW);
      await page.getByTestId('logs-curl').click();
      await expect(page.getByText(`"log": "${LINE}"`).first()).toBeAttached(SLOW);
      await expectAccessible(page, '[data-testid=logs-view]');
    },
    'a malformed label is explained': async (page) => {
      await page.getByTestId('logs-labels').fill('run: pay');
      await expect(page.getByTestId('logs-search').getByRole('alert')).toContainText('key=value');
    },
  }),
);
