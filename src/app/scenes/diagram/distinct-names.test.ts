import { expect, test } from 'vitest';
import { distinctForms, distinctNames } from './distinct-names.ts';

const forms = (names: readonly string[], letters: number): readonly string[] => [...distinctNames(names, letters).values()];

test('a name that fits stays whole', () => {
  expect(forms(['node-1', 'node-2'], 6)).toEqual(['node-1', 'node-2']);
});

test('a shared domain goes first, and then a shared start', () => {
  const names = ['ip-10-0-1-23.ec2.internal', 'ip-10-0-2-57.ec2.internal'];
  expect(forms(names, 16)).toEqual(['ip-10-0-1-23…', 'ip-10-0-2-57…']);
  expect(forms(names, 10)).toEqual(['…0-0-1-23…', '…0-0-2-57…']);
});

test('names that differ in two places keep both', () => {
  const names = ['blue', 'gray'].flatMap((pool) => [0, 1].map((i) => `aks-${pool}-31415926-vmss00000${i}`));
  expect(forms(names, 10)).toEqual(['…blue…0000', '…blue…0001', '…gray…0000', '…gray…0001']);
});

test('every form of a name keeps the part that differs', () => {
  const names = ['gke-shop-default-pool-3f9a1c2e-k7xq', 'gke-shop-default-pool-3f9a1c2e-m2zd'];
  const own = distinctForms(names[0]!, names);
  expect(own[0]).toBe(names[0]);
  expect(own.filter(({ length }) => length >= 5).every((form) => form.endsWith('k7xq'))).toBe(true);
  expect(own.at(-1)!.length).toBeLessThan(5);
});

test.each([9, 12, 20])('300 names stay distinct in %i letters', (letters) => {
  const names = Array.from({ length: 300 }, (_, i) => `ip-10-0-${i % 7}-${i}.eu-west-1.compute.internal`);
  expect(new Set(forms(names, letters).filter((form) => form.length <= letters)).size).toBe(300);
});
