import { readFileSync } from 'node:fs';
import type { Locator, Page } from '@playwright/test';
import { strToU8, zipSync } from 'fflate';
import { steps, test } from './journey.ts';
import { clickControl } from './controls.ts';
import { expect, expectAccessible } from './support.ts';
import { openWorld } from './world.ts';

const service = (name: string, port: number): string => `---
apiVersion: v1
kind: Service
metadata: {name: ${name}}
spec: {selector: {app: ${name}}, ports: [{port: ${port}}]}
`;

const api = (host: string): string => `apiVersion: apps/v1
kind: Deployment
metadata: {name: api}
spec:
  selector: {matchLabels: {app: api}}
  template:
    metadata: {labels: {app: api}}
    spec:
      containers:
        - name: api
          image: alice/notes:1.0
          ports: [{containerPort: 8080}]
          env: [{name: DATABASE_URL, value: 'mysql://root:secret@${host}:3306'}]
${service('api', 8080)}`;

const MYSQL = `apiVersion: apps/v1
kind: Deployment
metadata: {name: mysql}
spec:
  selector: {matchLabels: {app: mysql}}
  template:
    metadata: {labels: {app: mysql}}
    spec:
      containers:
        - name: mysql
          image: mysql:8.4 # as in class
          env: [{name: MYSQL_ROOT_PASSWORD, value: secret}]
${service('mysql', 3306)}`;

/** A run plays about ten trials. */
const RUN = { timeout: 60_000 };

const rowOf = (page: Page, text: string): Locator => page.getByTestId('trial-row').filter({ hasText: text });
const editorText = (page: Page): Locator => page.getByTestId('monaco-editor').locator('.view-lines');
const runEnds = (page: Page): Promise<void> => expect(page.getByTestId('trials')).toHaveAttribute('data-status', 'done', RUN);

async function applyProject(page: Page): Promise<void> {
  await page.getByTestId('apply-project').click();
  await page.getByTestId('skip-to-result').click();
}

test(
  'finding and curing the weakness of a project',
  steps({
    'the trials of an application that does not work lead to its problem': async (page) => {
      test.slow();
      await page.setViewportSize({ width: 1366, height: 768 });
      await openWorld(page);
      await clickControl(page, 'view-tab-apps');
      const zip = zipSync({ 'notes/api.yaml': strToU8(api('mysq')), 'notes/mysql.yaml': strToU8(MYSQL) });
      await page.getByTestId('add-file').press('Enter');
      const [chooser] = await Promise.all([page.waitForEvent('filechooser'), page.getByTestId('open-files').press('Enter')]);
      await chooser.setFiles({ name: 'notes.zip', mimeType: 'application/zip', buffer: Buffer.from(zip) });
      await applyProject(page);

      await page.getByTestId('trials-open').press('Enter');
      await expect(page.getByTestId('trials-obstacle')).toContainText('does not work at rest', RUN);
      await page.getByTestId('trials-obstacle').getByTestId('finding-fix').click();
      await page.getByTestId('trials-close').press('Enter');
    },
    'the outcome of Apply offers the trials, and lost data comes first': async (page) => {
      await applyProject(page);
      await page.getByTestId('trials-offer').click();
      await expect(page.getByTestId('trials-progress')).toBeVisible();
      await runEnds(page);
      await expect(page.getByTestId('trial-row').first()).toContainText(/A pod of mysql is deleted\+\d failures.*Data was lost/);
    },
    'the keyboard opens the row, whose line is marked and whose cure has been tried': async (page) => {
      await rowOf(page, 'Data was lost').getByTestId('trial-toggle').press('Enter');
      await expect(page.getByTestId('trial-cause')).toContainText('/var/lib/mysql');
      await expect(page.getByTestId('trial-line')).toHaveText('notes/mysql.yaml, line 11');
      await expect(page.getByTestId('monaco-editor').locator('.squiggly-error')).toHaveCount(1);
      await expect(page.getByTestId('trial-future').last()).toHaveAttribute('data-result', 'recovered', RUN);
      await expectAccessible(page, '[data-testid=apps]');
    },
    'the report is one page with the map and the cure': async (page) => {
      const [download] = await Promise.all([page.waitForEvent('download'), page.getByTestId('trials-download').press('Enter')]);
      const report = readFileSync(await download.path(), 'utf8');
      for (const part of ['>Service mysql</text>', 'notes/mysql.yaml, line 11', 'claimName: mysql-data']) expect(report).toContain(part);
    },
    'the cure edits the file, and one Undo takes it back': async (page) => {
      await page.getByTestId('trial-cure').press('Enter');
      await expect(page.getByTestId('trial-cure-state')).toHaveAttribute('data-status', 'inFiles');
      await expect(editorText(page)).toContainText(/Recreate.*as.in.class|as.in.class.*Recreate/);
      await expect(page.getByTestId('monaco-editor').getByRole('textbox')).toBeFocused();

      await expect(page.getByTestId('trials-outdated')).toContainText('notes/mysql.yaml are not applied yet');

      await page.keyboard.press('ControlOrMeta+z');
      await page.getByTestId('trial-cure').press('Enter');
      await expect(page.getByTestId('trial-cure-state')).toHaveAttribute('data-status', 'inFiles');
    },
    'after Apply the results are outdated, and a new run under another assumption loses no data': async (page) => {
      await applyProject(page);
      await expect(page.getByTestId('trials-outdated')).toHaveText('The cluster has changed since this run.');

      await page.getByTestId('trial-assumptions').locator('summary').press('Enter');
      const startSeconds = page.getByLabel('Seconds to start: api');
      await startSeconds.fill('-1');
      await expect(page.getByTestId('trial-assumptions')).toContainText('Enter a whole number from 0 to 300.');
      await expectAccessible(page, '[data-testid=apps]');
      await startSeconds.fill('12');

      await page.getByTestId('trials-again').press('Enter');
      await expect(rowOf(page, 'This is normal').first()).toBeVisible(RUN);
      await expect(page.getByTestId('trial-assumptions')).toContainText('api needs 12 s to start');
      await runEnds(page);
      await expect(rowOf(page, 'Data was lost')).toHaveCount(0);
    },
    'Stop ends a run': async (page) => {
      await page.getByTestId('trials-again').press('Enter');
      await page.keyboard.press('Enter');
      await expect(page.getByTestId('trials')).toHaveAttribute('data-status', 'stopped');
    },
  }),
);
