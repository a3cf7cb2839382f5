// The rules by which the controllers' recorder decides what goes into the report. They need no real programs.
import { describe, expect, test } from 'vitest';
import { httpRequest, requestSpec } from '#testing/parity/controllers/rest.ts';
import type { Expectation, Recording, Scenario } from '#testing/parity/controllers/scenario.ts';
import { confirm } from '../e2e/record/controllers/confirm.ts';
import { settledDifferences } from '../e2e/record/controllers/settled-differences.ts';
import type { Difference } from '../e2e/record/recorder.ts';

const NOTHING = { events: [], trajectory: {}, podGroups: {}, order: [], final: {}, placement: {}, invariants: [] };

function scenarioWith(expectation: Partial<Expectation>, rest: Partial<Scenario> = {}): Scenario {
  return {
    id: '001',
    slug: 'test',
    title: 'Test',
    topic: 'test',
    namespace: 's001',
    cluster: { profile: 'default', kcmFlags: [], kubelet: { startMs: 0, stopMs: 0, gapMs: 0, leaseMs: 0 }, nodes: [] },
    nodesMatter: false,
    include: {},
    steps: [],
    expect: { ...NOTHING, ...expectation },
    ...rest,
  };
}

function differences(scenario: Scenario, recording: Partial<Recording>, timedOutSteps: readonly number[] = []): readonly unknown[] {
  const found = settledDifferences(scenario, { ...NOTHING, timingMs: {}, steps: [], ...recording }, timedOutSteps);
  return found.map((difference) => [difference.kind, difference.field, difference.recorded, difference.new]);
}

describe('settled differences', () => {
  test('include every field of a final object, except those that varied between the committed runs', () => {
    const scenario = scenarioWith({ final: { 'Job/a': { status: { ready: 0, failed: 1, active: '<varies>' } } } });
    expect(differences(scenario, { final: { 'Job/a': { status: { failed: 2, active: 3 } } } })).toEqual([
      ['Job', 'status.failed', 1, 2],
      ['Job', 'status.ready', 0, undefined],
    ]);
  });

  test('include a missing and a new object, but not one that only some committed runs had', () => {
    const scenario = scenarioWith({ final: { 'Job/a': {} }, finalSometimes: { 'Pod/b': {} } });
    expect(differences(scenario, { final: { 'Pod/b': {}, 'Secret/c': {} } })).toEqual([
      ['Job', '(whole object)', 'exists', undefined],
      ['Secret', '(whole object)', undefined, 'exists'],
    ]);
  });

  test("include a pod's node only if the scenario determines it", () => {
    const on = (nodeName: string): Pick<Recording, 'final'> => ({ final: { 'Pod/a': { spec: { nodeName } } } });
    expect(differences(scenarioWith(on('node-1')), on('node-2'))).toEqual([]);
    expect(differences(scenarioWith(on('node-1'), { nodesMatter: true }), on('node-2'))).toEqual([
      ['Pod', 'spec.nodeName', 'node-1', 'node-2'],
    ]);
  });

  test("include an event's new wording, but not its count or the order of states", () => {
    const event = { kind: 'Job', name: 'a', type: 'Normal', reason: 'Completed', source: 'job', message: 'Done', count: 1 };
    const scenario = scenarioWith({ events: [event], trajectory: { 'Job/a': [1, 2] } });
    expect(differences(scenario, { events: [{ ...event, count: 2 }], trajectory: { 'Job/a': [2, 1] } })).toEqual([]);
    expect(differences(scenario, { events: [{ ...event, message: 'Finished' }] })).toEqual([
      ['Job', '(event Completed)', 'Normal from job: Done', 'Normal from job: Finished'],
    ]);
  });

  test('include a changed response and a wait that timed out', () => {
    const request = { method: 'POST', path: '/apis/batch/v1/namespaces/s001/jobs' };
    const wait = { resource: 'pods', count: 1 };
    const scenario = scenarioWith({}, { steps: [{ request, response: { code: 201 } }, { wait }] });
    expect(differences(scenario, { steps: [{ request, response: { code: 422 } }, { wait }] }, [1])).toEqual([
      ['Job', 'response.code', 201, 422],
      ['Pod', '(awaited state)', wait, 'timed out'],
    ]);
  });
});

describe('confirmation', () => {
  const seen = (id: string, value = 1): readonly Difference[] => [
    { kind: 'Job', field: 'status.ready', case: id, recorded: 0, new: value },
  ];

  test('replays only the first scenario that shows a field', () => {
    expect(confirm([[seen('001'), seen('001')], [seen('002')]])).toEqual({ confirmed: [], toReplay: new Set(['001']) });
  });

  test('reports a difference after three plays', () => {
    expect(confirm([[seen('001'), seen('001'), seen('001')], [seen('002')]])).toEqual({ confirmed: seen('001'), toReplay: new Set() });
  });

  test('tries the next scenario once a play lacks the difference', () => {
    expect(confirm([[seen('001'), seen('001'), []], [seen('002')]])).toEqual({ confirmed: [], toReplay: new Set(['002']) });
  });

  test('reports a field that always differs, also if its value changes', () => {
    expect(confirm([[seen('001', 1), seen('001', 2), seen('001', 1)]]).confirmed).toMatchObject([{ new: '<varies>' }]);
  });
});

test.each([
  { method: 'PATCH', path: '/api/v1/namespaces/a/pods/b/status', contentType: 'application/strategic-merge-patch+json', body: {} },
  { method: 'POST', path: '/apis/coordination.k8s.io/v1/namespaces/a/leases', body: {} },
  { method: 'DELETE', path: '/api/v1/nodes/a' },
])("a simulated client's request becomes $method $path again", (request) => {
  const { gvr, ...spec } = requestSpec(request);
  expect(httpRequest({ ...gvr, ...spec })).toEqual(request);
});
