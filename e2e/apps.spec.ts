import type { Locator, Page } from '@playwright/test';
import { BROKEN, STATEFUL, deployment, service, standInTiers, tiers } from '#testing/apps-manifests.ts';
import { Dice } from '#testing/diagnosis/generated-apps.ts';
import { generateLargeApplication } from '#testing/large-apps.ts';
import { test } from './journey.ts';
import { FILE_START_KEY, expect, expectAccessible, openPage } from './support.ts';
import { openWorld, pause, setSpeed, writeFile } from './world.ts';

const SLOW = { timeout: 30_000 };

async function applyInAppsView(page: Page, text: string): Promise<void> {
  await openPage(page, '?view=apps');
  await expect(page.getByTestId('apps')).toContainText('Your application appears here', SLOW);
  await writeFile(page, text);
  await setSpeed(page, 'realtime 10');
  await page.getByTestId('apply').click();
}

const runningPods = (page: Page): Locator => page.locator('[data-testid^="object-Pod-"][data-phase="Running"]');

test('the controls on a card scale, update, undo and label through visible commands', async ({ page }) => {
  await applyInAppsView(page, deployment('web', 2) + service('web', 'web'));
  const web = page.getByTestId('object-Deployment-web');
  const log = page.getByTestId('terminal-log');
  await expect(runningPods(page)).toHaveCount(2, SLOW);

  await web.getByTestId('scale-up').click();
  await expect(log).toContainText('kubectl scale deployment/web --replicas=3');
  await expect(page.getByTestId('object-Service-web')).toContainText('3 ready endpoints', SLOW);

  await web.getByTestId('set-image').click();
  await page.getByLabel('Container nginx').fill('nginx: 1.28');
  await expect(page.getByTestId('edit-dialog')).toContainText('is empty or has a space');
  await page.getByLabel('Container nginx').fill('nginx:1.28');
  await page.keyboard.press('Enter');
  await expect(runningPods(page).filter({ hasText: '1.28' })).toHaveCount(3, SLOW);
  await expect(page.getByTestId('rollout-chart')).toContainText('at most 4');

  await web.getByTestId('rollout-undo').click();
  await expect(runningPods(page).filter({ hasText: '1.27' })).toHaveCount(3, SLOW);

  await web.getByTestId('card-menu').click();
  await page.getByTestId('card-labels').click();
  await page.getByTestId('edit-dialog').getByRole('textbox').fill("team=a;b'c");
  await page.getByTestId('edit-run').click();
  await expect(log).toContainText(String.raw`kubectl label deployment/web 'team=a;b'\''c'`);
  await expect(log).toContainText('invalid label value');

  await page.getByTestId('object-Service-web').getByTestId('card-menu').click();
  await page.getByTestId('card-delete').click();
  await expect(page.getByTestId('object-Service-web')).toHaveCount(0, SLOW);
});

test('the partition can be dragged, broken links are explained, and selection follows the editor', async ({ page }) => {
  await applyInAppsView(page, STATEFUL + BROKEN);
  await expect(page.getByTestId('object-Pod-db-2')).toHaveAttribute('data-phase', 'Running', SLOW);
  await expect(page.getByTestId('object-PersistentVolumeClaim-data-db-0')).toContainText('+2');
  await expect(page.getByTestId('missing-Pod')).toContainText('Nearest: app=api in Deployment api');
  await expect(page.getByTestId('missing-ConfigMap-absent')).toContainText('Does not exist');
  await expect(page.getByTestId('object-Service-closed')).toContainText('Nothing listens on port 8080');
  await expectAccessible(page, '[data-testid=apps]');

  await page.getByTestId('object-StatefulSet-db').getByTestId('map-open').press('Enter');
  await page.getByTestId('partition-db').dragTo(page.getByTestId('object-Pod-db-2'), { targetPosition: { x: 60, y: 1 } });
  await expect(page.getByTestId('terminal-log')).toContainText('{"partition":2}');
  await expect(page.getByTestId('partition-db')).toHaveAttribute('aria-valuenow', '2', SLOW);
  await page.getByTestId('map-back').click();

  const editor = page.getByTestId('monaco-editor');
  await editor.click();
  await page.keyboard.press(FILE_START_KEY);
  await expect(page.getByTestId('object-Service-db')).toHaveAttribute('data-selected');
  await page.getByTestId('object-Ingress-lost').click();
  await expect(editor).toContainText('name: lost');
  await expect(editor.locator('.view-overlays [class*="_selected"]').first()).toBeVisible();

  await page.getByTestId('apps-as-list').click();
  await expect(page.getByTestId('list-Deployment-worker')).toContainText('uses ConfigMap absent (broken)');
  await expectAccessible(page, '[data-testid=apps]');
});

