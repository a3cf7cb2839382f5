// The frames of the Cluster view during a rollout under visitors.
import type { Page } from '@playwright/test';
import { setSpeed, writeFile } from '../e2e/world.ts';
import { TIMEOUT_MS, VIEWPORT, frameTimes, waitUntilUsable, withBrowser } from './browser.ts';
import { percentile } from './lib.ts';

/** The large rollout is told in totals, so it has no motion, and a drag asks the worker for each picture. */
const SIZES = { small: { nodes: 3, pods: 6 }, large: { nodes: 12, pods: 60 } };
type SizeName = keyof typeof SIZES;

const FRAMES_MS = 10_000;
/** The pointer crosses the lanes in this time, and is moved once a frame. */
const DRAG = { crossingMs: 2500, stepMs: 16 };

const manifest = (pods: number, tag: string): string => `apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  replicas: ${pods}
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      containers: [{name: web, image: "nginx:${tag}"}]
---
apiVersion: v1
kind: Service
metadata: {name: web}
spec: {selector: {app: web}, ports: [{port: 80}]}
`;

async function apply(page: Page, pods: number, tag: string): Promise<void> {
  await writeFile(page, manifest(pods, tag));
  await page.getByTestId('apply').click();
  await page.locator('[data-testid=narrator]:not([data-result])').waitFor();
}

async function skipToResult(page: Page): Promise<void> {
  await page.getByTestId('skip-to-result').click();
  await page.locator('[data-testid=narrator][data-result]').waitFor({ timeout: TIMEOUT_MS });
}

/** Calls `measure` when a rollout of all pods under visitors has just begun. */
function duringRollout(size: SizeName, measure: (page: Page) => Promise<readonly number[]>): Promise<number> {
  const { nodes, pods } = SIZES[size];
  return withBrowser(async (browser, url) => {
    const page = await browser.newPage({ viewport: VIEWPORT, serviceWorkers: 'block' });
    await page.goto(`${url}?view=cluster&nodes=${nodes}`);
    await waitUntilUsable(page, nodes);
    await apply(page, pods, '1.27');
    await skipToResult(page);

    await page.getByTestId('cluster-send').click();
    await page.getByTestId('cluster-send-visitors').click();
    await page.getByTestId('request-dot').first().waitFor({ state: 'attached', timeout: TIMEOUT_MS });
    await setSpeed(page, 'beats 1');
    await apply(page, pods, '1.28');
    return percentile(await measure(page), 95);
  });
}

export const playingFrameMs = (size: SizeName): Promise<number> => duringRollout(size, (page) => frameTimes(page, FRAMES_MS));

async function dragToAndFro(page: Page): Promise<void> {
  const box = await page.getByTestId('lanes-playhead').boundingBox();
  if (!box) throw new Error('the lanes have no playhead');

  const y = box.y + box.height / 2;
  await page.mouse.move(box.x + box.width - 1, y);
  await page.mouse.down();
  const startedMs = performance.now();
  for (let elapsedMs = 0; elapsedMs < FRAMES_MS; elapsedMs = performance.now() - startedMs) {
    const share = Math.abs(((elapsedMs / DRAG.crossingMs) % 2) - 1);
    await page.mouse.move(box.x + share * box.width, y);
    await page.waitForTimeout(DRAG.stepMs);
  }
  await page.mouse.up();
}

export function draggingFrameMs(size: SizeName): Promise<number> {
  return duringRollout(size, async (page) => {
    await skipToResult(page);
    const [times] = await Promise.all([frameTimes(page, FRAMES_MS), dragToAndFro(page)]);
    return times;
  });
}
