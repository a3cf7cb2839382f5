import { beforeAll, describe, expect, test } from 'vitest';
import { WorldHost } from '../../host.ts';
import type {
  Answer,
  AttemptAnswer,
  AttemptsAnswer,
  EditedAttemptAnswer,
  EditedAttemptQuery,
  Query,
  Update,
  UserInput,
} from '#protocol/index.ts';

const NONE = { isAtAttempt: true, isRecreated: false, nodeTexts: [], nodes: [], configuration: undefined, weights: {}, disabled: [] };
const pod = (name: string, cpu: string, extra = ''): string => `apiVersion: v1
kind: Pod
metadata:
  name: ${name}
  labels: {app: web}
spec:
${extra}  containers:
  - name: main
    image: nginx:1.29
    resources: {requests: {cpu: "${cpu}", memory: 1Gi}}
`;

let host: WorldHost;
const ask = <T extends Answer['type']>(query: Query & { readonly type: T }): Extract<Answer, { readonly type: T }> => {
  const reply = host.handle({ type: 'query', query });
  if (reply.type !== query.type) throw new Error(`${query.type} was answered with ${reply.type}`);
  // Replies to the page must survive structured cloning.
  return structuredClone(reply) as Extract<Answer, { readonly type: T }>;
};
const submitInput = (input: UserInput): void => {
  const reply = host.handle({ type: 'input', input });
  if (reply.type === 'failure') throw new Error(`${reply.what}: ${reply.detail}`);
  host.handle({ type: 'step', granularity: 'quiet', background: false, horizonUs: 60_000_000 });
};
const apply = (text: string): void => submitInput({ type: 'kubectl', args: ['apply', '-f', 'x.yaml'], files: [{ name: 'x.yaml', text }] });
const attempts = (key: string): AttemptsAnswer => ask({ type: 'attempts', pod: key, limit: 20 });
const newest = (key: string): number => attempts(key).attempts[0]?.messageId ?? 0;
const table = (messageId: number): NonNullable<AttemptAnswer['found']> => {
  const { found } = ask({ type: 'attempt', messageId });
  if (!found) throw new Error(`message ${messageId} was no attempt`);
  return found;
};
const whatIf = (messageId: number, edits: Partial<EditedAttemptQuery>): EditedAttemptAnswer =>
  ask({ type: 'editedAttempt', messageId, pod: JSON.stringify(table(messageId).pod), ...NONE, ...edits });
const state = (): Update => host.fullUpdate();

beforeAll(() => {
  const nodes = ['a', 'b', 'c'].map((zone) => ({ name: `node-${zone}`, cpu: '4', memory: '8Gi', pods: 110, zone }));
  host = new WorldHost({ seed: 1, nodes, options: {} });
  apply(pod('one', '2'));
  apply(pod('two', '1'));
  apply(pod('big', '16'));
});

test('recomputing an attempt gives the original result without moving the playhead', () => {
  const before = state();
  const {
    attempts: [summary],
  } = attempts('default/two');
  const found = table(summary?.messageId ?? 0);
  expect(found.attempt).toMatchObject({ outcome: 'scheduled', pod: 'default/two', node: summary?.node, feasibleNodes: 3 });
  expect(found.attempt.detail?.score).toHaveLength(3);
  expect(found.nodes.map(({ name }) => name).toSorted()).toEqual(['node-a', 'node-b', 'node-c']);
  const after = state();
  expect([after.position, after.nowUs, after.pods]).toEqual([before.position, before.nowUs, before.pods]);
});

test("reports the pod's requests and each node's free resources before the attempt", () => {
  apply(
    pod(
      'choosy',
      '1',
      `  nodeSelector: {topology.kubernetes.io/zone: b}
  tolerations: [{key: team, operator: Exists}]
  topologySpreadConstraints: [{maxSkew: 2, topologyKey: kubernetes.io/hostname, whenUnsatisfiable: ScheduleAnyway, labelSelector: {matchLabels: {app: web}}}]
  affinity:
    nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms: [{matchExpressions: [{key: disk, operator: DoesNotExist}]}]}}
    podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: db}}}]}
`,
    ),
  );
  const { requests, asks, nodes } = table(newest('default/choosy'));
  expect(requests).toEqual({ cpu: 1000, memory: 2 ** 30 });
  expect(asks).toEqual([
    { kind: 'selects', texts: ['topology.kubernetes.io/zone=b', '!disk'] },
    { kind: 'tolerates', texts: ['team'] },
    { kind: 'spreads', texts: ['kubernetes.io/hostname: maxSkew 2, ScheduleAnyway'] },
    { kind: 'away', texts: ['app=db (kubernetes.io/hostname)'] },
  ]);
  expect(nodes.find(({ zone }) => zone === 'b')).toMatchObject({
    cpu: { all: 4000 },
    taints: [],
    labels: { 'topology.kubernetes.io/zone': 'b', disk: '' },
  });
  // The two pods scheduled earlier request 3 CPUs in total, and both match the spread selector.
  expect(nodes.reduce((sum, { cpu }) => sum + cpu.all - cpu.free, 0)).toBe(3000);
  expect(nodes.reduce((sum, { counted }) => sum + (counted['app=web'] ?? 0), 0)).toBe(2);
  expect(nodes.map(({ counted }) => counted['app=db'])).toEqual([0, 0, 0]);
});

