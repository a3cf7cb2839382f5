// Rollouts, memory and history, measured in Chromium. Their dependencies load lazily, as in page.ts.
import type { Benchmark } from './lib.ts';

const HOUR_MS = 3_600_000;

export const benchmarks: readonly Benchmark[] = [
  {
    name: 'rollout: starting 300 pods on 3 nodes, first run',
    unit: 's CPU',
    better: 'lower',
    run: async () => (await import('./rollouts.ts')).smallRollout(),
  },
  {
    // The peer's 0.6.1 is many times faster than this release, so the figure overstates our lead and has no target.
    // Against 0.6.1, built from its source, our first rollout was 2.1 times faster in one measurement.
    name: 'rollout: times faster than the outdated @ngrok/webernetes 0.3.5, first rollout',
    unit: '×',
    better: 'higher',
    isOptional: true,
    run: async () => (await import('./rollouts.ts')).againstPeer(),
  },
  {
    name: 'rollout: bytes allocated for each pod',
    unit: 'KiB',
    better: 'lower',
    run: async () => (await import('./allocation.ts')).allocationPerPod(),
  },
  {
    name: 'scale: cost per pod at 10,000 pods against 1,000',
    unit: '×',
    limit: 1.3,
    better: 'lower',
    run: async () => (await import('./rollouts.ts')).costAtScale(),
  },
  {
    name: 'scale: peak memory with 10,000 pods on 1,000 nodes',
    unit: 'MiB',
    limit: 600,
    better: 'lower',
    timeoutMs: HOUR_MS,
    run: async () => (await import('./large-page.ts')).tenThousandPodsMiB(),
  },
  {
    name: 'return: first picture of a saved hour with 1,000 pods, against a first visit',
    unit: '×',
    limit: 1.5,
    better: 'lower',
    run: async () => (await import('./large-page.ts')).returningVisit(),
  },
  {
    name: 'largest: peak memory with 150,000 pods on 5,000 nodes',
    unit: 'MiB',
    limit: 4096,
    better: 'lower',
    timeoutMs: HOUR_MS,
    isOptional: true,
    run: async () => (await import('./large-page.ts')).largestCluster(),
  },
];
