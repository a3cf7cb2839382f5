// Pastes the real kubectl's output about the test cluster's nodes into the table of nodes.
import type { Expect, Page } from '@playwright/test';
import type { ControlPlane } from './control-plane.ts';
import { clickControl } from '../controls.ts';

type Columns = Readonly<Record<string, readonly string[]>>;

const NAMES = ['gpu-1', 'old-1', 'worker-1', 'worker-2'];
const CORDON = 'node.kubernetes.io/unschedulable:NoSchedule';
const LISTED: Columns = { name: NAMES, taints: ['', CORDON, '', ''] };
const LABELLED: Columns = { ...LISTED, zones: ['west', 'east', 'east', 'west'] };
const COMPLETE: Columns = {
  ...LABELLED,
  cpu: NAMES.map(() => '1900m'),
  memory: NAMES.map(() => '3Gi'),
  taints: ['dedicated=gpu:NoSchedule', CORDON, '', ''],
};

const FORMS: Readonly<Record<string, Columns>> = {
  'get nodes': LISTED,
  'get nodes -o wide': LISTED,
  'get nodes --show-labels': LABELLED,
  'get nodes -o yaml': COMPLETE,
  'get nodes -o json': COMPLETE,
  'describe nodes': COMPLETE,
};

export async function expectPastedNodes(page: Page, plane: ControlPlane, expect: Expect): Promise<void> {
  const column = async (field: string): Promise<readonly string[]> =>
    Promise.all((await page.getByTestId(`nodes-${field}`).all()).map((cell) => cell.inputValue()));

  await clickControl(page, 'nodes-open');
  for (const [command, columns] of Object.entries(FORMS)) {
    await page.getByTestId('nodes-start-minikube').click();
    await page.getByTestId('nodes-paste').fill(await plane.kubectl(command.split(' ')));
    await expect(page.getByTestId('nodes-read')).toHaveText('Read 4 nodes.');
    for (const [field, values] of Object.entries(columns)) await expect.poll(() => column(field), command).toEqual(values);
  }
  expect((await column('requested')).toSorted()).toEqual(['', '', 'cpu=1, pods=2', 'cpu=1500m, pods=3']);

  await page.getByTestId('nodes-paste').fill(await plane.kubectl(['describe', 'pod', 'big']));
  await expect(page.getByTestId('failure-clauses')).toContainText('The pod requests more cpu');
  await expect(page.getByTestId('failure-clauses')).not.toContainText('does not know');
  await page.keyboard.press('Escape');
}