test('lists every attempt with the reason why the pod was requeued', () => {
  const { attempts: list, place } = attempts('default/big');
  expect(list.at(-1)).toMatchObject({ attempts: 1, wokenBy: 'UnscheduledPodAdd', outcome: 'unschedulable', nodes: 3, feasible: 0 });
  expect(place).toMatchObject({ place: 'unschedulable', plugins: ['NodeResourcesFit'] });
});

describe('what-if edits', () => {
  test('a smaller request fits, and the cluster is unchanged', () => {
    const id = newest('default/big');
    expect(whatIf(id, { pod: pod('big', '1') }).found?.attempt).toMatchObject({ outcome: 'scheduled' });
    expect(table(id).attempt.outcome).toBe('unschedulable');
  });

  test('later pods count now, but not at the attempt', () => {
    const id = newest('default/one');
    const feasible = (isAtAttempt: boolean) => whatIf(id, { isAtAttempt, pod: pod('one', '3500m') }).found?.attempt.feasibleNodes;
    expect(feasible(true)).toBe(3);
    expect(feasible(false)).toBeLessThan(3);
  });

  test('a taint excludes the winning node', () => {
    const id = newest('default/two');
    const winner = table(id).attempt.node ?? '';
    const text = `apiVersion: v1\nkind: Node\nmetadata: {name: ${winner}, labels: {topology.kubernetes.io/zone: a}}\nspec:\n  taints: [{key: team, value: a, effect: NoSchedule}]\n`;
    const attempt = whatIf(id, { nodeTexts: [{ name: winner, text }] }).found?.attempt;
    expect(attempt?.node).not.toBe(winner);
    expect(attempt?.detail?.filter?.find((row) => row.node === winner)?.first).toMatchObject({ plugin: 'TaintToleration' });
  });

  test('weights and plugins can be changed', () => {
    const id = newest('default/two');
    const attempt = whatIf(id, { weights: { NodeResourcesFit: 10 }, disabled: ['ImageLocality'] }).found?.attempt;
    expect(attempt?.detail?.columns?.find(({ plugin }) => plugin === 'NodeResourcesFit')?.weight).toBe(10);
    expect(attempt?.detail?.columns?.some(({ plugin }) => plugin === 'ImageLocality')).toBe(false);
  });

  test.each([
    ['pod', { pod: 'apiVersion: v1\nkind: Pod\nspec: [' }, ''],
    ['pod', { pod: pod('big', '1', '  nodeSelektor: {a: b}\n') }, ''],
    ['pod', { pod: pod('big', '-1') }, 'spec.containers[0].resources.requests'],
    [
      'configuration',
      { configuration: 'profiles: [{schedulerName: a, plugins: {score: {enabled: [{name: Nope}]}}}]' },
      'profiles[0].plugins.score.enabled[0].name',
    ],
  ] as const)('an error in the %s is reported', (where, edits, field) => {
    const { problems, found } = whatIf(newest('default/big'), edits);
    expect(found).toBeUndefined();
    expect(problems[0]).toMatchObject({ where, field: expect.stringContaining(field) as string });
  });
});

describe('the scheduler configuration', () => {
  test('an invalid one is rejected with its field path, and the current one is kept', () => {
    const reply = host.handle({ type: 'input', input: { type: 'schedulerConfigure', yaml: 'percentageOfNodesToScore: 200' } });
    expect(reply).toEqual({
      type: 'failure',
      what: 'invalidConfiguration',
      detail: 'percentageOfNodesToScore: Invalid value: 200: not in valid range [0-100]',
    });
    expect(ask({ type: 'configuration', yaml: 'percentageOfNodesToScore: 200' }).problems).toMatchObject([
      { field: 'percentageOfNodesToScore', line: 1 },
    ]);
    const nested =
      'parallelism: 3\nprofiles:\n- schedulerName: a\n- schedulerName: b\n  plugins:\n    score:\n      enabled:\n      - weight: 2\n        name: Nope';
    expect(ask({ type: 'configuration', yaml: nested }).problems).toMatchObject([
      { field: 'profiles[1].plugins.score.enabled[0].name', line: 9 },
    ]);
  });

  test('a valid one applies from the next attempt, and is saved in the session', () => {
    submitInput({ type: 'schedulerConfigure', yaml: 'profiles: [{plugins: {score: {enabled: [{name: NodeResourcesFit, weight: 50}]}}}]' });
    apply(pod('later', '1'));
    expect(table(newest('default/later')).weights['NodeResourcesFit']).toBe(50);
    expect(table(newest('default/two')).weights['NodeResourcesFit']).toBe(1);
    const saved = host.handle({ type: 'save' });
    expect(saved.type === 'saved' && saved.session.inputs.at(-2)?.input.type).toBe('schedulerConfigure');
  });
});
