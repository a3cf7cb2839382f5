import { expect, test } from 'vitest';
import { taintsBox } from './taints.ts';

test('taints go below the pods of a node, and give way when the pods need the room', () => {
  const area = { x: 10, y: 70, width: 260, height: 100 };
  expect(taintsBox(area, 1)).toEqual({ x: 10, y: 152, width: 260, height: 18 });
  expect(taintsBox(area, 2)).toBeUndefined();
});
