// @vitest-environment happy-dom
// Plays each explainer and each case of a check once, and checks its goals, notes, pictures and demo in that run.
import { expect, test } from 'vitest';
import { type Chapter, chaptersOf, textIn } from '#app/scenes/story/chapters.ts';
import { isAtEnd } from '#app/scenes/story/stops.ts';
import { useDemo } from '#app/state/demo.ts';
import { decodeSession, encodeSession } from '#app/state/share.ts';
import { useWorld } from '#app/state/world.ts';
import type { SavedSession } from '#protocol/index.ts';
import { StopPictures } from '#testing/cluster-picture/one-scene.ts';
import { placementNoteCodes, playExplainer } from '#testing/explainers.ts';
import { drawPicture, openChapter, pageDriver, showChapterEnd, showRecordedStop } from '#testing/page-picture.tsx';
import { drawnText, unshownClaims } from '#testing/picture-claims.ts';
import { screenSpoilers, worksheetSpoilers } from '#testing/questions.ts';
import { isInShare } from '#testing/test-share.ts';
import { readExplainers } from '../../../tools/explainer-files.ts';
import { caseExplainer } from './check-case.ts';
import { type Branch, type Explainer, paragraphsOf } from './explainer.ts';
import { plainText } from './markup.ts';

const EXPLAINERS = readExplainers();
const CASES = EXPLAINERS.flatMap((explainer) =>
  (explainer.cases ?? []).map((checkCase, index) => [index + 1, explainer.id, caseExplainer(explainer, checkCase)] as const),
);

/** The page gives up a jump after as many steps. */
const MAX_STEPS = 200;

/** The notes about placement rules that an explainer shows on purpose. */
const SHOWN_NOTES: Readonly<Record<string, readonly string[]>> = {
  affinity: ['placementPreference'],
  spread: ['spreadAfterRollout', 'spreadAfterRemoval'],
};

/** Expects the picture on the page to show the subject of its step, and each value that the step's result quotes. */
async function expectProof(place: string, { says }: Branch, plan?: Explainer['plan'], opening?: string) {
  const subject = useDemo.getState().stop?.verified?.subject ?? [];
  const picture = await drawPicture(plan);
  const unshown = unshownClaims(picture, { subject, says: says.en, opening });

  expect.soft(unshown, `${place}. The picture says:${drawnText(picture)}`).toEqual([]);
}

/** Expects a chapter's question to be drawn before its action. The page must be at the end of the chapter before it. */
async function expectNoSpoiler(session: SavedSession, chapters: readonly Chapter[], index: number) {
  const [chapter, before] = [chapters[index]!, useWorld.getState().model];
  if (!chapter.mark.question) return;

  await openChapter(index);
  expect.soft(await screenSpoilers(chapter, before), `the question of chapter ${index + 1}`).toEqual([]);

  const isPrinted = chapter === chapters.find(({ mark }) => mark.question && !mark.deeper);
  if (isPrinted) expect.soft(await worksheetSpoilers(session, chapter, before), 'the worksheet').toEqual([]);
}

/** Presents the demo from its link, and expects a true chapter for each stop. */
async function expectSoundDemo(explainer: Explainer, recorded: SavedSession) {
  const cluster = pageDriver(explainer.id);
  const session = decodeSession(encodeSession(recorded));
  if (typeof session === 'string') throw new Error(session);
  expect(session.demo).toEqual(recorded.demo);
  expect(textIn(session.demo?.summary?.text, 'en')).toBe(plainText(explainer.answer.en));

  await cluster.open(session.config, session);
  const chapters = chaptersOf(useWorld.getState().model.inputs, session.demo?.marks);
  expect(chapters.map(({ mark }) => mark.name)).toEqual(explainer.stops.map(({ name }) => name));

  for (const [index, { branches }] of explainer.stops.entries()) {
    await expectNoSpoiler(session, chapters, index);
    for (let step = 0; !isAtEnd(chapters, index, useWorld.getState()); step++) {
      expect(step, `the steps of chapter ${index + 1}`).toBeLessThan(MAX_STEPS);
      await cluster.update({ type: 'story', move: 'next', playing: false });
    }

    const [presented, ...choices] = branches;
    await showChapterEnd(index);
    expect.soft(useDemo.getState().stop?.problem, `the closing sentence of chapter ${index + 1}`).toBeUndefined();
    await expectProof(`Slide ${index + 1}`, presented);

    for (const { says } of choices) expect(textIn(chapters[index]?.mark.note, 'zh-CN')).toContain(plainText(says['zh-CN']));
  }
}

test.each(EXPLAINERS.map((explainer, index) => [explainer.id, explainer, index] as const))(
  'every stop and choice of %s reaches its goal and shows it, no sound rule gets a note, nothing moves, and its shared demo is true and draws no question after its action',
  { timeout: 300_000 },
  async (id, explainer, index) => {
    const notes = new Set<string | undefined>();
    const [first] = paragraphsOf(explainer);
    const pictures = new StopPictures(explainer);
    const { problems, demo } = await playExplainer(
      explainer,
      async (place, recorder, cluster, branch) => {
        await pictures.note(recorder, cluster);
        for (const code of await placementNoteCodes(cluster)) notes.add(code);

        await showRecordedStop(recorder);
        await expectProof(place, branch, explainer.plan, branch === first?.branches[0] ? first.text.en : undefined);
      },
      pageDriver(id),
    );

    expect.soft(problems).toEqual([]);
    expect.soft([...notes]).toEqual(SHOWN_NOTES[id] ?? []);
    expect.soft(explainer.plan && pictures.movesWith(explainer.plan), `Run npm run plans -- ${id}`).toEqual([]);
    if (isInShare(index)) await expectSoundDemo(explainer, demo);
  },
);

// A case's goal holds only if its right option is right.
test.each(CASES)('case %i of the check of %s reaches its goal and shows it', async (_number, id, explainer) => {
  const { problems } = await playExplainer(
    explainer,
    async (place, recorder, _cluster, branch) => {
      await showRecordedStop(recorder);
      await expectProof(place, branch);
    },
    pageDriver(id),
  );

  expect(problems).toEqual([]);
});
