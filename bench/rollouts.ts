// Measures rollouts in the page's own worker in Chromium, with history and the story on.
import { readdirSync } from 'node:fs';
import type { Browser, Page } from '@playwright/test';
import { build } from 'esbuild';
import type { Command, Reply, SavedSession, WorldConfig } from '#protocol/index.ts';
import { RAISED_RATE_LIMITS, configOf } from '#app/state/config.ts';
import { againstBaseline, configForSite } from './baseline.ts';
import { OUT_DIR, withBrowser } from './browser.ts';
import { openWorker, workerCpuSeconds } from './chromium-worker.ts';
import { median } from './lib.ts';
import type { Reading } from './lib.ts';

/** The first rollout is the median of this many new workers. */
const FIRST_RUNS = 3;
const WARM_UP_RUNS = 10;
const WARM_RUNS = 3;
const STEPS_BACK = 10;
const PEER_SCRIPT = 'peer.js';

export const createDeployment = (replicas: number): readonly string[] =>
  `create deployment web --image=registry.k8s.io/pause:3.10 --replicas=${replicas}`.split(' ');

export function largeConfig(nodes: number): WorldConfig {
  const config = configOf(nodes);
  return { ...config, options: { ...config.options, ...RAISED_RATE_LIMITS } };
}

/** Starts the worker of the build in the folder `site`, which is served at `url`. */
export function openSimulator(browser: Browser, url: string, site = OUT_DIR): Promise<Page> {
  const script = readdirSync(`${site}/assets`).find((name) => /^worker-.*\.js$/.test(name));
  return openWorker(browser, url, `assets/${script}`);
}

export function send(page: Page, command: Command): Promise<void> {
  return page.evaluate(async (text) => {
    const reply = (await askWorker(JSON.parse(text))) as Reply;
    if (reply.type === 'failure') throw new Error(reply.detail);
  }, JSON.stringify(command));
}

export async function save(page: Page): Promise<SavedSession> {
  return ((await page.evaluate(() => askWorker({ type: 'save' }))) as Extract<Reply, { readonly type: 'saved' }>).session;
}

/** Boots a cluster in a page of its own, and returns its saved session. */
export async function emptySession(browser: Browser, url: string, site: string, config: WorldConfig): Promise<SavedSession> {
  const page = await openSimulator(browser, url, site);
  await send(page, { type: 'open', config: await configForSite(browser, url, config), session: undefined });
  const session = await save(page);
  await page.close();
  return session;
}

/** Runs in the page. Plays the story to its outcome, which must say that every pod is running. */
async function playStory(replicas: number): Promise<void> {
  for (;;) {
    const reply = (await askWorker({ type: 'story', move: 'next', playing: true })) as Reply;
    if (reply.type !== 'update') throw new Error(JSON.stringify(reply));
    if (reply.memoryPause) await askWorker({ type: 'raiseMemoryBudget' });
    if (!reply.story?.result) continue;
    const { code, params } = reply.story.caption;
    if (code === 'doneRunning' && params['count'] === replicas) return;
    throw new Error(`the story ended with ${code}`);
  }
}

/** Creates a Deployment in the open cluster, and plays its story to the outcome. */
export async function rollOut(page: Page, replicas: number): Promise<void> {
  await send(page, { type: 'input', input: { type: 'kubectl', args: createDeployment(replicas), files: [] } });
  await page.evaluate(playStory, replicas);
}

/** Opens a new cluster, and returns the worker's CPU seconds for a rollout. */
async function rolloutSeconds(browser: Browser, page: Page, config: WorldConfig, replicas: number): Promise<number> {
  await send(page, { type: 'open', config, session: undefined });
  return workerCpuSeconds(browser, () => rollOut(page, replicas));
}

/** Returns the CPU seconds of the same rollout in the peer, in a new worker. */
async function peerSeconds(browser: Browser, url: string): Promise<number> {
  const page = await openWorker(browser, url, PEER_SCRIPT);
  await page.evaluate(() => askWorker('boot'));
  const seconds = await workerCpuSeconds(browser, () => page.evaluate(() => askWorker('rollOut')));
  await page.close();
  return seconds;
}

