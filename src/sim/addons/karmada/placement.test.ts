import { expect, test } from 'vitest';
import { divideReplicas } from './placement.ts';

test.each([
  [6, [1, 1, 1], [2, 2, 2]],
  [7, [2, 1, 1], [3, 2, 2]],
  [1, [1, 2], [0, 1]],
  [5, [1, 0, 1], [3, 0, 2]],
  [1_000_001, [3, 1], [750_001, 250_000]],
])('divides %i replicas with weights %j into %j', (replicas, weights, shares) => {
  expect(divideReplicas(replicas, weights)).toEqual(shares);
});
