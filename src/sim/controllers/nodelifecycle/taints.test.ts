import { describe, expect, it } from 'vitest';
import type { Node, Taint } from '../../api/generated/types.ts';
import { noExecuteEdits, noScheduleEdits } from './taints.ts';

const PREFIX = 'node.kubernetes.io/';

function node(
  conditions: Readonly<Record<string, string>>,
  taints: readonly string[],
  effect: Taint['effect'],
  unschedulable = false,
): Node {
  return {
    apiVersion: 'v1',
    kind: 'Node',
    metadata: { name: 'a' },
    spec: { unschedulable, taints: taints.map((name) => ({ key: PREFIX + name, effect })) },
    status: { conditions: Object.entries(conditions).map(([type, status]) => ({ type, status })) },
  };
}

const words = (edits: ReturnType<typeof noScheduleEdits>): readonly string[] =>
  edits.flatMap(({ verb, taints }) => taints.map(({ key }) => `${verb} ${key.slice(PREFIX.length)}`));

describe('the taints of a node', () => {
  it('follow its conditions in their order, then its cordon, and leave other taints alone', () => {
    const conditions = { PIDPressure: 'True', Ready: 'False', DiskPressure: 'True', MemoryPressure: 'Unknown' };
    const edits = noScheduleEdits(node(conditions, ['disk-pressure', 'memory-pressure', 'other'], 'NoSchedule', true));
    expect(words(edits)).toEqual(['add pid-pressure', 'add not-ready', 'add unschedulable', 'remove memory-pressure']);
  });

  it.each([
    ['True', ['remove unreachable', 'remove not-ready']],
    ['False', ['add not-ready', 'remove unreachable']],
    ['Unknown', ['add unreachable', 'remove not-ready']],
  ])('evict according to Ready %s', (ready, expected) => {
    expect(words(noExecuteEdits(node({}, ['not-ready', 'unreachable'], 'NoExecute'), ready))).toEqual(expected);
  });
});
