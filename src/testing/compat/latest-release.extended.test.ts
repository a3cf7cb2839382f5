// The saved work of the latest release, and the case of each behaviour rule.
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { loadLessonFor } from '#app/lessons/lookup.ts';
import { isOpenedAtLanding, testOpening } from './corpus-suite.ts';
import { LATEST_RELEASE, recordedCommits } from './corpus.ts';
import { testFilesFromPage } from './from-the-page-suite.ts';

test('docs/formats.md lists every recorded release, and the latest one last', () => {
  const [list = ''] = /^The releases are [^]*?\.$/m.exec(readFileSync('docs/formats.md', 'utf8')) ?? [];
  const listed = list.match(/\b[\da-f]{8}\b/g) ?? [];

  expect(listed.toSorted()).toEqual(recordedCommits().toSorted());
  expect(listed.at(-1)).toBe(LATEST_RELEASE);
});

testOpening(isOpenedAtLanding, loadLessonFor);
testFilesFromPage((commit) => commit === LATEST_RELEASE);
