// Measures the CPU time of finding and checking the calls of an application, against applying it and against one of a tenth the size.
import { loadAllModules } from '#lib/base/lazy-module.ts';
import { SECOND_US } from '#lib/base/time.ts';
import type { CallsAnswer } from '#protocol/calls.ts';
import { configOf } from '#app/state/config.ts';
import { WorldHost } from '#worker/host.ts';
import { type Benchmark, type Reading, cpuUs, median } from './lib.ts';

const WORKLOADS = 100;
const NODES = 20;
const ROUNDS = 9;
const STEP_US = 20 * SECOND_US;
const MAX_STEPS = 60;
/** Each group has a database, and applications that call it and each other. */
const GROUP_SIZE = 5;
const AGAINST_SIZE = { name: 'calls: CPU for 1,000 workloads, against 100', unit: '×', limit: 15, better: 'lower' } as const;

export function manifestOf(name: string, image: string, port: number, variables: Readonly<Record<string, string>>): readonly object[] {
  const labels = { app: name };
  const env = Object.entries(variables).map(([key, value]) => ({ name: key, value }));
  const template = { metadata: { labels }, spec: { containers: [{ name, image, env, ports: [{ containerPort: port }] }] } };
  return [
    { apiVersion: 'apps/v1', kind: 'Deployment', metadata: { name }, spec: { selector: { matchLabels: labels }, template } },
    { apiVersion: 'v1', kind: 'Service', metadata: { name }, spec: { selector: labels, ports: [{ port }] } },
  ];
}

function workloadAt(index: number): readonly object[] {
  const first = index - (index % GROUP_SIZE);
  if (index === first) return manifestOf(`db-${index}`, 'postgres:17', 5432, { POSTGRES_PASSWORD: 'example', POSTGRES_DB: 'shop' });

  const next = index % GROUP_SIZE === GROUP_SIZE - 1 ? first + 1 : index + 1;
  return manifestOf(`app-${index}`, 'astudent/app:v1', 8080, {
    // One host is mistyped, so that the search for its cause is measured too.
    DB_HOST: index === 1 ? 'bd-0' : `db-${first}`,
    DB_USER: 'postgres',
    DB_PASSWORD: 'example',
    DB_NAME: 'shop',
    NEXT_URL: `http://app-${next}:8080/api`,
  });
}

function measure(count: number): { readonly applyUs: number; readonly callsUs: number } {
  const host = new WorldHost(configOf(NODES));
  const objects = Array.from({ length: count }, (_, index) => workloadAt(index)).flat();
  const files = [{ name: 'app.yaml', text: objects.map((object) => JSON.stringify(object)).join('\n---\n') }];
  const ask = (): CallsAnswer['calls'] => (host.handle({ type: 'query', query: { type: 'calls' } }) as CallsAnswer).calls;
  const isRunning = (): boolean => {
    const working = ask().filter(({ isBroken }) => !isBroken);
    return working.length === 2 * (count - count / GROUP_SIZE) - 1;
  };

  let applyUs = cpuUs(() => host.handle({ type: 'input', input: { type: 'kubectl', args: ['apply', '-f', 'app.yaml'], files } }));
  for (let step = 0; !isRunning(); step++) {
    if (step === MAX_STEPS) throw new Error('the calls did not come to work');
    applyUs += cpuUs(() => host.handle({ type: 'advance', us: STEP_US, maxMessages: Infinity }));
  }

  // Every round covers as many workloads, so that the garbage collector has the same share in each.
  const repeats = (10 * WORKLOADS) / count;
  const round = (): number => cpuUs(() => Array.from({ length: repeats }, ask)) / repeats;
  return { applyUs, callsUs: median(Array.from({ length: ROUNDS }, round)) };
}

async function run(): Promise<Reading> {
  await loadAllModules();
  // The large one comes first, so that the small one does not pay for compiling the code.
  const large = measure(10 * WORKLOADS);
  const small = measure(WORKLOADS);
  return { value: small.callsUs / small.applyUs, further: [{ ...AGAINST_SIZE, value: large.callsUs / small.callsUs }] };
}

export const benchmarks: readonly Benchmark[] = [
  { name: 'calls: CPU to check the calls of 100 workloads, against applying them', unit: '×', limit: 1, better: 'lower', run },
];
