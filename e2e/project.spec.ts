import { readFileSync } from 'node:fs';
import type { Locator, Page } from '@playwright/test';
import { strToU8, zipSync } from 'fflate';
import { steps, test } from './journey.ts';
import { clearStorage, expect, expectAccessible } from './support.ts';
import { openWorld, writeFile } from './world.ts';

const workload = (name: string, selected = name): string => `apiVersion: apps/v1
kind: Deployment
metadata: {name: ${name}, namespace: canteen}
spec:
  selector: {matchLabels: {app: ${name}}}
  template:
    metadata: {labels: {app: ${name}}}
    spec: {containers: [{name: main, image: 'nginx:1.27'}]}
---
apiVersion: v1
kind: Service
metadata: {name: ${name}, namespace: canteen}
spec:
  selector:
    app: ${selected}
  ports: [{port: 80}]
`;

const PROJECT = {
  'canteen/k8s/api/api.yaml': workload('api'),
  'canteen/k8s/front.yaml': workload('front'),
  'canteen/k8s/menu.yaml': workload('menu', 'Menu').replaceAll('\n', '\r\n'),
  'canteen/k8s/命名空间.yaml': '\uFEFFapiVersion: v1\nkind: Namespace\nmetadata: {name: canteen}\n',
  'canteen/docker-compose.yml': 'services:\n  api:\n    build: .\n',
  'canteen/node_modules/a/a.yaml': workload('a'),
  'canteen/logo.png': '\0',
};

const row = (page: Page, name: string): Locator => page.getByRole('treeitem', { name });

async function openFile(page: Page, name: string, buffer: Buffer): Promise<void> {
  await page.getByTestId('add-file').press('Enter');
  const [chooser] = await Promise.all([page.waitForEvent('filechooser'), page.getByTestId('open-files').press('Enter')]);
  await chooser.setFiles({ name, mimeType: 'application/octet-stream', buffer });
}

async function clickAndFinish(page: Page, button: string): Promise<void> {
  await page.getByTestId(button).click();
  await page.getByTestId('skip-to-result').click();
}

test(
  'opening, applying and repairing a project on a small laptop',
  steps({
    'a ZIP archive opens as a list of files': async (page) => {
      await page.setViewportSize({ width: 1366, height: 768 });
      await openWorld(page);
      const zip = zipSync(Object.fromEntries(Object.entries(PROJECT).map(([path, text]) => [path, strToU8(text)])));
      await openFile(page, 'homework.zip', Buffer.from(zip));
      await expect(page.getByTestId('notice')).toContainText('Opened canteen/ with 6 files.');
      await expect(page.getByTestId('file-tab')).toHaveText(['api.yaml']);
    },
    'the keyboard reaches a Compose file, which is named for what it is': async (page) => {
      await row(page, 'api.yaml').focus();
      for (const key of ['End', 'ArrowUp', 'ArrowUp', 'Enter']) await page.keyboard.press(key);
      await expect(page.getByTestId('file-role')).toContainText('This is a Docker Compose file.');
      await expect(page.getByTestId('apply-project')).toHaveText('Apply canteen/k8s/');
    },
    'the keyboard takes a file out of the plan': async (page) => {
      await page.getByTestId('plan-open').press('Enter');
      await expect(page.getByTestId('plan-steps')).toContainText('Namespace canteen');
      await page.getByRole('checkbox', { name: 'k8s/front.yaml' }).press('Space');
      await expect(page.getByTestId('plan-left-out').getByRole('checkbox')).toBeFocused();
      await expectAccessible(page, '[data-testid=plan]');
      await page.getByTestId('plan-reset').click();
      await expect(page.getByTestId('plan-steps')).toContainText('k8s/front.yaml');
      await page.keyboard.press('Escape');
    },
    'without the plan, a namespace that comes last needs a second Apply': async (page) => {
      await page.getByTestId('apply-menu').click();
      await page.getByTestId('apply-other').first().click();
      await page.getByTestId('skip-to-result').click();
      await expect(page.getByTestId('late-namespace')).toContainText('namespace canteen came after');
      await expectAccessible(page, '[data-testid=panel-editor]');
      await clickAndFinish(page, 'apply-again');
      await expect(page.getByTestId('answer-results').locator('summary')).toHaveText('6 created · 1 unchanged');
    },
    'a finding marks its file, also after a reload': async (page) => {
      await expect(page.getByTestId('file-mark')).toHaveCount(1);
      await page.reload();
      await row(page, 'menu.yaml has a problem').click();
      await expect(page.getByTestId('finding-line').first()).toHaveText('Line 15');
    },
    'the terminal covers neither Fix nor Apply': async (page) => {
      await page.getByTestId('terminal-toggle').click();
      await page.getByTestId('terminal-input').waitFor();
      await page.getByTestId('file-list-toggle').click();
      for (const id of ['file-list', 'finding-fix', 'apply-project']) await expect(page.getByTestId(id)).toBeInViewport({ ratio: 1 });
      await page.getByTestId('finding-fix').click();
      await clickAndFinish(page, 'apply-project');
      await expect(page.getByTestId('problem-count')).toHaveCount(0);
      await expect(page.getByTestId('terminal-log')).toContainText('kubectl apply -R -f canteen/k8s/');
    },
    'the trials are still offered after another command': async (page) => {
      await page.getByTestId('terminal-input').fill('kubectl scale deployment front -n canteen --replicas=2');
      await page.keyboard.press('Enter');
      await page.getByTestId('skip-to-result').click();
      await expect(page.getByTestId('trials-offer')).toHaveText('Simulate failures');
    },
    'a session file brings the project to another browser': async (page) => {
      await page.getByTestId('add-file').click();
      const [download] = await Promise.all([page.waitForEvent('download'), page.getByTestId('download-session').click()]);
      const saved = readFileSync(await download.path());
      await page.goto('about:blank');
      await clearStorage(page);
      await openWorld(page);
      await openFile(page, 'canteen.wheelhouse.json', saved);
      await row(page, '命名空间.yaml').click();
      await expect(page.getByTestId('apply-project')).toHaveText('Apply canteen/k8s/');
    },
    'a pasted Chart.yaml is not called invalid': async (page) => {
      await row(page, 'web.yaml').click();
      await writeFile(page, 'apiVersion: v2\nname: canteen\ntype: application\nversion: 0.1.0\nappVersion: "1.0"\n');
      await page.getByTestId('apply').click();
      await expect(page.getByTestId('notice')).toContainText('This file describes a Helm chart.');
      await expect(page.getByTestId('answer')).toHaveCount(0);
      await expect(page.locator('.squiggly-error, .squiggly-warning')).toHaveCount(0);
    },
  }),
);
