import { describe, expect, it } from 'vitest';
import { formatMarkdown, formatTable, formatValue, checkLimit, mergeGroups, parseReading, percentile } from './lib.ts';
import type { Benchmark, Row } from './lib.ts';

const fast: Benchmark = { name: 'fast', unit: 's', limit: 2, better: 'lower', run: () => 1 };
const many: Benchmark = { name: 'many', unit: '/s', limit: 1000, better: 'higher', run: () => 1 };
const free: Benchmark = { name: 'free', unit: 's', better: 'lower', run: () => 1 };

describe('benchmark results', () => {
  it('compares with the limit in the direction that is better', () => {
    expect([checkLimit(fast, 2).ok, checkLimit(fast, 2.1).ok, checkLimit(many, 1000).ok, checkLimit(many, 999).ok]).toEqual([
      true,
      false,
      true,
      false,
    ]);
  });
  it('passes when there is no limit', () => {
    expect(checkLimit(free, 1e9)).toEqual({ name: 'free', value: 1e9, unit: 's', limit: null, ok: true });
  });
  it('misses the limit when a benchmark’s process reports no number', () => {
    const { value, further } = parseReading(JSON.stringify({ value: 0, further: [{ ...fast, value: NaN }] }));
    expect([value, ...further.map((row) => checkLimit(row, row.value).ok)]).toEqual([0, false]);
  });
});

describe('groups', () => {
  const merged = (rows: readonly Row[]): readonly string[] => mergeGroups(rows).map(({ name, value }) => `${name} ${value}`);

  it('become one row with the worst value, in the place of the first', () => {
    const rows: readonly Row[] = [
      { ...fast, group: 'times', value: 1 },
      { ...free, value: 7 },
      { ...many, group: 'rates', value: 2000 },
      { ...fast, group: 'times', value: 3 },
      { ...many, group: 'rates', value: 500 },
    ];
    expect(merged(rows)).toEqual(['times 3', 'free 7', 'rates 500']);
  });

  it('do not hide a benchmark that failed', () => {
    expect(merged([1, NaN].map((value) => ({ ...fast, group: 'times', value })))).toEqual(['times NaN']);
  });
});

describe('percentiles', () => {
  it.each([
    [50, 3],
    [95, 5],
    [20, 1],
    [21, 2],
  ])('the %dth of five values', (percent, value) => {
    expect(percentile([5, 1, 4, 2, 3], percent)).toBe(value);
  });
});

describe('the table', () => {
  const better = new Map([fast, many, free].map((each) => [each.name, each.better]));
  const results = [checkLimit(fast, 1.2345), checkLimit(many, 12), checkLimit(free, 123_456)];

  it('marks a missed target in Markdown', () => {
    expect(formatMarkdown(results, better).split('\n').slice(2)).toEqual([
      '| fast | s | ≤ 2 | 1.23 |',
      '| many | /s | ≥ 1,000 | 12 ✗ |',
      '| free | s |  | 123,456 |',
    ]);
  });
  it('is aligned', () => {
    expect(formatTable(results, better)).toBe(
      [
        '   benchmark    value  unit    limit',
        '✓  fast          1.23  s         ≤ 2',
        '✗  many            12  /s    ≥ 1,000',
        '   free       123,456  s',
      ].join('\n'),
    );
  });
  it.each([
    [0.012345, '0.0123'],
    [1234.5, '1,235'],
    [99.96, '100'],
    [Infinity, 'Infinity'],
  ])('shows %d as %s', (value, text) => {
    expect(formatValue(value)).toBe(text);
  });
});
