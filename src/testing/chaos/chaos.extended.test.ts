import { expect, it } from 'vitest';
import { Chaos } from './chaos.ts';

/** Each of these once found a bug. `npm run chaos -- SEED` prints what a seed does. */
const SEEDS = [3, 8, 21, 23, 44, 72, 77, 101, 131, 139, 150, 183, 245];

it.each(SEEDS)('a cluster converges after the faults of seed %i', (seed) => {
  expect(new Chaos(seed).run()).toEqual([]);
});

it.each([1, 143])('three control planes stay safe and converge after the faults of seed %i', (seed) => {
  expect(new Chaos(seed, 3).run()).toEqual([]);
});
