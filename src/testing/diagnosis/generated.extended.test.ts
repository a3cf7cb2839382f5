// Generated applications with one mistake or none. DIAGNOSIS_SEEDS=1-300 runs more seeds. A failure prints its file.
import { describe, expect, onTestFailed, test } from 'vitest';
import { callTrialsOf, trialsOf } from './generated-checks.ts';

const SEEDS = process.env['DIAGNOSIS_SEEDS'];
/** The last seeds have rarer mistakes: a loop that calls localhost, and one that runs a program that its image lacks. */
const MISTAKE_SEEDS = SEEDS ? [SEEDS] : ['1-40', '184', '225', '293'];

describe.each([
  ['any mistake', MISTAKE_SEEDS.flatMap(trialsOf)],
  ['a broken call', callTrialsOf(SEEDS ?? '1-50')],
])('%s', (_kind, trials) => {
  test.each(trials)('%s', (_title, { text, run }) => {
    onTestFailed(() => console.error(text));
    expect(run()).toEqual([]);
  });
});
