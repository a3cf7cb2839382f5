// Generated applications with one mistake or none. DIAGNOSIS_SEEDS=1-300 runs more seeds. A failure prints its file.
import { describe, expect, onTestFailed, test } from 'vitest';
import { callTrialsOf, trialsOf } from './generated-checks.ts';

const SEEDS = process.env['DIAGNOSIS_SEEDS'];

describe.each([
  ['any mistake', trialsOf(SEEDS ?? '1-6')],
  ['a broken call', callTrialsOf(SEEDS ?? '1-12')],
])('%s', (_kind, trials) => {
  test.each(trials)('%s', (_title, { text, run }) => {
    onTestFailed(() => console.error(text));
    expect(run()).toEqual([]);
  });
});
