import type { Page } from '@playwright/test';
import { test } from './journey.ts';
import { expect, expectAccessible } from './support.ts';
import { openLessonAt, setSpeed } from './world.ts';

/** Clicks a command in the lesson's text. */
async function run(page: Page, command: RegExp): Promise<void> {
  await page.getByTestId('lesson').getByRole('button', { name: command }).click();
}

async function type(page: Page, line: string): Promise<void> {
  await page.getByTestId('terminal-input').fill(line);
  await page.getByTestId('terminal-input').press('Enter');
}

test('the set-up lesson turns three bare machines into a cluster', async ({ page }) => {
  await openLessonAt(page, '?lesson=cluster-setup');
  const terminal = page.getByTestId('panel-terminal');
  const next = page.getByTestId('lesson-next');
  await expect(page.getByTestId('swap-cp-1')).toHaveText('swap on');
  await expect(page.getByTestId('missing-kube-apiserver')).toBeVisible();
  await expectAccessible(page, '[data-testid=stage]');
  await setSpeed(page, 'beats 256');

  await type(page, 'kubectl get nodes');
  await expect(terminal).toContainText('6443 was refused');
  await page.getByTestId('lesson-answer').fill('6443');
  await page.getByTestId('lesson-check').click();
  await next.click();

  await page.getByTestId('lesson-predict-1').click();
  await page.getByTestId('lesson-watch').click();
  await run(page, /kubeadm init/);
  await expect(page.getByTestId('node-cp-1')).toContainText('Swap stops the kubelet');
  await expect(terminal).toContainText('not healthy after 4m0s');
  await next.click();

  await run(page, /kubeadm reset/);
  await expect(terminal).toContainText('The reset process');
  await run(page, /swapoff/);
  await expect(page.getByTestId('swap-cp-1')).toHaveText('swap off');
  await run(page, /fstab/);
  await next.click();

  await type(page, 'ssh cp-1 kubeadm init --pod-network-cidr=10.244.0.0/16');
  await expect(page.getByTestId('component-kube-apiserver')).toBeVisible();
  await expect(page.getByTestId('node-cp-1')).toHaveAttribute('data-state', 'notReady');
  await next.click();

  // The task has a file, but begins with a command.
  await expect(page.getByTestId('file-tab')).toContainText('flannel.yaml');
  await type(page, 'ssh cp-1 setenforce 0');
  await expect(page.getByTestId('selinux-cp-1')).toHaveText('SELinux allows');
  await type(page, 'kubectl apply -f flannel.yaml');
  await expect(page.getByTestId('node-cp-1')).toHaveAttribute('data-state', 'ready');
  await next.click();

  for (const node of ['node-1', 'node-2']) {
    await type(page, `ssh ${node} "swapoff -a; sed -i /swap/d /etc/fstab; setenforce 0; systemctl disable --now firewalld"`);
    await expect(page.getByTestId(`firewall-${node}`)).toHaveText('firewall off');
  }
  await next.click();

  await run(page, /node-1/);
  await expect(terminal).toContainText('no route to host');
  await next.click();

  await type(page, 'ssh cp-1 systemctl disable --now firewalld');
  await expect(page.getByTestId('firewall-cp-1')).toHaveText('firewall off');
  for (const node of ['node-1', 'node-2']) {
    await type(page, `ssh ${node} $(ssh cp-1 kubeadm token create --print-join-command)`);
    await expect(page.getByTestId(`node-${node}`)).toHaveAttribute('data-state', 'ready');
  }
  await expect(page.getByTestId('lesson-learned')).toContainText('Three nodes are Ready');

  await page.getByTestId('undo').click();
  await expect(page.getByTestId('node-node-2')).toHaveAttribute('data-state', 'bare');
});
