// Measures the page of `wheelhouse watch` on a real control plane with 5,000 pods.
import { setTimeout as sleep } from 'node:timers/promises';
import { ControlPlane, killProcess, missingPrograms } from '../e2e/real/control-plane.ts';
import { buildPackage, createDeployment, createNode, reportRunning, scheduledPods, startWatch } from '../e2e/real/support.ts';
import { type Benchmark, type Reading, percentile } from './lib.ts';

const NODES = 100;
const DEPLOYMENTS = 50;
const REPLICAS = 100;
const CHANGES_PER_SECOND = 20;
const FRAMES_MS = 10_000;
const ROW = { unit: 'ms', limit: 34, better: 'lower' } as const;
const nameOf = (view: string): string => `real cluster: p95 frame, ${view} view, 5,000 pods`;

async function fillCluster(plane: ControlPlane): Promise<readonly string[]> {
  for (let i = 0; i < NODES; i++) await createNode(plane, `node-${i}`, `zone-${i % 3}`);
  for (let i = 0; i < DEPLOYMENTS; i++) await createDeployment(plane, `app-${i}`, REPLICAS, '10m');
  let pods: readonly string[] = [];
  while (pods.length < DEPLOYMENTS * REPLICAS) {
    await sleep(3_000);
    pods = await scheduledPods(plane);
  }
  return pods;
}

/** Reports pods as Running at a steady rate, until `signal` is aborted. */
async function startPods(plane: ControlPlane, pods: string[], signal: AbortSignal): Promise<void> {
  while (!signal.aborted) await Promise.all([reportRunning(plane, pods.shift() ?? ''), sleep(1000 / CHANGES_PER_SECOND)]);
}

async function measureViews(plane: ControlPlane, url: string, pods: string[]): Promise<readonly number[]> {
  const { TIMEOUT_MS, VIEWPORT, frameTimes, launchBrowser } = await import('./browser.ts');
  const browser = await launchBrowser();
  const results: number[] = [];
  try {
    for (const [view, drawn] of Object.entries({ apps: 'pod-grid', flow: 'stage' })) {
      const page = await browser.newPage({ viewport: VIEWPORT });
      page.setDefaultTimeout(TIMEOUT_MS);
      await page.goto(`${url}?view=${view}`);
      const count = page.getByTestId('fact-pods');
      await count.getByText(`/${DEPLOYMENTS * REPLICAS}`).waitFor();
      await page.getByTestId(drawn).first().waitFor();
      const [before, abort] = [await count.innerText(), new AbortController()];
      const [times] = await Promise.all([frameTimes(page, FRAMES_MS).finally(() => abort.abort()), startPods(plane, pods, abort.signal)]);
      if ((await count.innerText()) === before) throw new Error('the page showed no change');
      results.push(percentile(times, 95));
      await page.close();
    }
    return results;
  } finally {
    await browser.close();
  }
}

async function measure(): Promise<Reading> {
  buildPackage();
  const plane = new ControlPlane();
  try {
    await plane.start();
    const pods = await fillCluster(plane);
    const { child, url } = await startWatch(plane.adminUrl);
    const [apps = NaN, flow = NaN] = await measureViews(plane, url, [...pods]).finally(() => killProcess(child));
    return { value: apps, further: [{ ...ROW, name: nameOf('Flow'), value: flow }] };
  } finally {
    await plane.stop();
  }
}

export const benchmarks: readonly Benchmark[] = [
  { ...ROW, name: nameOf('Apps'), run: measure, isOptional: true, skipReason: missingPrograms },
];
