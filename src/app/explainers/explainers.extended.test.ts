import { expect, test } from 'vitest';
import { StopPictures } from '#testing/cluster-picture/one-scene.ts';
import { placementNoteCodes, playProblems } from '#testing/explainers.ts';
import { knobProblems } from '#testing/knobs.ts';
import { readExplainers } from '../../../tools/explainer-files.ts';

/** The notes about placement rules that an explainer shows on purpose. */
const SHOWN_NOTES: Readonly<Record<string, readonly string[]>> = {
  affinity: ['placementPreference'],
  spread: ['spreadAfterRollout', 'spreadAfterRemoval'],
};

test.each(readExplainers())(
  'every stop and choice of $id reaches its goal, no sound rule gets a note, and nothing moves',
  async (explainer) => {
    const notes = new Set<string | undefined>();
    const pictures = new StopPictures(explainer);
    const problems = await playProblems(explainer, async (_place, recorder, cluster) => {
      await pictures.note(recorder, cluster);
      for (const code of await placementNoteCodes(cluster)) notes.add(code);
    });

    expect(problems).toEqual([]);
    expect([...notes]).toEqual(SHOWN_NOTES[explainer.id] ?? []);
    expect(explainer.plan && pictures.movesWith(explainer.plan), `Run npm run plans -- ${explainer.id}`).toEqual([]);
  },
);

const SEED = Number(process.env['KNOB_SEED'] ?? 1);

test.each(readExplainers().filter(({ stops }) => stops.some(({ knobSet }) => knobSet)))(
  'every knob of $id runs at both ends and at seeded values, and its turn can be solved',
  { timeout: 180_000 },
  async (explainer) => {
    expect(await knobProblems(explainer, SEED)).toEqual([]);
  },
);
