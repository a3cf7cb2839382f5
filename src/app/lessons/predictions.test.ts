import { expect, test } from 'vitest';
import { StoryPlayer, apply } from '#testing/story.ts';
import { isAbout, isAboutRefusal } from './predictions.ts';

test('a prediction before a general outcome stops at the more specific one that replaced it', () => {
  const frames = new StoryPlayer().playToOutcome(apply('{apiVersion: v1, kind: ConfigMap, metadata: {name: settings}}'));
  const outcome = frames.at(-1);
  expect(outcome?.caption.code).not.toBe('doneStored');
  expect(frames.filter((frame) => isAbout({ before: 'doneStored' }, frame))).toEqual([outcome]);
});

test('a prediction before machine_write stops at a write to a cgroup', () => {
  const line = 'mkdir /sys/fs/cgroup/demo; echo 50M > /sys/fs/cgroup/demo/memory.max';
  const frames = new StoryPlayer().playToOutcome({ type: 'kubectl', program: 'ssh', args: ['node-1', line], files: [] });
  expect(frames.filter((frame) => isAbout({ before: 'machine_write' }, frame))).toEqual([frames.at(-1)]);
});

test('only a prediction that a refusal would answer holds back its explanation', () => {
  for (const before of ['refused', 'failedRefused', 'store', 2, 'settled'] as const) expect(isAboutRefusal({ before })).toBe(true);
  for (const before of [undefined, 'submit', 'schedule', 'noScheduler'] as const) expect(isAboutRefusal({ before })).toBe(false);
});
