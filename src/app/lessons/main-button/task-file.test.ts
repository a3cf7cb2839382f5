import { expect, test } from 'vitest';
import { builtInLesson } from '../content/built-in.ts';
import { CORE_PATH } from '../content/course.ts';
import { LESSONS } from '../content/index.ts';
import { type ActionTask, filesBefore, writtenFiles } from '../lesson.ts';
import { filesToEdit, taskActions } from './task-actions.ts';
import { fileNamedIn, firstFileOf, firstLineOf } from './task-file.ts';

test('the third task of build-push-run opens start.sh, and asks for no other edit', () => {
  const lesson = builtInLesson('build-push-run')!;
  const task = lesson.tasks[2]!;
  expect(firstFileOf(lesson, 2)).toBe('start.sh');
  expect(taskActions(task, lesson).flatMap((action) => filesToEdit(action, task, lesson))).toEqual(['start.sh']);
});

test('each prediction opens the file that it asks about', () => {
  const lesson = builtInLesson('will-it-survive')!;
  expect((lesson.tasks[0] as ActionTask).predictions.map(({ ask }) => fileNamedIn(ask, lesson))).toEqual(['mysql.yaml', 'web.yaml']);
});

test('a task that applies files opens one that its solution writes', () => {
  const others = LESSONS.flatMap((lesson) =>
    lesson.tasks.flatMap((task, at) => {
      const solution = task.kind === 'deed' ? task.solution : [];
      const isWritten = solution.flatMap((act) => writtenFiles(act, lesson.files)).some(({ name }) => name === firstFileOf(lesson, at));
      return isWritten || !solution.some((act) => 'apply' in act) ? [] : `${lesson.id}, task ${at + 1}`;
    }),
  );
  expect(others).toEqual([]);
});

test.each([
  ['site-service', 1, 'app: TODO'],
  ['site-deployment', 4, 'replicas: 1'],
  ['site-labels', 2, 'ports:'],
])('%s, task %i opens at the line to edit', (id, number, line) => {
  const lesson = builtInLesson(id)!;
  const file = filesBefore(lesson, number - 1)[0]!;
  expect(file.text.split('\n')[firstLineOf(lesson.tasks[number - 1], file)! - 1]?.trim()).toBe(line);
});

test('every task of the core path whose solution changes the open file has a line to scroll to', () => {
  const lessons = LESSONS.filter(({ id }) => CORE_PATH.includes(id));
  const withoutLine = lessons.flatMap((lesson) =>
    lesson.tasks.flatMap((task, at) => {
      const files = filesBefore(lesson, at);
      const file = files.find(({ name }) => name === firstFileOf(lesson, at));
      const isChanged = file && !filesBefore(lesson, at + 1).some(({ text }) => text === file.text);
      return isChanged && firstLineOf(task, file) === undefined ? `${lesson.id}, task ${at + 1}` : [];
    }),
  );
  expect(withoutLine).toEqual([]);
});
