// The parts of `npm run parity:record` that need no real programs. `npm run e2e:record` tests the whole.
import { describe, expect, test } from 'vitest';
import type { Answer, Scenario } from '#testing/parity/api/scenario.ts';
import { scenarioDifferences } from '../e2e/record/api/compare.ts';
import { withAnswers } from '../e2e/record/api/templates.ts';
import { differingFields } from '../e2e/record/differing-fields.ts';
import { ShiftedClock } from '../e2e/record/kubectl/clock.ts';
import { type Command, commandDifferences } from '../e2e/record/kubectl/compare.ts';
import { parseOptions } from '../e2e/record/options.ts';
import { reportOf } from '../e2e/record/report.ts';

test('an item that is added to a list is the only difference', () => {
  const ports = (...names: string[]): unknown => ({ ports: names.map((name) => ({ name, protocol: 'TCP' })) });
  expect(differingFields(ports('a', 'c'), ports('a', 'b', 'c'))).toEqual([{ field: 'ports[]', new: { name: 'b', protocol: 'TCP' } }]);
});

describe("the API server's answers", () => {
  const [UID, OTHER_UID] = ['11111111-2222-3333-4444-555555555555', '99999999-2222-3333-4444-555555555555'];
  const answer = (body: unknown): Answer => ({ status: 200, contentType: 'application/json', body });
  const scenarioOf = (...bodies: unknown[]): Scenario => ({
    id: '001',
    title: '',
    tags: [],
    steps: bodies.map((body) => ({ name: 'get', request: { method: 'GET', path: '/api/v1/namespaces/a/pods/b' }, expect: answer(body) })),
  });

  test('keep the committed tokens, and a new value gets a new token', () => {
    const committed = scenarioOf({ note: 'made' }, { uid: '<uid:4>' });
    const answers = [{ note: `made ${UID}` }, { uid: UID, owner: OTHER_UID, at: '2027-01-02T03:04:05Z' }].map(answer);
    expect(withAnswers(committed, answers)).toEqual(
      scenarioOf({ note: 'made <uid:4>' }, { uid: '<uid:4>', owner: '<uid:5>', at: '<time>' }),
    );
  });

  test('differ if an update that changed nothing now writes a new version', () => {
    const pod = (resourceVersion: string): unknown => ({ metadata: { resourceVersion } });
    const committed = scenarioOf(pod('<rv:1>'), pod('<rv:1>'));
    expect(scenarioDifferences(committed, withAnswers(committed, [pod('7'), pod('7')].map(answer)))).toEqual([]);
    expect(scenarioDifferences(committed, withAnswers(committed, [pod('7'), pod('8')].map(answer)))).toMatchObject([
      { kind: 'Pod', field: 'metadata.resourceVersion', recorded: '<rv:1>', new: '<rv:2>' },
    ]);
  });

  test("are set apart only if OpenShift's volume source explains the whole difference", () => {
    const refusal = (line: number, change: string): Scenario =>
      scenarioOf({ message: `Forbidden\n@@ -${line},7 +${line},7 @@\n+ ${change}` });
    const reasonFor = (fresh: Scenario): string | undefined => scenarioDifferences(refusal(118, 'a'), fresh)[0]?.setUpReason;
    expect(reasonFor(refusal(100, 'a'))).toContain('OpenShift');
    expect(reasonFor(refusal(100, 'b'))).toBeUndefined();
    expect(reasonFor(refusal(101, 'a'))).toBeUndefined();
  });
});

describe("kubectl's output", () => {
  const command = (stdout: string): Command => ({
    recording: { id: 'x', args: ['describe', 'po/web'], exitCode: 0, stdout },
    structure: undefined,
  });

  test('may differ in ages, but not in amounts of CPU', () => {
    expect(commandDifferences(command('web   9m59s   node-1'), command('web   10m   node-1'))).toEqual([]);
    expect(commandDifferences(command('  cpu:  100m'), command('  cpu:  110m'))).toMatchObject([
      { kind: 'Pod', field: 'describe: stdout, cpu' },
    ]);
  });

  test("shows the frozen cluster's times as they were recorded, and leaves other dates alone", () => {
    const clock = new ShiftedClock('2026-11-20T13:00:00Z', Date.parse('2027-01-02T10:00:00Z'));
    expect(clock.moveForward('2026-11-19T13:00:05.250000Z')).toBe('2027-01-01T10:00:05.250000Z');
    expect(clock.moveBack('Fri, 01 Jan 2027 10:00:05 +0000, built 2026-12-30T01:00:00Z, now 2027-01-02 10:01:00')).toBe(
      'Thu, 19 Nov 2026 13:00:05 +0000, built 2026-12-30T01:00:00Z, now 2026-11-20 13:01:00',
    );
  });
});

test('the report counts cases by kind and field, and lists the set-up and unplayable cases apart', () => {
  const difference = { kind: 'Pod', field: 'spec.x', recorded: 'a|b', new: undefined };
  const differences = [
    { ...difference, case: '1' },
    { ...difference, case: '1' },
    { ...difference, case: '2' },
    { ...difference, case: '3', setUpReason: 'Another port.' },
  ];
  const unplayable = [{ case: '5', reason: 'It hangs.' }];
  const report = reportOf({ programs: [], only: undefined, suites: { api: { played: ['1', '2', '3', '4'], differences, unplayable } } });

  expect(report).toContain('| api | 4 | 2 | 1 | 1 |');
  expect(report).toContain('| `spec.x` | 2 | 1 | `a\\|b` | absent |');
  expect(report).toMatch(/Another port\.[^#]*`Pod spec\.x` \| 1 \| 3 /);
  expect(report).toContain('- 5: It hangs.');
});

test.each([
  [['--suite', 'scheduler'], 'There is no suite "scheduler"'],
  [['--only', '001,'], '--only needs the beginning of a case id'],
  [['--out', '.'], 'would overwrite the committed recordings'],
  [['--sweet'], "Unknown option '--sweet'"],
])('the arguments %j are refused', (args, message) => {
  expect(() => parseOptions(args)).toThrow(message);
});
