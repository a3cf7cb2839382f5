import { expect, test } from 'vitest';
import { StoryPlayer, apply } from '../testing/story.ts';
import { isAbout } from './predictions.ts';

test('a prediction before a general outcome stops at the more specific one that replaced it', () => {
  const frames = new StoryPlayer().playToOutcome(apply('{apiVersion: v1, kind: ConfigMap, metadata: {name: settings}}'));
  const outcome = frames.at(-1);
  expect(outcome?.caption.code).not.toBe('doneStored');
  expect(frames.filter((frame) => isAbout({ before: 'doneStored' }, frame))).toEqual([outcome]);
});
