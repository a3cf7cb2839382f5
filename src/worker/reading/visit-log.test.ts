import { expect, test } from 'vitest';
import { marksOf } from './visit-log.ts';

/** Each run ends ten seconds after the one before. A negative count is a run of failures. */
function strip(counts: readonly number[], sinceUs = 0) {
  const runs = counts.map((count, index) => ({ hasFailed: count < 0, count: Math.abs(count), endUs: (index + 1) * 10e6 }));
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
