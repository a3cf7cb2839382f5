import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { LISTED_FILES, PART_NAMES, listTestFiles, partOf } from './test-suites.ts';

const ALL_FILES = listTestFiles('');

test('the parts together have each test file once', () => {
  expect(PART_NAMES.flatMap((name) => listTestFiles(name)).toSorted()).toEqual(ALL_FILES.toSorted());
});

test('every entry of the list selects a test file', () => {
  const unused = LISTED_FILES.filter(({ start, name }) => !ALL_FILES.some((path) => path.startsWith(start) && partOf(path) === name));
  expect(unused).toEqual([]);
});

test.each([
  ['src/sim/new.test.ts', 'main'],
  ['src/sim/new.extended.test.ts', 'landing'],
  ['e2e/new.spec.ts', 'landing'],
  ['src/server/new.test.ts', 'serve'],
  ['src/server/watch/new.test.ts', 'watch'],
])('a new file %s belongs to the part %s', (path, part) => {
  expect(partOf(path)).toBe(part);
});

test('CONTRIBUTING.md says when to run each part', () => {
  const text = readFileSync(new URL('../CONTRIBUTING.md', import.meta.url), 'utf8');
  expect(PART_NAMES.filter((name) => !text.includes(`\`${name}\``))).toEqual([]);
});
