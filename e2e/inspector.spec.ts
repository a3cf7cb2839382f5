import { steps, test } from './journey.ts';
import { chooseItem, expect, expectAccessible } from './support.ts';
import { applyAndRun, openMessage, openMessages, pause, pods, setSpeed, writeFile } from './world.ts';

test(
  'inspecting a cluster that runs a Deployment',
  steps({
    'the inspector answers during playback': async (page) => {
      await openMessages(page);
      await setSpeed(page, 'beats 4');
      await page.getByTestId('apply').click();
      await expect(page.getByTestId('play')).toContainText('Pause');
      await page.getByTestId('component-etcd').getByRole('button').first().click();
      await expect(page.getByTestId('inspector')).toContainText('All objects by kind');
      await expect(page.getByTestId('play')).toContainText('Pause');
      await page.keyboard.press('Escape');
      await setSpeed(page, 'beats 256');
      await expect(pods(page, 'Running')).toHaveCount(3);
      await pause(page);
    },
    'an object: its summary, owners, events, YAML and revisions': async (page) => {
      const inspector = page.getByTestId('inspector');
      await page.getByTestId('node-node-1').locator('[data-testid^="pod-"]').first().click();
      const name = (await inspector.locator('h2 span').textContent()) ?? '';
      await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
      await inspector.getByRole('button', { name: 'Copy the name' }).press('Enter');
      await expect.poll(() => page.evaluate(() => navigator.clipboard.readText())).toBe(name);
      for (const condition of ['PodScheduled', 'Initialized', 'ContainersReady', 'Ready']) await expect(inspector).toContainText(condition);
      await expect(inspector.getByRole('button', { name: /^ReplicaSet web-/ })).toBeVisible();
      await page.getByTestId('inspector-tab-events').click();
      for (const reason of ['Scheduled', 'Pulled', 'Created', 'Started']) await expect(inspector).toContainText(reason);
      await page.getByTestId('inspector-tab-yaml').click();
      await expect(inspector.locator('pre')).toContainText(`name: ${name}`);
      await page.getByTestId('inspector-tab-history').click();
      const versions = page.getByTestId('history-version');
      await expect.poll(() => versions.count()).toBeGreaterThan(3);
      await versions.nth(1).click();
      await expect(page.getByTestId('history-diff').locator('[data-kind=added]').filter({ hasText: 'nodeName: node-1' })).toHaveCount(1);
      // The diff of the first and last revisions contains the binding and the IP address.
      await versions.last().click();
      await page.getByTestId('history-base').selectOption({ index: 1 });
      for (const line of ['nodeName: node-1', 'podIP:'])
        await expect(page.getByTestId('history-diff').locator('[data-kind=added]').filter({ hasText: line }).first()).toBeVisible();
      // Values that objects share in memory are printed in full, not as YAML aliases.
      await expect(page.getByTestId('history-diff')).not.toContainText('&a1');
      await page.getByTestId('inspector-tab-why').click();
      await expect(page.getByTestId('stages')).toBeVisible();
      await page.getByTestId('inspector-tab-what').click();
      await inspector.getByRole('button', { name: 'Deployment web' }).click();
      await expect(inspector.locator('h2 span')).toHaveText('web');
      await expect(inspector).toContainText('Progressing');
      await expect(inspector.getByRole('button', { name: /^ReplicaSet web-/ })).toBeVisible();
      await inspector.getByRole('button', { name: 'Back to the previous selection' }).click();
      await expect(inspector.locator('h2 span')).toHaveText(name);
    },
    'a component: its caches and work queues': async (page) => {
      const inspector = page.getByTestId('inspector');
      await page.getByTestId('component-kube-controller-manager').getByRole('button').first().click();
      await expect(inspector).toContainText('Work queues');
      const cache = inspector.locator('details', { hasText: 'replicasets' }).first();
      await cache.locator('summary').click();
      await expect(cache.locator('li')).toHaveText([/default\/web-/, /kube-system\/coredns-/]);
      await page.getByTestId('part-container-runtime/node-1').click();
      await expect(inspector).toContainText('Images on this node');
      await page.getByTestId('part-cni/node-2').click();
      await expect(inspector).toContainText('Allocated IP addresses');
      await page.getByTestId('component-kube-apiserver').getByRole('button').first().click();
      await expect(inspector.getByRole('listitem').filter({ hasText: 'kubelet ×3' })).toContainText(' · pods · ');
      // A click on a card's background selects the card.
      const etcd = page.getByTestId('component-etcd');
      const { width = 0, height = 0 } = (await etcd.boundingBox()) ?? {};
      await etcd.click({ position: { x: width - 4, y: height - 4 } });
      await expect(inspector).toContainText('All objects by kind');
    },
    'a request: its user, RBAC rule, mutations, etcd transaction and watchers': async (page) => {
      await openMessage(page, 'POST pods');
      const stages = page.getByTestId('stages');
      await expect(stages.locator('li')).toHaveCount(10);
      const stage = (name: string) => stages.locator(`li[data-stage=${name}]`);
      await expect(stage('authentication')).toContainText('system:serviceaccount:kube-system:replicaset-controller');
      await expect(stage('authentication')).toContainText('system:serviceaccounts');
      await expect(stage('authorization')).toContainText('ClusterRoleBinding "system:controller:replicaset-controller"');
      await expect(page.getByTestId('rbac-rule')).toContainText('resources: [pods]');
      const mutations = page.getByTestId('mutations').locator('details');
      await expect(mutations.locator('summary')).toHaveText([
        /^ServiceAccount: \d+ lines/,
        /^Priority: \d+ lines/,
        /^DefaultTolerationSeconds: \d+ lines/,
      ]);
      await mutations.nth(1).locator('summary').click();
      await expect(mutations.nth(1).locator('[data-kind=added]')).toContainText(['priority: 0']);
      await expect(stage('etcd')).toContainText(/written at revision \d+/);
      await expect(page.getByTestId('transactions')).toContainText(/if\s+mod\(\/registry\/pods\/default\/web-.*\) = 0/);
      await expect(page.getByTestId('fan-out')).toContainText('kube-scheduler · ADDED');
      await expect(page.getByTestId('fan-out')).toContainText('kube-controller-manager · ADDED');
      await expectAccessible(page);
      // Links lead to the watch event, and from there to its effects.
      await page.getByTestId('fan-out').getByRole('button', { name: 'kube-scheduler · ADDED' }).click();
      await expect(page.getByTestId('inspector')).toContainText('ADDED pods');
    },
    'a binding: its scores and its cause': async (page) => {
      await openMessage(page, 'POST pods/binding');
      await expect(page.getByTestId('inspector')).toContainText('wins');
      await expect(page.getByTestId('attempt-scores')).toBeVisible();
      await expect(page.getByTestId('inspector')).toContainText('Caused by');
      await page.keyboard.press('Escape');
    },
    'kube-proxy: the chains from a Service to its endpoints, in each mode': async (page) => {
      await writeFile(page, 'apiVersion: v1\nkind: Service\nmetadata: {name: web}\nspec: {selector: {app: web}, ports: [{port: 80}]}\n');
      await page.getByTestId('apply').click();
      await page.getByTestId('node-node-2').getByRole('button', { name: 'node-2' }).first().click();
      await page.getByTestId('inspector-tab-rules').click();
      const chains = page.getByTestId('rules-chain');
      // The newest Service is shown first.
      await expect(page.getByTestId('rules-service')).toHaveValue('default/web');
      await expect(chains.locator('summary')).toHaveText([
        /^KUBE-SERVICES/,
        /^KUBE-SVC-/,
        /^KUBE-SEP-.* 10\.244\./,
        /^KUBE-SEP-/,
        /^KUBE-SEP-/,
        /^KUBE-MARK-MASQ/,
      ]);
      await expect(chains.nth(1)).toContainText(/One of 3 endpoints.*1\/3.*1\/2.*rest.*-j KUBE-SEP-/);
      await expectAccessible(page, '[data-testid=inspector]');
      await page.getByTestId('rules-mode').selectOption('nftables');
      await expect(chains.locator('summary')).toHaveText([/^services/, /^service-ips/, /^service-\w+-default\/web\/tcp\//]);
      await page.getByTestId('rules-mode').selectOption('ipvs');
      await expect(chains.first()).toContainText('virtual server');
      await page.keyboard.press('Escape');
    },
    'a refused request names the stage that refused it': async (page) => {
      await writeFile(page, 'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: Not_Valid}\n');
      await page.getByTestId('apply').click();
      await expect(page.getByTestId('answer-problem')).toContainText('metadata.name');
      await pause(page);
      await openMessage(page, '422');
      await expect(page.getByTestId('stages').locator('li[data-outcome=refused]')).toHaveAttribute('data-stage', 'validation');
    },
  }),
);

test(
  'inspecting flow control and custom resources',
  steps({
    'requests without a seat wait or are rejected, and the inspector counts them': async (page) => {
      await openMessages(page);
      await page.getByTestId('add-file').click();
      await page.getByTestId('open-samples').click();
      await page.getByTestId('sample-fairness').click();
      await page.getByTestId('sample-open').click();
      await applyAndRun(page, 15);
      await pause(page);
      await page.getByTestId('component-kube-apiserver').getByRole('button').first().click();
      const level = page.getByTestId('inspector').getByRole('row', { name: 'narrow' });
      await expect(level.getByRole('cell')).toHaveText(['narrow', '0 / 3', '0', '2']);
      await expectAccessible(page);
      await page.keyboard.press('Escape');
    },
    'a custom resource is found once it is defined, and has YAML and revisions': async (page) => {
      const names = 'names: {plural: widgets, singular: widget, kind: Widget}';
      const schema = 'schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}';
      const definition = `apiVersion: apiextensions.k8s.io/v1\nkind: CustomResourceDefinition\nmetadata:\n  name: widgets.example.org\nspec: {group: example.org, scope: Namespaced, ${names}, versions: [{name: v1, served: true, storage: true, ${schema}}]}\n`;
      const widget = 'apiVersion: example.org/v1\nkind: Widget\nmetadata:\n  name: first\nspec: {size: 3}\n';
      const answer = page.getByTestId('answer');
      await writeFile(page, widget);
      await page.getByTestId('apply').click();
      await expect(answer).toContainText('ensure CRDs are installed first');
      await writeFile(page, definition);
      await page.getByTestId('apply').click();
      await expect(answer).toContainText('customresourcedefinition.apiextensions.k8s.io/widgets.example.org created');
      await writeFile(page, widget);
      // Retry, because the CRD is served only a moment after it is created.
      await expect(async () => {
        await page.getByTestId('apply').click();
        await expect(answer).toContainText(/widget\.example\.org\/first (created|unchanged)/, { timeout: 5_000 });
      }).toPass({ timeout: 40_000 });
      await chooseItem(page, 'search');
      await page.getByTestId('search-input').fill('widget first');
      await page.getByTestId('search-row').first().click();
      const inspector = page.getByTestId('inspector');
      await expect(inspector.locator('h2')).toHaveText('firstwidgets · default');
      await page.getByTestId('inspector-tab-yaml').click();
      await expect(inspector.locator('pre')).toContainText('size: 3');
      await page.getByTestId('inspector-tab-history').click();
      await expect(page.getByTestId('history-version')).toHaveCount(1);
    },
  }),
);
