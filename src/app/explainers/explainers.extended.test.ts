// Plays each explainer once, and checks its goals, notes, pictures and demo in that run.
import { expect, test } from 'vitest';
import { EMPTY_MODEL, applyUpdate } from '#app/scenes/model.ts';
import { chaptersOf, textIn } from '#app/scenes/story/chapters.ts';
import { isAtEnd } from '#app/scenes/story/stops.ts';
import { decodeSession, encodeSession } from '#app/state/share.ts';
import type { SavedSession, StoryFrame } from '#protocol/index.ts';
import { hostDriver } from '#server/host-driver.ts';
import { StopPictures } from '#testing/cluster-picture/one-scene.ts';
import { placementNoteCodes, playExplainer } from '#testing/explainers.ts';
import { isInShare } from '#testing/test-share.ts';
import { readExplainers } from '../../../tools/explainer-files.ts';
import { findClosingProblem } from './closing.ts';
import type { Explainer } from './explainer.ts';
import { plainText } from './markup.ts';

/** The page gives up a jump after as many steps. */
const MAX_STEPS = 200;

/** The notes about placement rules that an explainer shows on purpose. */
const SHOWN_NOTES: Readonly<Record<string, readonly string[]>> = {
  affinity: ['placementPreference'],
  spread: ['spreadAfterRollout', 'spreadAfterRemoval'],
};

/** Opens the demo from its link, and expects a true chapter for each stop. */
async function expectSoundDemo(explainer: Explainer, recorded: SavedSession) {
  const cluster = hostDriver();
  const session = decodeSession(encodeSession(recorded));
  if (typeof session === 'string') throw new Error(session);
  expect(session.demo).toEqual(recorded.demo);
  expect(textIn(session.demo?.summary?.text, 'en')).toBe(plainText(explainer.answer.en));

  let model = applyUpdate(EMPTY_MODEL, await cluster.open(session.config, session));
  let frame: StoryFrame | undefined;
  const chapters = chaptersOf(model.inputs, session.demo?.marks);
  expect(chapters.map(({ mark }) => mark.name)).toEqual(explainer.stops.map(({ name }) => name));

  for (const [index, { mark, inputIndex }] of chapters.entries()) {
    for (let step = 0; !isAtEnd(chapters, index, { model, frame }); step++) {
      expect(step, `the steps of chapter ${index + 1}`).toBeLessThan(MAX_STEPS);
      const update = await cluster.update({ type: 'story', move: 'next', playing: false });
      model = applyUpdate(model, update);
      frame = update.story;
    }

    const problem = await findClosingProblem(mark, cluster, model, model.inputs[inputIndex]?.position ?? 0);
    expect.soft(problem, `the closing sentence of chapter ${index + 1}`).toBeUndefined();

    const choices = explainer.stops[index]?.branches.slice(1) ?? [];
    for (const { says } of choices) expect(textIn(mark.note, 'zh-CN')).toContain(plainText(says['zh-CN']));
  }
}

test.each(readExplainers().map((explainer, index) => [explainer.id, explainer, index] as const))(
  'every stop and choice of %s reaches its goal, no sound rule gets a note, nothing moves, and its shared demo is true',
  { timeout: 300_000 },
  async (id, explainer, index) => {
    const notes = new Set<string | undefined>();
    const pictures = new StopPictures(explainer);
    const { problems, demo } = await playExplainer(explainer, async (_place, recorder, cluster) => {
      await pictures.note(recorder, cluster);
      for (const code of await placementNoteCodes(cluster)) notes.add(code);
    });

    expect(problems).toEqual([]);
    expect([...notes]).toEqual(SHOWN_NOTES[id] ?? []);
    expect(explainer.plan && pictures.movesWith(explainer.plan), `Run npm run plans -- ${id}`).toEqual([]);
    if (isInShare(index)) await expectSoundDemo(explainer, demo);
  },
);
