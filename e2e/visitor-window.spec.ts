import type { Page } from '@playwright/test';
import { steps, test } from './journey.ts';
import { expect, expectAccessible } from './support.ts';
import { openWorld, setSpeed, writeFile } from './world.ts';

const SLOW = { timeout: 60_000 };

const site = (price: number, selector = 'site'): string => `apiVersion: apps/v1
kind: Deployment
metadata: {name: site}
spec:
  replicas: 2
  selector: {matchLabels: {app: site}}
  template:
    metadata: {labels: {app: site}}
    spec:
      containers: [{name: site, image: "hashicorp/http-echo:1.0", env: [{name: ECHO_TEXT, value: "<b>Noodles</b>\\ntoday: ${price}"}]}]
---
apiVersion: v1
kind: Service
metadata: {name: site}
spec: {type: NodePort, selector: {app: ${selector}}, ports: [{port: 80, targetPort: 5678, nodePort: 30080}]}
`;

async function apply(page: Page, text: string): Promise<void> {
  await writeFile(page, text);
  await page.getByTestId('apply').click();
}

const waitForOutcome = (page: Page): Promise<void> => expect(page.getByTestId('narrator')).toHaveAttribute('data-result', SLOW);

const dotPlaces = (page: Page): Promise<string> =>
  page
    .getByTestId('request-dot')
    .evaluateAll((dots) => dots.map(({ dataset, style }) => `${dataset['to']} ${style.offsetDistance}`).join());

test(
  'the visitor’s window',
  steps({
    async 'it shows the address and the answer as text, and the last second repeats'(page) {
      await openWorld(page);
      await page.getByTestId('view-tab-cluster').click();
      await setSpeed(page, 'beats 64');
      await apply(page, site(10));
      await expect(page.getByTestId('cluster-service')).toContainText('2 endpoints', SLOW);
      await waitForOutcome(page);
      await page.getByTestId('cluster-send').click();
      await page.getByTestId('cluster-send-visitors').click();

      await expect(page.getByTestId('visitor-window')).toHaveText(/^172\.18\.0\.2:30080\s*<b>Noodles<\/b>\s*today: 10\s*$/, SLOW);
      await waitForOutcome(page);
      await expect.poll(() => dotPlaces(page)).not.toBe(await dotPlaces(page));
      await expectAccessible(page, '#view-panel');
    },
    async 'a new price reaches it'(page) {
      await apply(page, site(20));
      await expect(page.getByTestId('visitor-words')).toContainText('today: 20', SLOW);
      await waitForOutcome(page);
    },
    async 'without endpoints the visits drop at the Service'(page) {
      await apply(page, site(20, 'none'));
      await expect(page.getByTestId('visitor-words')).toContainText('no answer', SLOW);
      await waitForOutcome(page);

      await expect(page.locator('[data-testid=request-dot][data-phase=dropped]').first()).toHaveAttribute(
        'data-to',
        'services/default/site',
      );
      await expect(page.getByTestId('visitor-marks').locator('[data-mark]').last()).toHaveAttribute('data-mark', 'failed');
    },
    async 'the handle for time takes the visits back with it'(page) {
      const handle = page.getByTestId('time-handle');
      const { width, height } = (await handle.boundingBox()) ?? { width: 0, height: 0 };
      const goTo = (share: number): Promise<void> => handle.click({ position: { x: share * width, y: height / 2 } });

      await goTo(0.1);
      await expect(page.getByTestId('visitor-words')).toContainText('today: 20');
      const early = await dotPlaces(page);

      await goTo(0.6);
      await expect.poll(() => dotPlaces(page)).not.toBe(early);
      await goTo(0.1);
      await expect.poll(() => dotPlaces(page)).toBe(early);
    },
  }),
);
