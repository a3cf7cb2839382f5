// More seeds than generated.test.ts takes by default.
import { expect, onTestFailed, test } from 'vitest';
import { callTrialsOf, trialsOf } from './generated-checks.ts';

/** The last seeds have rarer mistakes: a loop that calls localhost, and one that runs a program that its image lacks. */
const SEEDS = ['7-40', '184', '225', '293'];

test.each([...SEEDS.flatMap(trialsOf), ...callTrialsOf('13-50')])('%s', (_title, { text, run }) => {
  onTestFailed(() => console.error(text));
  expect(run()).toEqual([]);
});
