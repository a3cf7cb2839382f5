// Measures the CPU time of a rollout on three control-plane machines, relative to the same rollout on one.
import type { WorldConfig } from '../src/protocol/index.ts';
import { configOf, withControlPlanes } from '../src/state/config.ts';
import { PageCluster } from '../src/testing/page-cluster.ts';
import { cpuSeconds } from './lib.ts';
import type { Benchmark } from './lib.ts';

const ROUNDS = 3;
const REPLICAS = 500;
const ROLLOUT_SECONDS = 60;

async function rolloutCpuSeconds(config: WorldConfig): Promise<number> {
  const cluster = new PageCluster(config);
  const seconds = await cpuSeconds(() => {
    cluster.run(['create', 'deployment', 'web', '--image=nginx:1.27', `--replicas=${REPLICAS}`], ROLLOUT_SECONDS);
  });
  const ready = cluster.kubectl('get deployment web -o jsonpath={.status.readyReplicas}');
  if (ready !== String(REPLICAS)) throw new Error(`only ${ready} pods are ready`);
  return seconds;
}

/** Alternates between the two topologies, and compares the best round of each. */
async function costRatio(): Promise<number> {
  const best = { one: Infinity, three: Infinity };
  for (let round = 0; round < ROUNDS; round++) {
    best.three = Math.min(best.three, await rolloutCpuSeconds(withControlPlanes(configOf(30), 3)));
    best.one = Math.min(best.one, await rolloutCpuSeconds(configOf(30)));
  }
  return best.three / best.one;
}

export const benchmarks: readonly Benchmark[] = [
  { name: 'three control planes: CPU against one, 500 replicas on 30 nodes', unit: '×', better: 'lower', limit: 2.5, run: costRatio },
];