test('the map names each call, goes to its line, keeps its cards in place and opens a row', async ({ page }) => {
  await applyInAppsView(page, tiers(3));
  const map = page.getByTestId('apps-map');
  await expect(runningPods(page)).toHaveCount(3, SLOW);
  await expect(map.locator('[data-testid=link][data-type=calls][data-dashed]')).toHaveCount(2);
  await expectAccessible(page, '[data-testid=apps]');

  const places = (): Promise<string[]> => map.locator('.react-flow__node').evaluateAll((all) => all.map(({ style }) => style.transform));
  const before = await places();
  await page.getByTestId('object-Deployment-app-1').getByTestId('card-menu').click();
  await page.getByRole('menuitem', { name: 'Add a replica' }).click();
  await expect(runningPods(page)).toHaveCount(4, SLOW);
  expect(await places()).toEqual(before);

  await map.getByRole('button', { name: 'APP_1_URL' }).press('Enter');
  await expect(page.getByTestId('monaco-editor').getByRole('textbox')).toBeFocused();
  await page.keyboard.type('http://app-1:81');
  await expect(page.getByTestId('monaco-editor')).toContainText('app-1:81');
  const callers = () =>
    runningPods(page)
      .and(page.getByTestId(/^object-Pod-app-0-/))
      .evaluateAll((all) => all.map(({ dataset }) => dataset['testid']));
  const [oldCaller] = await callers();
  await page.getByTestId('apply').click();
  await expect(map.locator('[data-setting=APP_1_URL]')).toContainText('app-1:81', SLOW);
  // The findings are those of the paused cluster, which has none until the pod with the new setting runs.
  await expect.poll(callers).toEqual([expect.not.stringContaining(oldCaller!)]);
  await pause(page);
  await expect(page.getByTestId('file-findings')).toContainText('81');
  await expect(map.getByTestId('call-reason')).toHaveText('Has a problem');
  await expect(map.locator('[data-testid=link][data-state=refused]')).toHaveCount(1);
  await expect(map.getByTestId('link-mark')).toHaveText('no such port');
  await expectAccessible(page, '[data-testid=apps]');

  const open = page.getByTestId('object-Deployment-app-1').getByTestId('map-open');
  await open.click();
  await expect(page.getByTestId('object-Service-app-1')).toContainText('1 ready endpoint');
  await page.keyboard.press('Enter');
  await expect(open).toBeFocused();

  await test.step('twelve workloads are in view on a projector, and the selected one has its controls', async () => {
    await writeFile(page, tiers(12, 0));
    await page.getByTestId('apply').click();
    await page.setViewportSize({ width: 1280, height: 720 });
    await page.getByTestId('presenter').click();
    await expect(map.getByTestId('map-card')).toHaveCount(12, SLOW);
    for (const card of await map.getByTestId('map-card').all()) await expect(card).toBeInViewport({ ratio: 0.99 });

    const tier = page.getByTestId('object-Deployment-app-1');
    await tier.getByRole('button').first().press('Enter');
    for (const id of ['scale-up', 'set-image', 'rollout-undo']) await expect(tier.getByTestId(id)).toBeInViewport({ ratio: 0.99 });
    await tier.getByTestId('scale-up').click();
    await expect(tier.getByTestId('replicas')).toHaveText('1', SLOW);
    await expectAccessible(page, '[data-testid=apps]');
  });
});

test('several tiers give Apps a tab and an offer, a problem between two opens there, and no name is cut', async ({ page }) => {
  const { text, names } = generateLargeApplication(new Dice(2, 'map'), 14);
  const tab = page.getByRole('tab', { name: 'Apps' });
  const map = page.getByTestId('apps-map');
  const applyToResult = async (file: string) => {
    await writeFile(page, file);
    await page.getByTestId('apply').click();
    await page.getByTestId('skip-to-result').click(SLOW);
  };

  await openWorld(page);
  await expect(tab).toHaveCount(0);
  await applyToResult(text);
  await expect(tab).toHaveAttribute('aria-selected', 'false', SLOW);
  await page.getByTestId('apps-offer').click();

  const headings = map.locator('[data-type=workload] [data-heading] b').filter({ visible: true });
  await expect(map.locator('[data-type=workload]')).toHaveCount(names.length);
  for (const card of await map.getByTestId('map-card').all()) await expect(card).toBeInViewport({ ratio: 0.99 });
  const cut = await headings.evaluateAll((all) =>
    all.filter((each) => each.scrollWidth > each.clientWidth).map((each) => each.textContent),
  );
  expect(cut).toEqual([]);

  await page.getByTestId('view-tab-cluster').click();
  await applyToResult(standInTiers(2).replace('//app-1', '//apq-1'));
  await expect(tab).toHaveAttribute('aria-selected', 'true', SLOW);
  await expect(map.getByTestId('link-mark')).toHaveText('no such name');
});

