import { expect, test } from 'vitest';
import { SECOND_US } from '#lib/base/time.ts';
import { hostDriver } from '#server/host-driver.ts';
import { knobProblems } from '#testing/knobs.ts';
import { readExplainer } from '../../../../tools/explainer-files.ts';
import { Recorder, recordedIn } from '../recorder.ts';
import { branchWith } from './branch.ts';
import { isSameOutcome, startValues } from './knob.ts';
import { resultOf } from './result.ts';

test('the figures of a try are the cluster’s own, and choose its sentence', async () => {
  const explainer = readExplainer('probes');
  const index = explainer.stops.findIndex(({ knobSet }) => knobSet);
  const stop = explainer.stops[index]!;
  const cluster = hostDriver();
  const recorder = new Recorder(explainer, recordedIn(cluster));

  async function tryWith(values: Record<string, string>) {
    await recorder.recordThrough(index, branchWith(stop, values));
    return resultOf(stop.knobSet!, recorder.lastTry(values), cluster);
  }

  const patient = await tryWith({ needs: '20', failures: '12' });
  expect(patient.seen).toEqual({ kills: 0, ready: expect.closeTo(21, -1) });
  expect(patient.says.en).toBe(`It was ready after ${patient.seen['ready']} s, without a restart.`);

  // Its liveness probe failed while it started, which is no problem once that passes.
  expect((await cluster.query({ type: 'findings' })).findings.filter(({ verdict }) => verdict === 'problem')).toEqual([]);

  const impatient = await tryWith({ needs: '20', failures: '2' });
  const events = await cluster.query({
    type: 'tryOut',
    args: ['get', 'events', '--field-selector=reason=Killing,involvedObject.name=slow', '-o', 'jsonpath={.items[0].count}'],
    files: [],
  });
  expect(impatient.seen).toEqual({ kills: Number(events.stdout), ready: undefined });
  expect(impatient.says.en).toBe(`It was killed ${events.stdout} times, and has never finished starting.`);
});

async function resultsAt(id: string, index: number, ...tries: readonly Record<string, string>[]) {
  const explainer = readExplainer(id);
  const stop = explainer.stops.filter(({ knobSet }) => knobSet).at(index)!;
  const cluster = hostDriver();
  const recorder = new Recorder(explainer, recordedIn(cluster));

  const results = [];
  for (const changed of tries) {
    const values = { ...startValues(stop.knobSet!.knobs), ...changed };
    await recorder.recordThrough(explainer.stops.indexOf(stop), branchWith(stop, values));
    results.push(await resultOf(stop.knobSet!, recorder.lastTry(values), cluster));
  }
  return results;
}

test('the time that a goal limits is measured for the lanes', async () => {
  const results = await resultsAt('probes', -2, {}, { period: '2', startup: 'on' });

  expect(results.map(({ goal }) => goal)).toMatchObject([false, true].map((isMet) => [{ type: 'time', maxUs: 10 * SECOND_US, isMet }]));
  expect(results.map(({ meetsTurn }) => meetsTurn)).toEqual([false, true]);
});

test('two tries with the same sentence differ if only one meets the goal', async () => {
  const [missed, met] = await resultsAt('cgroups', -1, { workers: '3' }, { workers: '3', appetite: '180' });

  expect([missed, met].map((result) => result!.parts.map(({ isMet }) => isMet))).toEqual([
    [true, false],
    [true, true],
  ]);
  expect(missed!.says).toEqual(met!.says);
  expect(isSameOutcome(missed!, met!)).toBe(false);
  expect(isSameOutcome(met!, met!)).toBe(true);
});

test('a turn that the starting values meet, or that its solution misses, is reported', async () => {
  const explainer = readExplainer('services');
  const first = explainer.stops[0]!;
  const turn = { ask: first.name, parts: { endpoints: first.name }, seen: { endpoints: 'site' }, solution: { selector: 'wbe' } };

  expect(await knobProblems({ ...explainer, stops: [{ ...first, knobSet: { ...first.knobSet!, turn } }] }, 1)).toEqual([
    expect.stringContaining('the starting values do not meet the turn'),
    expect.stringContaining('the solution meets the turn'),
  ]);
});
