import { expect, test } from 'vitest';
import { Arrivals } from './arrivals.ts';

test('a message does not overtake the one that was sent to the same receiver before it', () => {
  const arrivals = new Arrivals();
  expect(arrivals.reserve(3, 100)).toBe(100);
  expect(arrivals.reserve(3, 80)).toBe(100);
  expect(arrivals.reserve(4, 80)).toBe(80);
  expect(arrivals.reserve(3, 120)).toBe(120);
});

test('tracks in-flight messages for low and high receiver ids', () => {
  const arrivals = new Arrivals();
  const sent = [5000, 0, 129, 7].map((to, i) => [to, 10 * (i + 1)] as const);
  for (const [to, atUs] of sent) arrivals.reserve(to, atUs);
  expect([...arrivals.after(20)]).toEqual([
    [7, 40],
    [129, 30],
  ]);
  expect(arrivals.after(40).size).toBe(0);
});
