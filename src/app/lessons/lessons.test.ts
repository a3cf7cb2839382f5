import { readdirSync } from 'node:fs';
import { expect, test } from 'vitest';
import { LANGUAGES } from '#app/i18n/index.ts';
import { isClickable, lessonBreaches } from '#testing/course-rules.ts';
import { CHECK_LESSON_IDS, LESSON_IDS } from './content/course.ts';
import { CHECK_LESSONS, LESSONS } from './content/index.ts';
import { type Text, textsOf } from './lesson.ts';
import { filesToEdit, taskActions } from './main-button/task-actions.ts';

test('every question has an experiment', () => {
  const unproved = LESSONS.flatMap(({ id, tasks }) =>
    tasks.flatMap((task, index) => (task.kind === 'question' && !task.experiment ? `${id}, task ${index + 1}` : [])),
  );
  expect(unproved).toEqual([]);
});

test('every lesson file is in the course or its checks once, under its own id', () => {
  const files = readdirSync(new URL('content', import.meta.url)).filter((name) => name.endsWith('.yaml'));
  expect([...LESSON_IDS, ...CHECK_LESSON_IDS].map((id) => `${id}.yaml`).toSorted()).toEqual(files.toSorted());
  expect(LESSONS.map(({ id }) => id)).toEqual(LESSON_IDS);
  expect(CHECK_LESSONS.map(({ id }) => id)).toEqual(CHECK_LESSON_IDS);
});

test.each(CHECK_LESSONS)('$id has variants and one task, which no button solves', (lesson) => {
  expect(lessonBreaches(lesson)).toEqual([]);
  expect(lesson).toMatchObject({ hasVariants: true, view: { name: 'cluster' }, tasks: [{ kind: 'deed' }] });

  const task = lesson.tasks[0]!;
  const buttons = taskActions(task, lesson).filter((action) => action.kind !== 'type' && filesToEdit(action, task, lesson).length === 0);
  expect(buttons).toEqual([]);
  expect(isClickable(task)).toBe(false);
  expect(task.ask.en).not.toMatch(/kubectl|docker |`[\w.]+: /);
});

/** Whether a text is prose. Code and short names need no translation. */
const isSentence = ({ en }: Text): boolean => en.replace(/`[^`]*`/g, '').split(' ').length > 3;

test('texts are short enough for their place, do not shout, and are Chinese in Chinese', () => {
  const texts = [...LESSONS, ...CHECK_LESSONS].flatMap(textsOf);
  expect(texts.filter(({ en }) => en.length > 230)).toEqual([]);
  expect(texts.filter((text) => LANGUAGES.some((language) => /[!！]|^$/.test(text[language])))).toEqual([]);
  expect(texts.filter((text) => isSentence(text) && !/\p{Script=Han}/u.test(text['zh-CN']))).toEqual([]);
  expect(texts.filter((text) => LANGUAGES.some((language) => text[language].split('`').length % 2 === 0))).toEqual([]);
});
