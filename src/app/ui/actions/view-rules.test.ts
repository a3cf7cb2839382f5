import { expect, test } from 'vitest';
import { builtInLesson } from '#app/lessons/content/built-in.ts';
import { TASK_START } from '#app/lessons/state.ts';
import type { Mode } from '#app/state/mode.ts';
import { type ModeDetails, viewRulesOf } from './view-rules.ts';

const PLAIN: ModeDetails = {
  lesson: { lesson: undefined, at: 0, ...TASK_START },
  demo: { demo: { marks: [] }, stop: undefined, isDriving: false, isTryingKnobs: false, hands: {} },
  stop: { stop: undefined, step: 0, hasStepsLeft: false, closed: undefined, isAsking: false, isBetween: false, frame: undefined },
  playback: { level: 'story', pace: { mode: 'beats', speed: 1 }, showsMoves: false },
  layout: { activity: 'exploring', isEmbedded: false, isTabbed: false },
};
const PRESENTED: ModeDetails = { ...PLAIN, layout: { ...PLAIN.layout, activity: 'presenting' } };

test.each<[Mode, object]>([
  [{ name: 'exploring' }, { driver: 'user', canAct: true, canChoosePicture: true, offersExamples: true, isUnpanned: false }],
  [{ name: 'lesson' }, { driver: 'lesson', canAct: true, canChoosePicture: false, offersExamples: false }],
  [{ name: 'demo' }, { driver: 'demo', canAct: true, canChoosePicture: false, isSlide: false }],
  [
    { name: 'reading', explainerId: 'pod' },
    { driver: 'demo', canAct: false, isIllustration: true, isUnpanned: true },
  ],
  [{ name: 'realCluster' }, { canAct: false, isSimulated: false }],
  [
    { name: 'trialPreview', suspended: { name: 'demo' } },
    { driver: 'user', isUnpanned: false },
  ],
  [
    { name: 'trialPreview', suspended: { name: 'reading', explainerId: 'pod' } },
    { canAct: false, isIllustration: true },
  ],
])('the rules of %j', (mode, rules) => {
  expect(viewRulesOf(mode, PLAIN)).toMatchObject(rules);
});

test("a built-in demo reveals its Secrets, and a teacher's own does not", () => {
  const ready: ModeDetails = { ...PRESENTED, demo: { ...PRESENTED.demo, demo: { marks: [], readyId: 'configuration' } } };

  expect(viewRulesOf({ name: 'demo' }, ready).revealsSecrets).toBe(true);
  expect(viewRulesOf({ name: 'demo' }, PRESENTED).revealsSecrets).toBe(false);
});

test('a presented demo is a slide, except in an embed or on a phone', () => {
  const isSlideIn = (layout: Partial<ModeDetails['layout']>): boolean =>
    viewRulesOf({ name: 'demo' }, { ...PRESENTED, layout: { ...PRESENTED.layout, ...layout } }).isSlide;

  expect([isSlideIn({}), isSlideIn({ isEmbedded: true }), isSlideIn({ isTabbed: true })]).toEqual([true, false, false]);
  expect(viewRulesOf({ name: 'exploring' }, PRESENTED).isSlide).toBe(false);

  const inScheduling = { ...PRESENTED, layout: { ...PRESENTED.layout, showsScheduling: true } };
  expect(viewRulesOf({ name: 'exploring' }, inScheduling)).toMatchObject({ isSlide: true, isOwnSlide: true });
  expect(viewRulesOf({ name: 'demo' }, inScheduling).isOwnSlide).toBe(false);
});

test('a troubleshooting task hides causes, and counts a fix as a hint until it is solved', () => {
  const lesson = { ...PLAIN.lesson, lesson: builtInLesson('challenge-repair'), hidesCauses: true };
  expect(viewRulesOf({ name: 'lesson' }, { ...PLAIN, lesson })).toMatchObject({ hidesCauses: true, countsFixAsHint: true });
  expect(viewRulesOf({ name: 'lesson' }, { ...PLAIN, lesson: { ...lesson, solved: true } }).countsFixAsHint).toBe(false);
});

test("a demo's chapter leaves out the details of the Node view that it does not name", () => {
  const demo = { ...PLAIN.demo, scene: { nodeDetails: ['veth'] } };
  expect(viewRulesOf({ name: 'demo' }, PLAIN).nodeDetails).toEqual(['veth', 'cgroups']);
  expect(viewRulesOf({ name: 'demo' }, { ...PLAIN, demo }).nodeDetails).toEqual(['veth']);
});
