import { expect, test } from 'vitest';
import type { ProgramProcess } from '../../linux/process.ts';
import { formatAge, formatSize } from './human-units.ts';

test('sizes have three significant digits', () => {
  expect([0, 999, 1234, 999_999, 2.5e12].map((bytes) => formatSize(bytes))).toEqual(['0B', '999B', '1.23kB', '1000kB', '2500GB']);
});

test.each([
  [0, 'Less than a second'],
  [1, '1 second'],
  [119, 'About a minute'],
  [3599, '59 minutes'],
  [5399, 'About an hour'],
  [5400, '2 hours'],
  [171_000, '2 days'],
  [1_207_800, '2 weeks'],
])('an age of %i seconds reads "%s"', (seconds, text) => {
  expect(formatAge({ startedUnixUs: 0, nowUs: seconds * 1e6 } as ProgramProcess, 0)).toBe(`${text} ago`);
});
