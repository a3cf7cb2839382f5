// Compares the CPU time of running an explainer's step again with another value of a knob, with that of playing the step for the first time.
// Running it again includes rewinding the cluster to the start of the step, so the ratio is highest for steps that cost little.
import { readFileSync } from 'node:fs';
import { EXPLAINER_IDS } from '#app/explainers/contents.ts';
import type { Explainer } from '#app/explainers/explainer.ts';
import { compileExplainer } from '#app/explainers/format/compile.ts';
import { type KnobValues, startValues } from '#app/explainers/knobs/knob.ts';
import { resultOf } from '#app/explainers/knobs/result.ts';
import { Recorder, recordedIn } from '#app/explainers/recorder.ts';
import { loadAllModules } from '#lib/base/lazy-module.ts';
import { hostDriver } from '#server/host-driver.ts';
import { inEachLanguage } from '#app/i18n/in-each-language.ts';
import { type Benchmark, median } from './lib.ts';

const ROUNDS = 3;

/** The bench runs as a bundle in another folder, so the path is relative to the working directory. */
function readExplainer(id: string): Explainer {
  const source = readFileSync(`src/app/explainers/content/${id}.yaml`, 'utf8');
  return compileExplainer(id, source, (lesson) => inEachLanguage(() => lesson));
}

async function cpuUsOf(work: () => Promise<void>): Promise<number> {
  const before = process.cpuUsage();
  await work();
  const { user, system } = process.cpuUsage(before);
  return user + system;
}

/** Both sides play the starting values, so that the try differs only in going back to the stop's start. */
async function measureStop(explainer: Explainer, index: number): Promise<number> {
  const { knobSet, branches } = explainer.stops[index] ?? {};
  if (!knobSet || !branches) throw new Error(`stop ${index + 1} of ${explainer.id} has no knobs`);

  const values: KnobValues = startValues(knobSet.knobs);
  const cluster = hostDriver();
  const recorder = new Recorder(explainer, recordedIn(cluster));
  const play = async (): Promise<void> => {
    // The recorder plays a branch again only if it is another object.
    await recorder.recordThrough(index, { ...branches[0] });
    await resultOf(knobSet, recorder.lastTry(values), cluster);
  };

  const [stops, tries]: [number[], number[]] = [[], []];
  for (let round = 0; round < ROUNDS; round++) {
    await recorder.recordThrough(index - 1);
    stops.push(await cpuUsOf(play));
    tries.push(await cpuUsOf(play));
  }
  return median(tries) / median(stops);
}

async function measureAll(): Promise<readonly number[]> {
  await loadAllModules();
  const ratios: number[] = [];
  for (const explainer of EXPLAINER_IDS.map(readExplainer))
    for (const [index, { knobSet }] of explainer.stops.entries()) if (knobSet) ratios.push(await measureStop(explainer, index));
  return ratios;
}

export const benchmarks: readonly Benchmark[] = [
  {
    name: 'knobs: CPU to rerun an explainer’s step with another value, against playing it, median',
    unit: '×',
    limit: 1.5,
    better: 'lower',
    run: async () => {
      const ratios = await measureAll();
      const worst = {
        name: 'knobs: CPU to rerun a step, against playing it, worst step',
        unit: '×',
        limit: 2,
        better: 'lower',
        value: Math.max(...ratios),
      } as const;
      return { value: median(ratios), further: [worst] };
    },
  },
];
