import { expect, test } from 'vitest';
import type { NodeSettings } from '#protocol/index.ts';
import { labelValue, qualifiedName } from '#sim/api/validation/names.ts';
import { type NodeEdit, nodeChanges } from './node-edits.ts';
import { readTypedTag } from './typed-tags.ts';

const NODE: NodeSettings = {
  name: 'node-1',
  labels: { disk: 'hdd' },
  taints: [],
  isCordoned: false,
  machine: { name: 'node-1', zone: 'zone-a', cpu: '4', memory: '8Gi', pods: 110 },
  requested: { cpu: 0, memory: 0 },
};
const taint = (node: string): NodeEdit => ({ type: 'toggle', node, tag: 'taints', text: 'team=a:NoSchedule' });

test('a machine of another size lists the taints, labels and cordon that change with it', () => {
  const [change] = nodeChanges(
    [NODE],
    [
      taint('node-1'),
      { type: 'resize', node: 'node-1', resource: 'cpu', quantity: '8' },
      { type: 'toggle', node: 'node-1', tag: 'labels', text: 'disk=hdd' },
      { type: 'cordon', node: 'node-1', isCordoned: true },
    ],
  );

  expect(change?.commands).toEqual([]);
  expect(change?.registered).toEqual(['− labels: disk=hdd', '+ taints: team=a:NoSchedule', '+ unschedulable: true']);
});

test('a new machine lists only the labels and taints that the user has given it', () => {
  const [change] = nodeChanges([NODE], [{ type: 'add', node: 'node-2', zone: 'zone-b' }, taint('node-2')]);

  expect(change?.registered).toEqual(['+ taints: team=a:NoSchedule']);
});

test.each([
  ['labels', 'disk', 'notation', 'disk'],
  ['labels', '=ssd', 'notation', '=ssd'],
  ['labels', 'disk=two words', 'value', 'two words'],
  ['labels', 'disk=-bad-', 'value', '-bad-'],
  ['labels', 'my disk=ssd', 'key', 'my disk'],
  ['labels', 'Example.com/disk=ssd', 'prefix', 'Example.com'],
  ['labels', `disk=${'a'.repeat(64)}`, 'length', 'a'.repeat(64)],
  ['taints', 'team=a b', 'value', 'a b'],
  ['taints', 'team=a:Never', 'effect', 'Never'],
] as const)('of the %s, %s is refused for its %s', (tag, typed, code, part) => {
  expect(readTypedTag(tag, typed).mistake).toEqual({ code, part });
});

test('a label is accepted exactly if the API server accepts it', () => {
  const parts = ['a', 'A1', 'a.b_c-d', '-a', 'a_', 'a b', '磁盘', 'a.io/b', 'A.io/b', 'a..io/b', '/b', 'a/', 'a/b/c', 'a'.repeat(64)];
  const pairs = parts.flatMap((key) => ['', ...parts].map((value) => [key, value] as const));

  const accepted = pairs.filter(([key, value]) => !readTypedTag('labels', `${key}=${value}`).mistake);
  expect(accepted).toEqual(pairs.filter(([key, value]) => qualifiedName(key).length + labelValue(value).length === 0));
});
