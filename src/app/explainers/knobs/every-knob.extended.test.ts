import { expect, test } from 'vitest';
import { knobProblems } from '#testing/knobs.ts';
import { readExplainers } from '../../../../tools/explainer-files.ts';

const SEED = Number(process.env['KNOB_SEED'] ?? 1);

test.each(readExplainers().filter(({ stops }) => stops.some(({ knobSet }) => knobSet)))(
  'every knob of $id runs at both ends and at seeded values, and its turn can be solved',
  { timeout: 180_000 },
  async (explainer) => {
    expect(await knobProblems(explainer, SEED)).toEqual([]);
  },
);
