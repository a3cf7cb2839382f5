// Generated applications with one weakness or none. TRIAL_SEEDS=1-200 runs more seeds. A failure prints its file.
import { expect, onTestFailed, test } from 'vitest';
import { seedsIn } from '../diagnosis/generated-checks.ts';
import { generatedCase, sturdyCase } from './generated-checks.ts';
import { PLANTED_WEAKNESSES } from './weaknesses.ts';

const ASKED = process.env['TRIAL_SEEDS'];
const SEEDS = seedsIn(ASKED ?? `1-${PLANTED_WEAKNESSES.length + 1}`);
const STURDY_SEEDS = SEEDS.filter((seed) => seed % 10 === 0);

test.each([...SEEDS.map((seed) => generatedCase(seed, ASKED !== undefined)), ...STURDY_SEEDS.map(sturdyCase)])(
  '%s',
  (_title, { text, run }) => {
    onTestFailed(() => console.error(text));
    expect(run()).toEqual([]);
  },
);
