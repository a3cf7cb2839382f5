// Applies files that the cluster refuses, and follows the editor's advice.
import { readFileSync } from 'node:fs';
import { beforeAll, describe, expect, test } from 'vitest';
import { parseAllDocuments } from 'yaml';
import { PageTerminal } from '#testing/page-terminal.ts';
import { StoryPlayer, apply, captionFaults } from '#testing/story.ts';
import { remedyFor } from '../remedies.ts';
import { locateProblems } from './locate-problems.ts';
import { adviceAt } from './advice.ts';
import type { Advice } from './documents.ts';
import { findMistakes, mistakeAt } from './mistakes.ts';
import { startAdvice } from './testing.ts';

beforeAll(startAdvice);

const player = new StoryPlayer();
const fixture = (name: string): string => readFileSync(new URL(`fixtures/${name}.txt`, import.meta.url), 'utf8');

/** Applies and undoes a text, and returns what the editor says below each of its problems. */
async function adviceOn(text: string): Promise<readonly Advice[]> {
  player.playToOutcome(apply(text));
  const problems = player.model.outputs.at(-1)?.problems ?? [];
  player.send({ type: 'undo' });

  const mistakes = findMistakes(text, problems.length > 0);
  return (await locateProblems([{ id: 'a', name: 'a.yaml', text }], problems)).map(({ problem: { message, field }, range }) => {
    if (!range) throw new Error(`not located: ${message}`);
    return (
      mistakeAt(mistakes, text, range) ?? adviceAt(text, range, message, field) ?? { range, sentence: remedyFor(message, field) ?? message }
    );
  });
}

const TOLERATING = fixture('item-below-empty-list');
const SOUND = TOLERATING.replace(' []', '');

test.each([
  ['an item below []', TOLERATING, 'Remove the [] on line 9', SOUND],
  ['an item below {}', TOLERATING.replace('[]', '{}'), 'Remove the {} on line 9', SOUND],
  ['a field below {}', SOUND.replace('metadata:', 'metadata: {}'), 'Remove the {} on line 3', SOUND],
  ['comments', TOLERATING.replace('[]', '[] # none\n  # yet'), 'Remove the []', TOLERATING.replace('[]', '# none\n  # yet')],
  ['a dash in the column of the key', `${SOUND}  volumes: []\n  - name: a\n`, 'Remove the []', `${SOUND}  volumes:\n  - name: a\n`],
  ['Windows line ends', TOLERATING.replaceAll('\n', '\r\n'), 'Remove the [] on line 9', SOUND.replaceAll('\n', '\r\n')],
  [
    'a neighbour of {} that is indented too far',
    `${SOUND}  nodeSelector: {}\n    volumes:\n    - name: a\n`,
    'volumes belongs under spec',
    `${SOUND}  nodeSelector: {}\n  volumes:\n    - name: a\n`,
  ],
])('one Fix corrects %s', async (_, text, says, fixed) => {
  const [advice] = await adviceOn(text);
  expect(advice?.sentence).toContain(says);
  expect(advice?.mended?.()).toBe(fixed);
  expect(await adviceOn(fixed)).toEqual([]);
});

test('empty values with nothing below them, or inside a text, get no advice', () => {
  const text = `${SOUND}  volumes:
  - emptyDir: {}
    name: a
  - name: b
    emptyDir: {}
  - name: c
  nodeSelector: {}
      # disk: ssd
  subdomain: |
    a: []
      - b
`;
  expect(findMistakes(text, true)).toEqual([]);
});

const PROBED = fixture('probe-without-action');
const objectOf = (kind: string, spec: string, apiVersion = 'v1'): string =>
  `apiVersion: ${apiVersion}\nkind: ${kind}\nmetadata:\n  name: a\nspec: ${spec}\n`;

test.each([
  [PROBED, /startupProbe .* httpGet, tcpSocket, grpc or exec/],
  [PROBED.replace('startup', 'liveness'), /livenessProbe .* httpGet, tcpSocket, grpc or exec/],
  [PROBED.replace(/startupProbe[^]*/, 'lifecycle: {preStop: {}}\n'), /preStop .* exec, httpGet or sleep/],
  [objectOf('PersistentVolume', '{capacity: {storage: 1Gi}, accessModes: [ReadWriteOnce]}'), /needs a source/],
  [objectOf('NetworkPolicy', '{podSelector: {}, ingress: [{from: [{}]}]}', 'networking.k8s.io/v1'), /needs podSelector/],
])('an incomplete field is told what it needs (case %#)', async (text, says) => {
  expect(await adviceOn(text)).toMatchObject([{ sentence: expect.stringMatching(says) }]);
});

test.each([
  [PROBED, { why: 'probeWithoutAction', field: 'startupProbe' }],
  [PROBED.replace(/startupProbe[^]*/, 'lifecycle: {preStop: {}}\n'), { why: 'incompleteField' }],
  [PROBED.replace(/ +image[^]*/, ''), { why: 'requiredField', field: 'spec.containers[0].image' }],
])('the outcome calls only an absent field missing (case %#)', (text, reason) => {
  const frames = player.playToOutcome(apply(text));
  player.send({ type: 'undo' });

  expect(frames.at(-1)?.caption.params).toMatchObject(reason);
  expect(captionFaults(frames)).toEqual([]);
});

const EXPORTED = fixture('exported-cluster-ip');
const [, SERVICE] = parseAllDocuments(EXPORTED).map((document): unknown => document.toJS());

