import { expect, test } from 'vitest';
import type { NodeSettings } from '#protocol/index.ts';
import { type NodeEdit, nodesWithEdits } from './node-edits.ts';
import { nodeTextWithEdits, nodesWithTexts, podTextWithEdits, writtenRequests } from './yaml-edits.ts';

const POD = `kind: Pod
spec:
  # stays
  containers:
    - {name: main, resources: {requests: {cpu: 500m}}}
    - {name: side, resources: {requests: {cpu: 100m, memory: 1Gi}}}
`;
const NODE = 'kind: Node\nmetadata: {name: a, labels: {disk: hdd}}\nspec: {taints: [{key: old, effect: NoSchedule}]}\n';
const SETTINGS: NodeSettings = {
  name: 'a',
  labels: {},
  taints: [],
  isCordoned: false,
  machine: { name: 'a', zone: '', cpu: '4', memory: '8Gi', pods: 110 },
  requested: { cpu: 0, memory: 0 },
};

test('a slider and a rule change the pod that the user has written', () => {
  expect(writtenRequests(POD)).toEqual({ cpu: 600, memory: 2 ** 30 });
  expect(podTextWithEdits(POD, {}, [])).toBe(POD);

  const edited = podTextWithEdits(POD, { cpu: 2000 }, [{ type: 'add', kind: 'selects', text: 'disk=ssd' }]);
  expect(writtenRequests(edited)).toEqual({ cpu: 2000, memory: 2 ** 30 });
  expect(edited).toContain('disk: ssd');
});

test('a node’s text and its edits on the picture agree', () => {
  const [before = SETTINGS] = nodesWithTexts([SETTINGS], [{ name: 'a', text: NODE }]);
  expect(before).toMatchObject({ labels: { disk: 'hdd' }, taints: ['old:NoSchedule'] });
  expect(nodeTextWithEdits(NODE, before, before)).toBe(NODE);

  const edits: readonly NodeEdit[] = [
    { type: 'toggle', node: 'a', tag: 'labels', text: 'disk=yes' },
    { type: 'toggle', node: 'a', tag: 'taints', text: 'old:NoSchedule' },
    { type: 'toggle', node: 'a', tag: 'taints', text: 'team=a:NoSchedule' },
    { type: 'cordon', node: 'a', isCordoned: true },
    { type: 'resize', node: 'a', resource: 'cpu', quantity: '8' },
  ];
  const [after = SETTINGS] = nodesWithEdits([before], edits);
  const text = nodeTextWithEdits(NODE, before, after);

  expect(nodesWithTexts([SETTINGS], [{ name: 'a', text }])).toMatchObject([
    { labels: { disk: 'yes' }, taints: ['team=a:NoSchedule'], isCordoned: true },
  ]);
  expect(text).toContain('cpu: "8"');
});

test.each(['', 'spec: [', 'spec: *nothing', 'metadata: {}\nspec: {containers: 3, taints: 3}'])('%j is left as it is', (text) => {
  expect(podTextWithEdits(text, { cpu: 100 }, [])).toBe(text);
  expect(nodesWithTexts([SETTINGS], [{ name: 'a', text }])).toEqual([SETTINGS]);
});
