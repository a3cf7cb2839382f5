import { expect, test } from 'vitest';
import { LESSONS } from '../content/index.ts';
import { mentionedFiles } from './files.ts';

const QUESTIONS = LESSONS.flatMap((lesson) =>
  lesson.tasks.flatMap((task, at) =>
    (task.kind === 'deed' ? task.predictions : []).map((each) => ({ lesson, ask: each.ask.en, files: mentionedFiles(lesson, at, each) })),
  ),
);

test('every question of the course brings the files that it names', () => {
  const missing = QUESTIONS.filter(({ ask, files }) =>
    ask.match(/[\w-]+\.yaml/g)?.some((word) => !files.some(({ name }) => name.endsWith(word))),
  );
  expect(missing.map(({ ask }) => ask)).toEqual([]);
});

test.each([
  ['Read `mysql.yaml`', ['mysql.yaml']],
  ['change the name in the file', ['hello.yaml']],
  ['The template names its Deployment', ['shop/templates/deployment.yaml']],
  ['write a file of 2 GiB', []],
])('the question with “%s” brings %j', (words, names) => {
  expect(QUESTIONS.find(({ ask }) => ask.includes(words))?.files.map(({ name }) => name)).toEqual(names);
});

test('a file has the changes of the earlier tasks', () => {
  expect(QUESTIONS.find(({ ask }) => ask.includes('the unchanged file'))?.files[0]?.text).toContain('replicas: 2');
});