test.each([
  ['a file', EXPORTED],
  ['a file with only clusterIP', EXPORTED.replace(/ {2}clusterIPs:\n.*\n/, '')],
  ['a List in JSON', JSON.stringify({ apiVersion: 'v1', kind: 'List', items: [SERVICE] }, undefined, 4)],
])('one Fix removes the address of another cluster from %s', async (_, text) => {
  const [advice] = await adviceOn(text);
  const fixed = advice?.mended?.() ?? '';

  expect(advice?.sentence).toContain('10.105.31.7 is not available here. Remove clusterIP and clusterIPs');
  expect(text.split('\n')[(advice?.range.startLine ?? 0) - 1]).toContain('clusterIP');
  expect(fixed).toBe(text.replace(/^ *"?clusterIP[^]*?^(?= *"?selector)/m, ''));
  expect(await adviceOn(fixed)).toEqual([]);
});

test("the terminal keeps the real refusal of an address, and names the cluster's range", async () => {
  // This module needs the translations to have started.
  const { adviseOnCommand } = await import('../commands/command.ts');
  const terminal = new PageTerminal();
  const line = 'kubectl apply -f menu.yaml';
  terminal.files.set('menu.yaml', EXPORTED);
  const output = await terminal.type(line);

  expect(output).toContain('the provided network does not match the current range');
  expect((await adviseOnCommand(line, output, terminal.around))?.sentence).toMatch(/Remove clusterIP.* from 10\.96\.0\.0\/16\.$/);
});

const CACHE = `apiVersion: apps/v1
kind: Deployment
metadata:
  name: cache
spec:
  replicas: 1
  selector:
    matchLabels: {app: cache}
  template:
    metadata:
      labels: {app: cache}
    spec:
      containers:
        - name: cache
          image: nginx:1.27
          resources:
            requests: {cpu: 100m, memory: 64Mi}
            limits: {ephemeral-storage: 2Gi}
      volumes:
        - name: files
          emptyDir: {sizeLimit: 1Gi}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: book}
spec:
  accessModes: [ReadWriteOnce]
  resources:
    requests: {storage: 3Gi}
---
apiVersion: v1
kind: ResourceQuota
metadata: {name: team, namespace: kube-public}
spec:
  hard: {requests.cpu: 4}
`;

/** Returns the advice on a slip in a new object, and in one that exists, which kubectl patches. */
async function adviceOnSlip(right: string, written: string): Promise<readonly (Advice | undefined)[]> {
  const text = CACHE.replace(right, written);
  const [created] = await adviceOn(text);
  player.playToOutcome(apply(CACHE));
  const [patched] = await adviceOn(text);
  player.send({ type: 'undo' });
  return [created, patched];
}

const lineOf = (part: string): number => CACHE.split('\n').findIndex((line) => line.includes(part)) + 1;

test.each([
  ['1Gi', '1GB', true],
  ['64Mi', '64 mb', true],
  ['100m', '100 m', true],
  ['2Gi', '2gi', true],
  ['3Gi', '3g', true],
  ['cpu: 4', 'cpu: 4 cores', true],
  ['1Gi', 'one', false],
  ['replicas: 1', 'replicas: one', false],
])('%s written as %s is blamed on its own line', async (right, written, hasFix) => {
  for (const advice of await adviceOnSlip(right, written)) {
    expect(advice?.range.startLine).toBe(lineOf(right));
    expect(advice?.mended?.()).toBe(hasFix ? CACHE : undefined);
  }
});

test.each([
  ['strategy.rollingUpdate.maxUnavailable: 0', 'strategy:\n    rollingUpdate:\n      maxUnavailable: 0'],
  ['spec.paused: true', undefined],
])('the key of %s is explained as a path', async (line, nested) => {
  for (const advice of await adviceOnSlip('replicas: 1', line)) {
    expect(advice).toMatchObject({ range: { startLine: lineOf('replicas') }, sentence: expect.stringContaining('is a path') });
    expect(advice?.mended?.()).toBe(nested && CACHE.replace('replicas: 1', nested));
  }
});

const DIARY = `apiVersion: v1
kind: ConfigMap
metadata:
  name: settings
data:
  color: green
  size: large
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: diary
spec:
  selector:
    matchLabels:
      app: diary
  template:
    metadata:
      labels:
        app: diary
    spec:
      containers:
        - name: diary
          image: nginx
          args: [nginx]
          ports:
            - containerPort: 80
      volumes:
        - name: pages
          persistentVolumeClaim:
            claimName: book
        - name: settings
          configMap:
            name: settings
`;

describe.each(['a new object', 'an existing object'])('a single value in place of fields or a list, in %s', (state) => {
  test.each([
    ['color: green\n  size: large', 'color:green\n  size:large', 6, 'needs a space'],
    ['\n            claimName: book', ' book', 30, 'claimName: book'],
    ['claimName: book', 'book', 31, 'claimName: book'],
    ['\n            name: settings', ' settings', 33, 'name: settings'],
    ['[nginx]', 'nginx', 25, 'args is a list'],
  ])('is found at its line, and one Fix corrects it (case %#)', async (right, wrong, line, says) => {
    if (state === 'an existing object') player.playToOutcome(apply(DIARY));
    const [advice] = await adviceOn(DIARY.replace(right, wrong));
    if (state === 'an existing object') player.send({ type: 'undo' });

    expect(advice?.sentence).toContain(says);
    expect(advice?.range.startLine).toBe(line);
    expect(advice?.mended?.()).toBe(DIARY);
  });
});

test('a port without its field is given one', async () => {
  const [advice] = await adviceOn(DIARY.replace('containerPort: 80', '80'));
  expect(advice?.mended?.()).toBe(DIARY);
});
