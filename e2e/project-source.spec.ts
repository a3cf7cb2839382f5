import type { Locator, Page } from '@playwright/test';
import { strToU8, zipSync } from 'fflate';
import { steps, test } from './journey.ts';
import { clickControl } from './controls.ts';
import { expect, expectAccessible } from './support.ts';
import { openWorld } from './world.ts';

const tier = (name: string, image: string, port: number): string => `apiVersion: apps/v1
kind: Deployment
metadata: {name: ${name}}
spec:
  selector: {matchLabels: {app: ${name}}}
  template:
    metadata:
      labels: {app: ${name}}
    spec: {containers: [{name: main, image: '${image}', ports: [{containerPort: ${port}}]}]}
---
apiVersion: v1
kind: Service
metadata: {name: ${name}}
spec:
  selector: {app: ${name}}
  ports: [{port: ${port}}]
`;

const PROJECT = {
  'poll/k8s/ballot.yaml': tier('ballot', 'team/poll-ballot:v1', 8080),
  'poll/k8s/cache.yaml': tier('cache', 'redis:7', 6379),
  'poll/k8s/tally.yaml': tier('tally', 'team/tally:v1', 8080),
  'poll/ballot/Dockerfile': 'FROM python:3.13\n',
  'poll/ballot/app.py': 'from redis import Redis\n\nvotes = Redis(host="cache")\n',
  'poll/counter/Dockerfile': 'FROM node:24\n',
  'poll/counter/index.js': 'start();\n',
};

const sourcesOf = (page: Page, name: string): Locator =>
  page.locator(`[data-card="deployments.apps/default/${name}"]`).getByTestId('call-sources');

async function applyProject(page: Page): Promise<void> {
  await page.getByTestId('apply-project').click();
  await page.getByTestId('skip-to-result').click();
}

test(
  'reading the calls in the source of a project',
  steps({
    'a card names the file that states its call': async (page) => {
      await page.setViewportSize({ width: 1366, height: 768 });
      await openWorld(page);
      const zip = zipSync(Object.fromEntries(Object.entries(PROJECT).map(([path, text]) => [path, strToU8(text)])));
      await page.getByTestId('add-file').press('Enter');
      const [chooser] = await Promise.all([page.waitForEvent('filechooser'), page.getByTestId('open-files').press('Enter')]);
      await chooser.setFiles({ name: 'poll.zip', mimeType: 'application/octet-stream', buffer: Buffer.from(zip) });

      await applyProject(page);
      await clickControl(page, 'view-tab-apps');
      await expect(sourcesOf(page, 'ballot')).toHaveText('Calls: app.py');
    },
    'the call leads to its line': async (page) => {
      await page.locator('[data-testid=call][data-setting="app.py"] button').click();
      await expect(page.getByTestId('panel-editor')).toContainText('Redis(host="cache")');
    },
    'a doubtful folder is chosen, and a call is added': async (page) => {
      await expect(sourcesOf(page, 'tally')).toHaveText('Which folder?');
      await sourcesOf(page, 'tally').press('Enter');
      await page.getByTestId('call-sources-folder').selectOption('counter');
      await page.getByTestId('call-sources-add').fill('cache:port');
      await expect(page.getByTestId('call-sources-dialog')).toContainText('cache:port is not an address.');
      await page.getByTestId('call-sources-add').fill('cache:6379');
      await expectAccessible(page, '[data-testid=call-sources-dialog]');
      await page.getByTestId('call-sources-save').click();
      await expect(page.getByTestId('panel-editor')).toContainText('wheelhouse.dev/folder');

      await applyProject(page);
      await expect(sourcesOf(page, 'tally')).toHaveText('Calls: manifest');
      await expect(page.getByTestId('call')).toHaveCount(2);
    },
    'a call is removed': async (page) => {
      await sourcesOf(page, 'ballot').click();
      await page.getByRole('checkbox', { name: 'cache' }).uncheck();
      await page.getByTestId('call-sources-save').click();
      await applyProject(page);
      await expect(sourcesOf(page, 'ballot')).toHaveText('No calls found');
    },
  }),
);
