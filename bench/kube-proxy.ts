// Measures what kube-proxy adds to the CPU time of a cluster that boots and rolls out 1,000 pods on 100 nodes.
import type { WorldConfig } from '../src/protocol/index.ts';
import { configOf } from '../src/state/config.ts';
import { PageCluster } from '../src/testing/page-cluster.ts';
import { cpuSeconds } from './lib.ts';
import type { Benchmark } from './lib.ts';

const ROUNDS = 4;
const REPLICAS = 1000;
const ROLLOUT_SECONDS = 90;

function rollOut(config: WorldConfig): void {
  const cluster = new PageCluster(config);
  cluster.run(['create', 'deployment', 'web', '--image=nginx:1.27', `--replicas=${REPLICAS}`], ROLLOUT_SECONDS);
  const ready = cluster.kubectl('get deployment web -o jsonpath={.status.readyReplicas}');
  if (ready !== String(REPLICAS)) throw new Error(`only ${ready} pods are ready`);
}

/** Runs with and without kube-proxy alternately, and compares the best round of each. */
async function overheadPercent(): Promise<number> {
  const withProxy = configOf(100);
  const without = { ...withProxy, addons: withProxy.addons?.filter((name) => name !== 'kube-proxy') };
  const best = { withProxy: Infinity, without: Infinity };
  for (let round = 0; round < ROUNDS; round++) {
    best.withProxy = Math.min(best.withProxy, await cpuSeconds(() => rollOut(withProxy)));
    best.without = Math.min(best.without, await cpuSeconds(() => rollOut(without)));
  }
  return (best.withProxy / best.without - 1) * 100;
}

export const benchmarks: readonly Benchmark[] = [
  { name: 'kube-proxy: added CPU, boot and 1,000 replicas on 100 nodes', unit: '%', better: 'lower', limit: 15, run: overheadPercent },
];