test('a visit and visitors go through the tiers, and the link that fails is marked', async ({ page }) => {
  await applyInAppsView(
    page,
    standInTiers(3).replace(
      'spec: {selector: {app: app-0}, ports: [{',
      'spec: {type: NodePort, selector: {app: app-0}, ports: [{nodePort: 30080, ',
    ),
  );
  const map = page.getByTestId('apps-map');
  const calls = page.frameLocator('[data-testid=browser-page]').getByTestId('browser-call');
  await expect(runningPods(page)).toHaveCount(3, SLOW);

  await map.getByTestId('map-visit').click();
  await expect(calls).toHaveText([/app-1.*200 OK/, /app-2.*200 OK/], SLOW);
  await expect(page.getByTestId('browser-stand-in')).toHaveCount(1);
  await expect(map.locator('[data-testid=link][data-state=now]')).toHaveCount(3, SLOW);
  await expect(map.getByTestId('visitor-window')).toHaveAttribute('data-state', 'answered', SLOW);

  await page.getByTestId('object-Deployment-app-2').getByTestId('card-menu').click();
  await page.getByRole('menuitem', { name: 'Remove a replica' }).click();
  await expect(map.getByTestId('object-Deployment-app-2').locator('[data-testid^="object-Pod-"]')).toHaveCount(0, SLOW);
  await page.getByTestId('browser-reload').click();
  await expect(calls.first()).toContainText('No ready pod', SLOW);
  const places = page.getByTestId('narrator').or(page.getByTestId('browser-diagnosis'));
  await expect(places.filter({ hasText: 'The visit reached app-0, but app-2 has no ready pod' })).toHaveCount(1, SLOW);
  await expect(map.getByTestId('link-failure')).toHaveText('no ready pod', SLOW);
  await expectAccessible(page, '[data-testid=browser]');
  await expectAccessible(page, '[data-testid=apps]');

  await setSpeed(page, 'beats 256');
  await page.getByTestId('terminal-toggle').click();
  await page.getByTestId('terminal-input').fill('curl http://172.18.0.2:30080/');
  await page.keyboard.press('Enter');
  await expect(page.getByTestId('narrator')).toContainText('The request reached app-0, but app-2', SLOW);
  await expect(map.getByTestId('link-failure')).toHaveText('no ready pod');

  await setSpeed(page, 'realtime 10');
  await map.getByTestId('send-visitors').click();
  await expect(map.locator('[data-testid=request-dot][data-failed]').first()).toHaveAttribute('data-to', /app-2$/, SLOW);
});

test("a Secret's values are masked until they are revealed, and a changed key makes its variable out of date", async ({ page }) => {
  const secret = (password: string): string => `{apiVersion: v1, kind: Secret, metadata: {name: db}, stringData: {password: ${password}}}`;
  const user = deployment('web', 1).replace('name: nginx,', 'name: nginx, envFrom: [{secretRef: {name: db}}],');
  await applyInAppsView(page, `${secret('tulip')}\n---\n${user}`);
  await page.getByTestId('apps-picture').selectOption('settings');
  const copy = page.getByTestId('copy-password');
  await expect(copy).toHaveAttribute('data-state', 'current', SLOW);
  await expect(page.getByTestId('apps')).not.toContainText('tulip');

  await writeFile(page, secret('orchid'));
  await page.getByTestId('apply').click();
  await expect(copy).toContainText('out of date', SLOW);
  await page.getByTestId('reveal-secrets').click();
  await expect(copy).toContainText('tulip');
  await expect(page.getByTestId('key-password')).toContainText('orchid');
  await expectAccessible(page, '[data-testid=apps]');

  await page.getByTestId('apps-picture').selectOption('labels');
  await expect(runningPods(page)).toContainText('✓ app=web');
  await expect(runningPods(page)).not.toContainText('pod-template-hash');
  await expectAccessible(page, '[data-testid=apps]');
});
