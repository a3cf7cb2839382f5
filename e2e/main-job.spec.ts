import type { Row } from './world.ts';
import { steps, test } from './journey.ts';
import { clickControl } from './controls.ts';
import { expect } from './support.ts';
import { applyAndRun, messageRows, openMessages, pause, pods, setSpeed, writeFile } from './world.ts';

/** Finds these messages in order, and reports the first missing one. */
function expectOrder(rows: readonly Row[], wanted: readonly (readonly [string, (row: Row) => boolean])[]): void {
  let from = 0;
  for (const [name, fits] of wanted) {
    const index = rows.findIndex((row, i) => i >= from && fits(row));
    expect(index, `${name}, after message ${from}`).toBeGreaterThanOrEqual(from);
    from = index + 1;
  }
}

const message =
  (from: string, to: string, label: string) =>
  (row: Row): boolean =>
    row.from.startsWith(from) && row.to.startsWith(to) && row.label === label;

test(
  'a Deployment runs and survives the loss of a node',
  steps({
    'its messages travel from the client to the containers in the documented order': async (page) => {
      await openMessages(page);
      await applyAndRun(page, 3);
      await pause(page);
      const rows = await messageRows(page);
      expectOrder(rows, [
        ['the client submits', message('kubectl', 'kube-apiserver', 'POST deployments')],
        ['the API server writes to etcd', message('kube-apiserver', 'etcd', 'put deployments')],
        ['a controller learns of it', message('kube-apiserver', 'kube-controller-manager', 'ADDED deployments')],
        ['it makes a ReplicaSet', message('kube-controller-manager', 'kube-apiserver', 'POST replicasets')],
        ['the ReplicaSet controller makes pods', message('kube-controller-manager', 'kube-apiserver', 'POST pods')],
        ['they are in etcd', message('kube-apiserver', 'etcd', 'put pods')],
        ['the scheduler learns by its watch', message('kube-apiserver', 'kube-scheduler', 'ADDED pods')],
        ['it answers with a binding', message('kube-scheduler', 'kube-apiserver', 'POST pods/binding')],
        ['the API server writes that', message('kube-apiserver', 'etcd', 'put pods')],
        ['the node’s watch delivers it', message('kube-apiserver', 'kubelet/', 'ADDED pods')],
        ['the kubelet asks for a sandbox', message('kubelet/', 'container-runtime/', 'RunPodSandbox')],
        ['its network is set up', message('container-runtime/', 'cni/', 'ADD')],
        ['the image is pulled', message('kubelet/', 'container-runtime/', 'PullImage')],
        ['a container is created', message('kubelet/', 'container-runtime/', 'CreateContainer')],
        ['and started', message('kubelet/', 'container-runtime/', 'StartContainer')],
        ['the kubelet reports', message('kubelet/', 'kube-apiserver', 'PATCH pods/status')],
      ]);
      expect(rows.filter((row) => row.to === 'etcd').every((row) => row.from === 'kube-apiserver')).toBe(true);
    },
    'a stopped node loses its pods, and others replace them': async (page) => {
      await expect(pods(page, 'Running', 'node-2')).toHaveCount(1);
      await setSpeed(page, 'realtime 60');
      await clickControl(page, 'faults');
      await page.getByTestId('fault-stop-node').hover();
      await page.getByRole('menuitem', { name: 'node-2' }).click();
      await expect(page.getByTestId('node-node-2')).toHaveAttribute('data-state', 'off');
      await expect(async () => {
        const [first, third] = [await pods(page, 'Running', 'node-1').count(), await pods(page, 'Running', 'node-3').count()];
        expect(first + third).toBe(3);
      }).toPass({ timeout: 60_000 });
      await expect(pods(page, 'Terminating', 'node-2')).toHaveCount(1);
    },
  }),
);

test('a broken file names the place, keeps its text, works when fixed, and travels with a link', async ({ page, browser }) => {
  await openMessages(page);
  await setSpeed(page, 'beats 256');
  await writeFile(page, 'apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: settings\n  nmae: twice\ndata:\n  a: b\n');
  await page.getByTestId('apply').click();
  await expect(page.getByTestId('answer-problem')).toContainText('unknown field "metadata.nmae"');
  await expect(page.getByTestId('answer-problem')).toContainText('5');
  await writeFile(page, 'apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: settings\ndata: [a\n');
  await page.getByTestId('apply').click();
  await expect(page.getByTestId('answer')).toContainText('error parsing');
  // The error names only the editor's line number.
  await expect(page.getByTestId('answer-problem')).toContainText(/Line \d/);
  await expect(page.getByTestId('answer-problem')).not.toContainText(/yaml: line/);
  await writeFile(page, 'apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: settings\ndata:\n  a: b\n');
  await page.getByTestId('apply').click();
  await expect(page.getByTestId('answer')).toContainText('configmap/settings created');
  await page.getByTestId('share').click();
  const elsewhere = await browser.newPage();
  await elsewhere.goto(await page.getByTestId('share-address').inputValue());
  await expect(elsewhere.getByTestId('monaco-editor')).toContainText('settings');
  await elsewhere.close();
});
