import { expect, test } from 'vitest';
import { marksOf } from './visit-log.ts';

/** Ten visits end in each second. A negative count is a run of failures. */
function strip(counts: readonly number[], sinceUs = 0) {
  const runs = counts.map((count, index) => ({
    hasFailed: count < 0,
    count: Math.abs(count),
    endUs: counts.slice(0, index + 1).reduce((sum, each) => sum + Math.abs(each) * 100_000, 0),
  }));
  return marksOf(runs, sinceUs)
    .map((mark) => (mark === 'failed' ? 'x' : '|'))
    .join('');
}

test('the marks keep a short outage in sight, until an action begins after it', () => {
  expect(strip([3])).toBe('|||');
  expect(strip([200, -5, 70])).toBe('||||||xxx|||||||');
  expect(strip([200, -1, 1, -2, 1])).toBe('|||||||||||x|xx|');
  expect(strip([200, -5, 70], 25e6)).toBe('||||||||||||||||');
});

test('while failures come and go, the crosses have their true share of the marks', () => {
  const crosses = (run: number[]) => strip([200, ...Array.from({ length: 30 }, () => run).flat()]).match(/x/g)?.length;

  expect([crosses([8, -4]), crosses([2, -1]), crosses([-12, 4])]).toEqual([6, 6, 12]);
});

test('a long outage fills the strip, and so does a long time after it', () => {
  expect(strip([200, -779])).toBe('xxxxxxxxxxxxxxxx');
  expect(strip([200, -779, 1200])).toBe('||||||||||||||||');
});
