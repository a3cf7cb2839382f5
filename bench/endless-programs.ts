// Measures the CPU time of containers that run for ever.
import { PageCluster } from '#testing/page-cluster.ts';
import { cpuUs, median } from './lib.ts';
import type { Benchmark, Reading } from './lib.ts';

const LOAD_GENERATOR = 'while sleep 0.01; do wget -q -O- http://web; done';

/** Each script, and a text that the end of its log must have. */
const COMMANDS: Readonly<Record<string, readonly [script: string, logged: string]>> = {
  'ping of localhost': ['ping 127.0.0.1', 'bytes from'],
  'ping of a pod': ['ping $(hostname)', 'bytes from'],
  'date each second': ['while true; do date; sleep 1; done', 'UTC'],
  'a loop into tee': ['while true; do echo alive; sleep 1; done | tee /tmp/log', 'alive'],
  'a writer and tail -f': ['touch /tmp/log; while true; do date >> /tmp/log; sleep 1; done & tail -f /tmp/log', 'UTC'],
  watch: ['watch -n 2 date', 'UTC'],
  yes: ['yes', 'y\ny\n'],
  'a busy loop': ['echo busy; while [ 1 ]; do :; done', 'busy'],
  'counting between pauses': ['while true; do n=0; while [ $n -lt 1000 ]; do n=$((n+1)); done; echo done; sleep 2; done', 'done'],
  'the load generator': [LOAD_GENERATOR, '</html>'],
};

const START_SECONDS = 10;
const SHORT_SECONDS = 60;
const LOAD_SECONDS = 300;
const ROUNDS = 3;
const GROWTH_LIMIT = 12;
const WORST_GROWTH = 'endless programs: CPU for ten simulated minutes, against one, worst of ten programs';

function clusterWithServer(): PageCluster {
  const cluster = new PageCluster();
  cluster.run(['create', 'deployment', 'web', '--image=nginx:1.27']);
  cluster.run(['expose', 'deployment', 'web', '--port=80'], 20);
  return cluster;
}

function clusterRunning(script: string, cluster = clusterWithServer()): PageCluster {
  cluster.run(['run', 'box', '--image=busybox:1.36', '--', 'sh', '-c', script], START_SECONDS);
  return cluster;
}

/** Returns the CPU time for starting a script, playing it, and reading the end of its log. The start counts, because it evaluates ahead. */
function costUs([script, logged]: readonly [string, string], seconds: number): number {
  const cluster = clusterWithServer();
  let log = '';
  const spentUs = cpuUs(() => {
    clusterRunning(script, cluster).play(seconds - START_SECONDS);
    log = cluster.kubectl('logs box --tail=3');
  });

  const isRunning = /Running +0 /.test(cluster.kubectl('get pod box'));
  if (!isRunning || !log.includes(logged)) throw new Error(`"${script}" does not run as it should: ${log}`);
  return spentUs;
}

/** Measures both sides in turns, after a round that warms up the compiler, and divides their medians. */
function ratioOf(measured: () => number, reference: () => number): number {
  reference();
  const rounds = Array.from({ length: ROUNDS }, () => [measured(), reference()] as const);
  return median(rounds.map(([us]) => us)) / median(rounds.map(([, us]) => us));
}

/** Both times include the pod's start, which lowers the ratio. */
function growth(): Promise<Reading> {
  const further = Object.entries(COMMANDS).map(([name, command]) => ({
    name: `endless programs: CPU for ten simulated minutes of ${name}, against one`,
    group: WORST_GROWTH,
    unit: '×',
    limit: GROWTH_LIMIT,
    better: 'lower' as const,
    value: ratioOf(
      () => costUs(command, 10 * SHORT_SECONDS),
      () => costUs(command, SHORT_SECONDS),
    ),
  }));
  return Promise.resolve({ value: Math.max(...further.map(({ value }) => value)), further });
}

function loadAgainstVisitors(): number {
  const sample = clusterRunning(LOAD_GENERATOR);
  sample.play(30);
  const rate = Math.round(sample.query({ type: 'traffic' }).sources[0]?.rate ?? 0);
  if (rate < 30) throw new Error(`the load generator sends only ${rate} requests a second`);

  const generatorUs = (): number => {
    const cluster = clusterRunning(LOAD_GENERATOR);
    return cpuUs(() => cluster.play(LOAD_SECONDS));
  };
  const visitorsUs = (): number => {
    const cluster = clusterWithServer();
    cluster.input({ type: 'visitors', kind: 'Service', namespace: 'default', name: 'web', rate });
    cluster.play(10);
    return cpuUs(() => cluster.play(LOAD_SECONDS));
  };
  return ratioOf(generatorUs, visitorsUs);
}

export const benchmarks: readonly Benchmark[] = [
  { name: WORST_GROWTH, group: WORST_GROWTH, unit: '×', limit: GROWTH_LIMIT, better: 'lower', run: growth },
  {
    name: 'endless programs: CPU of a wget loop, against as many simulated visitors',
    unit: '×',
    limit: 2,
    better: 'lower',
    run: loadAgainstVisitors,
  },
];
