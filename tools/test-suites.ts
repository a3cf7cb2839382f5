/** Divides the test files between `npm test` and `npm run test:extended`, which name their suite in `TEST_SUITE`. */
import { basename } from 'node:path';

/** The browser tests of `npm test`. */
const MAIN_JOURNEYS: readonly string[] = [
  'first-minute.spec.ts',
  'main-job.spec.ts',
  'story.spec.ts',
  'lessons.spec.ts',
  'start-up.spec.ts',
];

function suiteOf(path: string): 'main' | 'extended' {
  if (path.endsWith('.spec.ts')) return MAIN_JOURNEYS.includes(basename(path)) ? 'main' : 'extended';
  return /\.extended\.test\.tsx?$/.test(path) ? 'extended' : 'main';
}

/** Whether a test file is part of this run. If no suite is named, every file is. */
export function isInSelectedSuite(path: string): boolean {
  const selected = process.env['TEST_SUITE'];
  return !selected || selected === suiteOf(path);
}
