import type { Page } from '@playwright/test';
import { steps, test } from './journey.ts';
import { expect, expectAccessible } from './support.ts';
import { applyAndRun, openMessages, pause, pods, writeFile } from './world.ts';

const pod = (name: string, ...containers: object[]): string =>
  JSON.stringify({ apiVersion: 'v1', kind: 'Pod', metadata: { name }, spec: { containers } });

const MANIFEST = [
  pod('shop', { name: 'app', image: 'astudent/coursework:v1' }),
  pod('typo', { name: 'app', image: 'ngnix:1.27' }),
  pod(
    'crash',
    { name: 'proxy', image: 'nginx:1.27' },
    { name: 'app', image: 'busybox:1.36', command: ['sh', '-c', 'echo cannot reach the database; exit 2'] },
  ),
].join('\n---\n');

async function selectPod(page: Page, name: string): Promise<void> {
  // Use the keyboard, because the inspector may cover the card.
  await page.getByTestId('stage').locator(`[data-testid^="pod-"][data-testid$="${name}"]`).press('Enter');
  await expect(page.getByTestId('inspector').locator('h2 span')).toHaveText(name);
}

test(
  'diagnosing pods in the inspector',
  steps({
    'a misspelt image gets the likely name': async (page) => {
      await openMessages(page);
      await writeFile(page, MANIFEST);
      await applyAndRun(page, 1);
      await expect(pods(page, 'Failed')).toHaveCount(2);
      await selectPod(page, 'typo');
      await expect(page.getByTestId('problem')).toContainText('The image ngnix:1.27 does not exist');
      await expect(page.getByTestId('problem-suggestion')).toHaveText('nginx:1.27');
    },
    'a crash shows its exit code and leads to the log of the container that crashed': async (page) => {
      await selectPod(page, 'crash');
      // During its first restart, a container does not count as crashing.
      await expect(page.getByTestId('inspector')).toContainText(/restarted \d+ times/);
      await pause(page);
      await expect(page.getByTestId('problem')).toContainText('exit code 2');
      await expectAccessible(page, '[data-testid="inspector"]');
      await page.getByRole('button', { name: 'Open Logs' }).click();
      await expect(page.getByTestId('logs-text')).toHaveText('cannot reach the database');
      await expectAccessible(page, '[data-testid="inspector"]');
    },
    'a stand-in is explained, and can be treated as missing until that is undone': async (page) => {
      await selectPod(page, 'shop');
      await expect(page.getByTestId('stand-in-note')).toContainText('astudent/coursework:v1');
      await page.getByTestId('image-missing').click();
      await expect(page.getByTestId('problem')).toHaveAttribute('data-code', 'imageMarkedMissing');
      await page.getByTestId('undo').click();
      await expect(page.getByTestId('image-missing')).not.toBeChecked();
      await expect(page.getByTestId('problem')).toHaveCount(0);
    },
  }),
);
