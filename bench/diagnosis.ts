// Compares the CPU time of checking a fix, and of listing findings, with that of applying the same file.
import { readFileSync } from 'node:fs';
import { loadAllModules } from '#lib/base/lazy-module.ts';
import { SECOND_US } from '#lib/base/time.ts';
import type { CheckFixAnswer, FindingsAnswer } from '#protocol/diagnosis.ts';
import { configOf } from '#app/state/config.ts';
import { WorldHost } from '#worker/host.ts';
import { type Benchmark, cpuUs, median } from './lib.ts';

const ROUNDS = 3;
const SAMPLE = 'src/testing/diagnosis/fixtures/web-with-probe.yaml';
/** The first fix changes only a Service, and the others roll out new pods. */
const MISTAKES = [
  ['targetPort: 80', 'targetPort: 8080'],
  ['nginx', 'ngnix'],
  ['path: /', 'path: /alive'],
] as const;

function apply(host: WorldHost, text: string): void {
  host.handle({ type: 'input', input: { type: 'kubectl', args: ['apply', '-f', 'app.yaml'], files: [{ name: 'app.yaml', text }] } });
  host.handle({ type: 'story', move: 'result', playing: false });
}

function checkRatio(broken: string, fixed: string): number {
  const host = new WorldHost(configOf(3));
  apply(host, broken);
  const { findings } = host.handle({ type: 'query', query: { type: 'findings' } }) as FindingsAnswer;
  const checkUs = cpuUs(() => {
    const { works } = host.handle({
      type: 'query',
      query: { type: 'checkFix', finding: findings[0]?.id ?? '', text: fixed },
    }) as CheckFixAnswer;
    if (!works) throw new Error('the fix was not confirmed');
  });
  return checkUs / cpuUs(() => apply(host, fixed));
}

async function worstRatio(): Promise<number> {
  await loadAllModules();
  const fixed = readFileSync(SAMPLE, 'utf8');
  const ratios = MISTAKES.map(([right, wrong]) =>
    median(Array.from({ length: ROUNDS }, () => checkRatio(fixed.replace(right, wrong), fixed))),
  );
  return Math.max(...ratios);
}

const WORKLOADS = 100;
const NODES = 20;

/** Every fifth copy of the sample has one of the mistakes, or asks for more CPU than a node has. */
function manyWorkloads(): string {
  const sound = readFileSync(SAMPLE, 'utf8');
  const mistakes = [...MISTAKES, ['readinessProbe:', 'resources: { requests: { cpu: 64 } }\n          readinessProbe:']];
  const copies = Array.from({ length: WORKLOADS }, (_, index) => {
    const [right = '', wrong = ''] = index % 5 === 0 ? (mistakes[(index / 5) % mistakes.length] ?? []) : [];
    return sound.replace(right, wrong).replaceAll(/(name|app): web/g, `$1: web-${index}`);
  });
  return copies.join('---\n');
}

function findingsRatio(): number {
  const host = new WorldHost(configOf(NODES));
  const files = [{ name: 'app.yaml', text: manyWorkloads() }];
  const applyUs = cpuUs(() => {
    host.handle({ type: 'input', input: { type: 'kubectl', args: ['apply', '-f', 'app.yaml'], files } });
    host.handle({ type: 'advance', us: 60 * SECOND_US, maxMessages: Infinity });
  });

  const findingsUs = cpuUs(() => {
    const { findings } = host.handle({ type: 'query', query: { type: 'findings' } }) as FindingsAnswer;
    if (findings.length !== WORKLOADS / 5) throw new Error(`${findings.length} findings for ${WORKLOADS / 5} mistakes`);
  });
  return findingsUs / applyUs;
}

async function medianFindingsRatio(): Promise<number> {
  await loadAllModules();
  return median(Array.from({ length: ROUNDS }, findingsRatio));
}

export const benchmarks: readonly Benchmark[] = [
  { name: 'diagnosis: CPU to check a fix, against applying it', unit: '×', limit: 2, better: 'lower', run: worstRatio },
  {
    name: 'diagnosis: CPU to find the problems of 100 workloads, against applying them',
    unit: '×',
    limit: 1,
    better: 'lower',
    run: medianFindingsRatio,
  },
];
