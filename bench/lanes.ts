// Measures the derivation of the lanes, against the action that they show and as it grows.
import { configOf } from '#app/state/config.ts';
import { loadAllModules } from '#lib/base/lazy-module.ts';
import { SECOND_US } from '#lib/base/time.ts';
import type { UserInput } from '#protocol/index.ts';
import type { LanesAnswer } from '#protocol/lanes.ts';
import { WorldHost } from '#worker/host.ts';
import { type Benchmark, type Reading, cpuUs, median } from './lib.ts';

const ROUNDS = 3;
/** Ten times these pods still get a lane each, so no sampling helps the larger side. */
const BASE = { pods: 20, seconds: 120 };
const PODS_PER_NODE = 5;
const TIMES = 10;

const kubectl = (args: readonly string[], text = ''): UserInput => ({
  type: 'kubectl',
  args,
  files: text ? [{ name: 'web.yaml', text }] : [],
});

function play(host: WorldHost, input: UserInput, seconds: number): void {
  host.handle({ type: 'input', input });
  host.handle({ type: 'advance', us: seconds * SECOND_US, maxMessages: Infinity });
}

function manifest(replicas: number): string {
  const labels = { app: 'web' };
  const containers = [
    { name: 'app', image: 'nginx:1.27', ports: [{ containerPort: 80 }], readinessProbe: { httpGet: { path: '/', port: 80 } } },
  ];
  const spec = { replicas, selector: { matchLabels: labels }, template: { metadata: { labels }, spec: { containers } } };
  return JSON.stringify({ apiVersion: 'apps/v1', kind: 'Deployment', metadata: { name: 'web' }, spec });
}

/** Rolls out under visitors. The lanes are asked for the first time, so they also read the trace from before the rollout. */
function rollOut(pods: number, seconds: number): { readonly actionUs: number; readonly lanesUs: number } {
  const host = new WorldHost(configOf(pods / PODS_PER_NODE));
  play(host, kubectl(['apply', '-f', 'web.yaml'], manifest(pods)), 60);
  play(host, kubectl(['expose', 'deployment', 'web']), 2);
  play(host, { type: 'visitors', kind: 'Service', namespace: 'default', name: 'web', rate: 20 }, 3);

  const actionUs = cpuUs(() => play(host, kubectl(['set', 'image', 'deployment/web', 'app=nginx:1.28']), seconds));
  const lanesUs = cpuUs(() => {
    const { lanes } = host.handle({ type: 'query', query: { type: 'lanes' } }) as LanesAnswer;
    const shown = (lanes?.pods.length ?? 0) * (lanes?.podsPerLane ?? 0);
    if (shown < 2 * pods) throw new Error(`lanes for ${shown} pods in a rollout of ${pods}`);
  });
  return { actionUs, lanesUs };
}

async function derivationCost(): Promise<Reading> {
  await loadAllModules();
  const rounds = Array.from({ length: ROUNDS }, () => ({
    base: rollOut(BASE.pods, BASE.seconds),
    morePods: rollOut(TIMES * BASE.pods, BASE.seconds),
    moreTime: rollOut(BASE.pods, TIMES * BASE.seconds),
  }));

  const baseUs = median(rounds.map(({ base }) => base.lanesUs));
  const growth = (side: 'morePods' | 'moreTime'): number => median(rounds.map((round) => round[side].lanesUs)) / baseUs;
  return {
    value: baseUs / median(rounds.map(({ base }) => base.actionUs)),
    further: [
      { name: 'lanes: CPU for the timeline of 200 pods, against 20', unit: '×', limit: 15, better: 'lower', value: growth('morePods') },
      { name: 'lanes: CPU for a timeline of 20 minutes, against 2', unit: '×', limit: 15, better: 'lower', value: growth('moreTime') },
    ],
  };
}

export const benchmarks: readonly Benchmark[] = [
  {
    name: 'lanes: CPU for a rollout’s timeline with visitors, against the rollout',
    unit: '×',
    limit: 0.25,
    better: 'lower',
    run: derivationCost,
  },
];
