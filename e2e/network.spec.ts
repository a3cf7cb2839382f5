import type { Page } from '@playwright/test';
import { steps, test } from './journey.ts';
import { expect, expectAccessible, openPage } from './support.ts';
import { pause, setSpeed } from './world.ts';

const SLOW = { timeout: 60_000 };

/** Runs a line in the terminal and waits until it has ended with this output. */
async function run(page: Page, line: string, output: string): Promise<void> {
  await page.getByTestId('terminal-input').fill(line);
  await page.keyboard.press('Enter');
  await expect(page.getByTestId('terminal-entry').last()).toContainText(output, SLOW);
}

async function send(page: Page, result: string): Promise<void> {
  const requests = page.getByTestId('network-request').locator('option');
  const before = await requests.count();
  await page.getByTestId('network-send').click();
  await expect(requests).toHaveCount(before + 1, SLOW);
  await expect(page.getByTestId('network-verdict')).toHaveAttribute('data-result', result, SLOW);
}

const lastHop = (page: Page) => page.getByTestId('packet-hop').last();

test(
  'a request is drawn hop by hop, and stops where it fails',
  steps({
    'the example sends a request to a Service': async (page) => {
      await openPage(page, '?view=network&network.plugin=calico');
      await expect(page.getByTestId('network-drawing')).toHaveAttribute('data-pod-network', 'calico', SLOW);
      await setSpeed(page, 'realtime 10');
      await page.getByTestId('network-example').click();
      await expect(page.getByTestId('network-verdict')).toContainText(/Answered by demo-.* 200 OK/, SLOW);
      await expect(page.getByTestId('network-service-demo')).toContainText(/:80 → :8080.*selects app=demo/);
      await expect(page.getByTestId('network-service-demo')).toHaveAttribute('data-highlight', 'now');
      await expectAccessible(page, '[data-testid="network"]');
      const translation = page.locator('[data-testid="packet-hop"][data-code="dnat"]');
      await expect(translation).toHaveAttribute('data-destination-before', /^10\.\d+\.\d+\.\d+:80$/);
      await expect(translation).toHaveAttribute('data-destination-after', /^10\.244\.\d\.\d+:8080$/);
      await pause(page);
      await page.locator('[data-code="ruleRandom"]').click();
      await expect(page.getByTestId('hop-detail')).toContainText('-j DNAT --to-destination');
      await expect(page.getByTestId('narrator')).toContainText('picks an endpoint at random');
      await page.getByTestId('step').click();
      await expect(translation).toHaveAttribute('aria-current', 'step');
      await expectAccessible(page, '[data-testid="network"]');
    },

    'a NetworkPolicy drops it in front of the pod': async (page) => {
      const policy = '{"apiVersion":"networking.k8s.io/v1","kind":"NetworkPolicy","metadata":{"name":"closed"},"spec":{"podSelector":{}}}';
      await run(page, `echo '${policy}' | kubectl apply -f - && sleep 1`, 'closed created');
      await expect(page.getByTestId('network-verdict')).toContainText('Old request');
      await send(page, 'failed');
      await expect(lastHop(page)).toContainText('Blocked by NetworkPolicy closed');
      await expect(page.getByTestId('terminal-entry').last()).toContainText('download timed out', SLOW);
      await page.getByTestId('network-picture-overview').click();
      await expect(page.locator('[data-testid="network-wall"][data-highlight="refused"]')).toContainText('lets nothing in');
      await page.getByTestId('network-picture-path').click();
      await run(page, 'kubectl delete networkpolicy closed', 'deleted');
    },

    'a stopped kube-proxy sends it to a pod that is gone': async (page) => {
      const button = page.getByTestId('network-proxy-node-1');
      await button.click();
      await expect(button).toHaveAttribute('data-stopped', 'true', SLOW);
      await run(page, 'kubectl delete pods -l app=demo && sleep 10 && kubectl get services -o name', 'service/demo');
      await page.getByTestId('network-from').selectOption('outside');
      await expect(page.getByTestId('network-to')).toHaveValue(/^172\.18\.0\.2:\d+$/);
      await send(page, 'failed');
      await expect(lastHop(page)).toHaveAttribute('data-code', 'podGone');
      await button.click();
      await expect(button).not.toHaveAttribute('data-stopped', SLOW);
    },

    'in another mode the rules are written again': async (page) => {
      await page.getByTestId('network-mode').selectOption('ipvs-rr');
      await expect(page.getByTestId('network-drawing').getByText('ipvs rules')).toHaveCount(3, SLOW);
      await send(page, 'answered');
      await expect(page.locator('[data-code="ruleRoundRobin"]')).toBeVisible();
    },

    'a cluster name is refused for a client outside': async (page) => {
      await page.getByTestId('network-to').fill('demo');
      await page.keyboard.press('Enter');
      await expect(page.getByTestId('network').getByRole('alert')).toContainText('Cluster names resolve only in pods');
    },

    'a node’s rules are drawn beside the pods that they choose': async (page) => {
      await page.getByTestId('network-picture-kube-proxy').click();
      await expect(page.getByTestId('network-rule')).toHaveText([/^turn 1/, /^turn 2/]);
      await expectAccessible(page, '[data-testid="network"]');
    },
  }),
);