async function bundlePeer(): Promise<void> {
  const options = { bundle: true, minify: true, format: 'esm', platform: 'browser', logLevel: 'error' } as const;
  await build({ ...options, entryPoints: ['bench/peer-worker.ts'], outfile: `${OUT_DIR}/${PEER_SCRIPT}` });
}

const seconds = (name: string, value: number): Reading['further'][number] => ({ name, value, unit: 's CPU', better: 'lower' });

async function rolloutsInNewWorker(browser: Browser, url: string, count: number, site = OUT_DIR): Promise<readonly number[]> {
  const config = await configForSite(browser, url, configOf(3));
  const page = await openSimulator(browser, url, site);
  const runs: number[] = [];
  for (let run = 0; run < count; run++) runs.push(await rolloutSeconds(browser, page, config, 300));
  await page.close();
  return runs;
}

async function warmSeconds(browser: Browser, url: string): Promise<number> {
  const runs = await rolloutsInNewWorker(browser, url, WARM_UP_RUNS + WARM_RUNS);
  return median(runs.slice(WARM_UP_RUNS));
}

/** Measures 300 replicas on 3 nodes: a worker's first rollout, and a rollout after ten warm-ups. */
export async function smallRollout(): Promise<Reading> {
  const { value, further } = await againstBaseline('rollout: first run', async (browser, url, site) => {
    const [first = NaN] = await rolloutsInNewWorker(browser, url, 1, site);
    return first;
  });
  const warm = await withBrowser(warmSeconds);
  return { value, further: [...further, seconds('rollout: starting 300 pods on 3 nodes, after ten runs', warm)] };
}

/** Compares the same two rollouts with the peer's first. The two simulators take turns in one browser. */
export function againstPeer(): Promise<Reading> {
  return withBrowser(async (browser, url) => {
    await bundlePeer();
    const peers: number[] = [];
    const firsts: number[] = [];
    for (let run = 0; run < FIRST_RUNS; run++) {
      peers.push(await peerSeconds(browser, url));
      firsts.push(...(await rolloutsInNewWorker(browser, url, 1)));
    }
    const peer = median(peers);
    const warm = await warmSeconds(browser, url);
    const further: Reading['further'] = [
      { name: 'rollout: the same after ten warm-ups, against the outdated peer’s first', value: peer / warm, unit: '×', better: 'higher' },
      seconds('rollout: 300 replicas on 3 nodes in @ngrok/webernetes 0.3.5', peer),
    ];
    return { value: peer / median(firsts), further };
  });
}

/** Returns the slowest of several steps back, by one message each, as a share of replaying the session. */
async function stepBackShare(browser: Browser, page: Page, config: WorldConfig): Promise<number> {
  const steps: number[] = [];
  const stepBack: Command = { type: 'stepBack', granularity: 'message', background: false };
  for (let step = 0; step < STEPS_BACK; step++) steps.push(await workerCpuSeconds(browser, () => send(page, stepBack)));
  const session = await save(page);
  return Math.max(...steps) / (await workerCpuSeconds(browser, () => send(page, { type: 'open', config, session })));
}

/** Compares the cost per pod of 10,000 pods on 1,000 nodes with that of 1,000 on 100, each in a new worker. */
export function costAtScale(): Promise<Reading> {
  return withBrowser(async (browser, url) => {
    const smallPage = await openSimulator(browser, url);
    const small = await rolloutSeconds(browser, smallPage, largeConfig(100), 1_000);
    await smallPage.close();
    const page = await openSimulator(browser, url);
    const large = await rolloutSeconds(browser, page, largeConfig(1_000), 10_000);
    const share = await stepBackShare(browser, page, largeConfig(1_000));
    const further: Reading['further'] = [
      { name: 'scale: rewinding one message at 10,000 pods, against replaying all', value: share, unit: '×', limit: 0.01, better: 'lower' },
      seconds('scale: starting 1,000 pods on 100 nodes', small),
      seconds('scale: starting 10,000 pods on 1,000 nodes', large),
    ];
    return { value: large / 10_000 / (small / 1_000), further };
  });
}
