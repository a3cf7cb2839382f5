import { expect, test } from 'vitest';
import { EMPTY_MODEL, applyUpdate } from '#app/scenes/model.ts';
import { chaptersOf, textIn } from '#app/scenes/story/chapters.ts';
import { isAtEnd } from '#app/scenes/story/stops.ts';
import { decodeSession, encodeSession } from '#app/state/share.ts';
import type { StoryFrame } from '#protocol/index.ts';
import { hostDriver } from '#server/host-driver.ts';
import { isInShare } from '#testing/test-share.ts';
import { readExplainers } from '../../../tools/explainer-files.ts';
import { findClosingProblem } from './closing.ts';
import { plainText } from './markup.ts';
import { recordDemo } from './recorder.ts';

/** The page gives up a jump after as many steps. */
const MAX_STEPS = 200;

const explainers = readExplainers().filter((_explainer, index) => isInShare(index));

test.each(explainers)('the shared demo of $id has a true chapter for each stop', { timeout: 120_000 }, async (explainer) => {
  const cluster = hostDriver();
  const recorded = await recordDemo(explainer, cluster);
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
});
