import { readdirSync } from 'node:fs';
import { expect, test } from 'vitest';
import { LANGUAGES } from '#app/i18n/index.ts';
import { LESSON_IDS } from './content/course.ts';
import { LESSONS } from './content/index.ts';
import { type Text, textsOf } from './lesson.ts';

test('every question has an experiment', () => {
  const unproved = LESSONS.flatMap(({ id, tasks }) =>
    tasks.flatMap((task, index) => (task.kind === 'question' && !task.experiment ? `${id}, task ${index + 1}` : [])),
  );
  expect(unproved).toEqual([]);
});

test('every lesson file is in the course once, under its own id', () => {
  const files = readdirSync(new URL('content', import.meta.url)).filter((name) => name.endsWith('.yaml'));
  expect(LESSON_IDS.map((id) => `${id}.yaml`).toSorted()).toEqual(files.toSorted());
  expect(LESSONS.map(({ id }) => id)).toEqual(LESSON_IDS);
});

/** Whether a text is prose. Code and short names need no translation. */
const isSentence = ({ en }: Text): boolean => en.replace(/`[^`]*`/g, '').split(' ').length > 3;

test('texts are short enough for their place, do not shout, and are Chinese in Chinese', () => {
  const texts = LESSONS.flatMap(textsOf);
  expect(texts.filter(({ en }) => en.length > 230)).toEqual([]);
  expect(texts.filter((text) => LANGUAGES.some((language) => /[!！]|^$/.test(text[language])))).toEqual([]);
  expect(texts.filter((text) => isSentence(text) && !/\p{Script=Han}/u.test(text['zh-CN']))).toEqual([]);
  expect(texts.filter((text) => LANGUAGES.some((language) => text[language].split('`').length % 2 === 0))).toEqual([]);
});
