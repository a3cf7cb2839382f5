// Measures the derivation of the board's moves, and stepping through them.
import { configOf } from '#app/state/config.ts';
import { encodeSession } from '#app/state/share.ts';
import { loadAllModules } from '#lib/base/lazy-module.ts';
import { SECOND_US } from '#lib/base/time.ts';
import type { BoardAnswer } from '#protocol/board.ts';
import { ZONE, deployment, spread } from '#testing/board.ts';
import { WorldHost } from '#worker/host.ts';
import { TIMEOUT_MS, VIEWPORT, frameTimes, withBrowser } from './browser.ts';
import { type Benchmark, type Reading, cpuUs, median, percentile } from './lib.ts';

const ROUNDS = 3;
const PODS = { few: 100, many: 1000 };
const PODS_PER_NODE = 10;
const STEP_MS = 250;
const STEPPING_MS = 10_000;

function run(host: WorldHost, args: readonly string[], text = ''): void {
  host.handle({ type: 'input', input: { type: 'kubectl', args, files: text ? [{ name: 'web.yaml', text }] : [] } });
  for (let isAtRest = false; !isAtRest;) {
    const reply = host.handle({ type: 'step', granularity: 'quiet', background: false, horizonUs: 20 * SECOND_US });
    isAtRest = reply.type !== 'update' || reply.quiet;
  }
}

/** The board is asked for the first time, so it also reads the trace from before the rollout. */
function rollOut(pods: number): { readonly host: WorldHost; readonly rolloutUs: number; readonly boardUs: number } {
  const host = new WorldHost(configOf(pods / PODS_PER_NODE));
  run(host, ['apply', '-f', 'web.yaml'], JSON.stringify(deployment('web', pods, '100m', spread('web', ZONE))));
  const rolloutUs = cpuUs(() => run(host, ['set', 'image', 'deployment/web', 'app=nginx:1.28']));

  const actions = host.save().inputs.map(({ position }) => position);
  const boardUs = cpuUs(() => {
    const { moves } = host.handle({ type: 'query', query: { type: 'board', actions, workload: '' } }) as BoardAnswer;
    const removals = moves.filter(({ event }) => event.type === 'removed').length;
    if (removals !== pods) throw new Error(`${removals} removals in a rollout of ${pods} pods`);
  });
  return { host, rolloutUs, boardUs };
}

async function derivationCost(): Promise<Reading> {
  await loadAllModules();
  const rounds = Array.from({ length: ROUNDS }, () => {
    const [few, many] = [rollOut(PODS.few), rollOut(PODS.many)];
    return { share: many.boardUs / many.rolloutUs, growth: many.boardUs / few.boardUs };
  });

  const value = median(rounds.map(({ growth }) => growth));
  return {
    value: median(rounds.map(({ share }) => share)),
    further: [{ name: 'board: CPU to list the placements of 1,000 pods, against 100', unit: '×', limit: 15, better: 'lower', value }],
  };
}

/** Steps through the runs, each of which changes most nodes, and then through single moves. */
async function steppingFrameMs(): Promise<number> {
  await loadAllModules();
  const session = encodeSession(rollOut(PODS.many).host.save());

  return withBrowser(async (browser, url) => {
    const page = await browser.newPage({ viewport: VIEWPORT, serviceWorkers: 'block' });
    page.setDefaultTimeout(TIMEOUT_MS);
    await page.goto(`${url}?view=scheduling&tab=board#s=${session}`);
    await page.getByTestId('board-lines').focus();

    async function stepBackAndForth(steps: number): Promise<number> {
      const frames = frameTimes(page, STEPPING_MS);
      for (let move = 0, endMs = performance.now() + STEPPING_MS; performance.now() < endMs; move++)
        await page.keyboard.press(Math.floor(move / steps) % 2 === 0 ? 'ArrowRight' : 'ArrowLeft', { delay: STEP_MS });
      return percentile(await frames, 95);
    }

    const runsMs = await stepBackAndForth((await page.getByTestId('sequence-step').count()) - 2);
    await page.getByTestId('sequence-step').nth(3).click();
    await page.getByTestId('board-open-run').click();
    return Math.max(runsMs, await stepBackAndForth(Infinity));
  });
}

export const benchmarks: readonly Benchmark[] = [
  { name: 'board: CPU to list a rollout’s placements, against the rollout', unit: '×', limit: 0.25, better: 'lower', run: derivationCost },
  {
    name: 'board: p95 frame while stepping through placements, 100 nodes and 1,000 pods',
    unit: 'ms',
    limit: 34,
    better: 'lower',
    run: steppingFrameMs,
  },
];
