import i18next from 'i18next';
import { expect, test } from 'vitest';
import en from '#app/i18n/en/story.ts';
import zh from '#app/i18n/zh-CN/story.ts';
import { withoutDone } from '#app/scenes/story/caption.ts';
import { placeOf } from './places.ts';

test.each([
  ['refusal', 'other', ['editor', 'caption'], 'card'],
  ['finding', 'unsolved', ['editor', 'caption'], 'card'],
  ['finding', 'other', ['editor', 'caption'], 'caption'],
  ['refusal', 'none', ['editor', 'caption'], 'editor'],
  ['refusal', 'none', ['terminal', 'caption'], 'caption'],
  ['finding', 'none', [], 'picture'],
] as const)('a %s with the task %s and %j in view goes to the %s', (kind, task, visible, place) => {
  expect(placeOf(kind, { editor: true, caption: true }, { task, visible })).toBe(place);
});

test.each([en, zh])('no caption in a lesson begins with $done', async (story) => {
  const t = await i18next.createInstance().init({ lng: 'en', resources: { en: { story } } });
  const outcomes = Object.values<string>(story.say).filter((text) => text.startsWith(story.done));
  const parts = withoutDone(
    outcomes.map((text) => ({ text })),
    { t },
  );

  expect(parts.length).toBeGreaterThan(100);
  expect(parts.filter(({ text }) => text.startsWith(story.done))).toEqual([]);
  expect(parts.filter(({ text }) => story === en && /^(?!crictl|etcd|kube|lsns|systemd)[a-z]/.test(text))).toEqual([]);
});
