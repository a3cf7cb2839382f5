import { expect, test } from 'vitest';
import { overflowingTabs } from './tabs.ts';

const ROW = { widths: [100, 100, 100, 100], barWidth: 400, menuWidth: 40 };

test('tabs that just fit need no menu', () => {
  expect(overflowingTabs(ROW, 0, false)).toEqual([]);
});

test('the last tabs make room for the menu', () => {
  expect(overflowingTabs({ ...ROW, barWidth: 399 }, 0, false)).toEqual([3]);
  expect(overflowingTabs(ROW, 0, true)).toEqual([3]);
  expect(overflowingTabs({ ...ROW, barWidth: 320 }, 0, true)).toEqual([2, 3]);
});

test('the current tab never goes into the menu', () => {
  expect(overflowingTabs({ ...ROW, barWidth: 320 }, 3, false)).toEqual([1, 2]);
  expect(overflowingTabs({ ...ROW, barWidth: 50 }, 2, false)).toEqual([0, 1, 3]);
});
