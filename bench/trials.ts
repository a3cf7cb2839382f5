// Compares the CPU time of all trials of five workloads with that of applying them, up to the outcome.
import { loadAllModules } from '#lib/base/lazy-module.ts';
import { DEFAULT_CONFIG } from '#app/state/config.ts';
import { manifestText, sturdyApplication } from '#testing/trials/sturdy-apps.ts';
import { WorldHost } from '#worker/host.ts';
import { type Benchmark, cpuUs, median } from './lib.ts';

const ROUNDS = 7;
/** Each visit passes all four, and then the database. */
const WEB_TIERS = 4;

function measureRound(seed: number): number {
  // With an autoscaler, an Apply simulates six more minutes before its outcome, which would flatter the ratio.
  const application = sturdyApplication(seed, WEB_TIERS);
  for (const { companions } of application.web) companions.delete('HorizontalPodAutoscaler');
  const text = manifestText({ ...application, hasIngress: false });

  const host = new WorldHost(DEFAULT_CONFIG);
  const applyUs = cpuUs(() => {
    host.handle({ type: 'input', input: { type: 'kubectl', args: ['apply', '-f', 'app.yaml'], files: [{ name: 'app.yaml', text }] } });
    host.handle({ type: 'story', move: 'result', playing: false });
  });

  const trialsUs = cpuUs(() => {
    const answer = host.handle({ type: 'query', query: { type: 'trials' } });
    if (answer.type !== 'trials' || answer.plan.obstacle) throw new Error('the trials were not run');
  });
  return trialsUs / applyUs;
}

async function run(): Promise<number> {
  await loadAllModules();
  return median(Array.from({ length: ROUNDS }, (_, index) => measureRound(index + 1)));
}

export const benchmarks: readonly Benchmark[] = [
  { name: 'trials: CPU to simulate all failures of five workloads, against applying them', unit: '×', limit: 30, better: 'lower', run },
];
