// @vitest-environment happy-dom
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import '#worker/all-modules.ts';
import { startTranslations } from '#app/i18n/index.ts';
import { InlineWorker } from '#testing/inline-worker.ts';
import { configOf } from './config.ts';
import type { Level } from './level.ts';
import { setGuide } from './playback.ts';
import { useWorld, world } from './store.ts';

startTranslations();
Object.assign(globalThis, { Worker: InlineWorker });

interface Manner {
  readonly speed: number;
  readonly level?: Level;
  readonly isHurried?: boolean;
}

/** Plays each kubectl command in a new cluster until playback ends, and returns what is on screen then. */
async function endingOf(lines: readonly string[], { speed, level = 'story', isHurried = false }: Manner) {
  await world.reset(configOf(1));
  world.setLevel(level);
  world.setPace({ mode: 'beats', speed });

  for (const line of lines) {
    await world.input({ type: 'kubectl', args: line.split(' '), files: [] });
    if (isHurried) world.hurry();
    await vi.waitFor(() => expect(useWorld.getState()).toMatchObject({ playing: false, frame: expect.anything() }), { timeout: 60_000 });
  }

  const { frame, model } = useWorld.getState();
  return { code: frame?.caption.code, result: frame?.result, position: model.position };
}

describe.each([
  { action: 'a bad image', result: 'problem', lines: ['create deployment web --image=nginx:nope'] },
  {
    action: 'an update to a bad tag',
    result: 'problem',
    lines: ['create deployment web --image=nginx:1.27', 'set image deployment/web nginx=nginx:nope'],
  },
  { action: 'a Job that is silent for a while', result: 'done', lines: ['create job nap --image=busybox -- sleep 100'] },
])('$action', ({ lines, result }) => {
  test('ends on the same outcome, at the same moment, at ×256 as at a slower speed', async () => {
    const slower = await endingOf(lines, { speed: 64 });
    expect(slower.result).toBe(result);
    expect(await endingOf(lines, { speed: 256 })).toEqual(slower);
  });

  test('ends on an outcome when messages are played too fast to follow', async () => {
    expect(await endingOf(lines, { speed: 256, level: 'messages' })).toMatchObject({ result });
    expect(await endingOf(lines, { speed: 1, isHurried: true })).toMatchObject({ result });
  });
});

describe('a second "Skip to result"', () => {
  async function skipAfterCreate(skip: () => Promise<unknown>) {
    await world.reset(configOf(1));
    world.setLevel('story');
    await world.input({ type: 'kubectl', args: 'create deployment web --image=nginx:1.27'.split(' '), files: [] }, false);
    await skip();

    const { frame, model } = useWorld.getState();
    return { code: frame?.caption.code, nowUs: model.nowUs };
  }

  const hasWebPod = () => [...useWorld.getState().model.pods.values()].some(({ name }) => name.startsWith('web-'));
  const once = () => world.skipToResult();
  const together = () => Promise.all([once(), once()]);
  const inTurn = () => once().then(once);

  test('adds nothing to one that is under way', async () => {
    expect(await skipAfterCreate(together)).toEqual(await skipAfterCreate(once));
  });

  test.each([
    ['its outcome', false],
    ['the step at which it holds', true],
  ])('does not take a lesson past %s', async (_title, holds) => {
    onTestFinished(() => setGuide(undefined));
    setGuide(async (isAtRest) => (isAtRest ? 'rest' : holds && hasWebPod() ? 'hold' : 'play'));

    const expected = await skipAfterCreate(once);
    expect(expected.code === 'doneRunning').toBe(!holds);
    expect(await skipAfterCreate(together)).toEqual(expected);
    expect(await skipAfterCreate(inTurn)).toEqual(expected);
  });
});

test('"Skip to result" in a lesson plays an action that was given at the outcome of the one before', async () => {
  onTestFinished(() => setGuide(undefined));
  await world.reset(configOf(1));
  world.setLevel('story');
  setGuide(async (isAtRest) => (isAtRest ? 'rest' : 'play'));

  for (const [inputIndex, name] of ['web', 'shop'].entries()) {
    await world.input({ type: 'kubectl', args: ['create', 'deployment', name, '--image=nginx:1.27'], files: [] }, false);
    await world.skipToResult();
    expect(useWorld.getState().frame).toMatchObject({ inputIndex, result: 'done' });
  }
});

test('"Skip to result" goes on with an action that is given while the lesson decides', async () => {
  onTestFinished(() => setGuide(undefined));
  await world.reset(configOf(1));
  world.setLevel('story');
  const create = (name: string) => world.input({ type: 'kubectl', args: ['run', name, '--image=nginx:1.27'], files: [] }, false);
  setGuide(async (isAtRest) => {
    if (isAtRest && useWorld.getState().model.inputs.length === 1) await create('shop');
    return isAtRest ? 'rest' : 'play';
  });

  await create('web');
  await world.skipToResult();
  expect(useWorld.getState().frame).toMatchObject({ inputIndex: 1, result: 'done' });
});
