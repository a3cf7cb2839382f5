import { expect, test } from 'vitest';
import { parseAllDocuments } from 'yaml';
// RE2 comes before the lessons, so that parsing them checks their patterns.
import '#lib/go/with-re2.ts';
import { LANGUAGES } from '#app/i18n/index.ts';
import {
  choicesOf,
  isClickable,
  isExercise,
  lessonBreaches,
  longestOptionScore,
  repeatedButtons,
  unshownCommands,
} from '#testing/course-rules.ts';
import { builtInLesson } from './content/built-in.ts';
import { CORE_PATH, LESSON_IDS } from './content/course.ts';
import { CHAPTERS, LESSONS } from './content/index.ts';
import type { Choice } from './lesson.ts';
import { nodeDetailsAt } from './node-details.ts';
import { shownOrder } from './shuffle.ts';

const CHOICES = LESSONS.flatMap(choicesOf);
const meanOver = <T>(items: readonly T[], score: (item: T) => number | boolean): number =>
  items.reduce((sum, item) => sum + Number(score(item)), 0) / items.length;
const CHANCE = meanOver(CHOICES, ({ options }) => 1 / options.length);

test('every lesson follows the rules of the course', () => {
  expect(LESSONS.flatMap(lessonBreaches)).toEqual([]);
});

test('nine lessons in ten stop for a prediction', () => {
  const taught = LESSONS.filter((lesson) => !isExercise(lesson));
  const predicts = meanOver(taught, ({ tasks }) => tasks.some((task) => task.kind === 'deed' && task.predictions.length > 0));
  expect(predicts).toBeGreaterThanOrEqual(0.9);
});

test('every chapter ends with a challenge, and offers each command as a button only once', () => {
  expect(CHAPTERS.filter(({ lessons }) => !lessons.at(-1)?.id.startsWith('challenge-')).map(({ title }) => title.en)).toEqual([]);
  expect(CHAPTERS.flatMap(({ lessons }) => repeatedButtons(lessons))).toEqual([]);
});

test('outside the first chapter, clicks are enough for at most a third of the tasks', () => {
  const tasks = CHAPTERS.slice(1).flatMap(({ lessons }) => lessons.flatMap((lesson) => lesson.tasks));
  expect(meanOver(tasks, isClickable)).toBeLessThanOrEqual(1 / 3);
});

test('most questions have three options', () => {
  expect(meanOver(CHOICES, ({ options }) => options.length === 3)).toBeGreaterThan(0.8);
});

test.each(LANGUAGES)('the longest option in %s scores at most ten points over chance', (language) => {
  expect(meanOver(CHOICES, (choice) => longestOptionScore(choice, language))).toBeLessThanOrEqual(CHANCE + 0.1);
});

test.each([0, 1, 2])('the option shown in place %i scores at most ten points over chance', (place) => {
  const attempts = Array.from({ length: 20 }, (_, index) => `attempt ${index}`);
  const isRight = (choice: Choice, seed: string): boolean => choice.options[shownOrder(choice, seed)[place] ?? -1]?.right === true;
  expect(meanOver(attempts, (seed) => meanOver(CHOICES, (choice) => isRight(choice, seed)))).toBeLessThanOrEqual(CHANCE + 0.1);
});

test('a question can keep the order of its options', () => {
  const orders = CHOICES.map((choice) => shownOrder({ ...choice, shuffle: false }, 'seed'));
  expect(orders).toEqual(CHOICES.map(({ options }) => [...options.keys()]));
});

test('the core path follows the course from its entry', () => {
  expect(CORE_PATH).toEqual(LESSON_IDS.filter((id) => CORE_PATH.includes(id)));
  expect([CORE_PATH[0], LESSON_IDS[0]]).toEqual(['site-start', 'site-start']);
});

test('the core path shows each command and flag before a task needs it', () => {
  const core = LESSONS.filter(({ id }) => CORE_PATH.includes(id));
  expect(unshownCommands(core)).toEqual([]);
  expect(unshownCommands(core.filter(({ id }) => id !== 'site-pod'))).toContainEqual('site-uploads, task 3: kubectl delete');
});

test.each(CORE_PATH.slice(0, 4))('%s has a quiet picture, and a task in which the student writes something', (id) => {
  const { isQuiet, nodeDetails, tasks } = builtInLesson(id)!;
  expect({ isQuiet, nodeDetails }).toEqual({ isQuiet: true, nodeDetails: [] });
  expect(tasks.slice(0, 2).every(isClickable)).toBe(false);
});

test.each([
  ['site-deployment', ['kubelet', 'scheduler']],
  ['site-healing', ['controller', 'controller']],
])('%s is practised in the seats', (id, parts) => {
  const acts = builtInLesson(id)!.tasks.flatMap((task) => (task.kind === 'deed' ? task.solution : []));
  const inputs = acts.flatMap((act) => ('input' in act ? act.input : []));
  expect(inputs.flatMap((input) => (input.type === 'seat' && input.action.type === 'take' ? input.action.parts : []))).toEqual(parts);
});

test('containers-and-vms is short, and asks a question before each of its commands', () => {
  const questions = builtInLesson('containers-and-vms')!.tasks.map((task) => task.kind === 'deed' && task.predictions.length);
  expect(questions).toEqual([1, 1, 1]);
});

test('the Node view draws veth and cgroups in the tasks that are about them, and in a lesson that does not say', () => {
  const detailsOf = (id: string) => builtInLesson(id)!.tasks.map((_task, at) => nodeDetailsAt(builtInLesson(id)!, at).join());
  expect(detailsOf('linux-namespaces')).toEqual(['', '', 'veth', 'veth', '', 'veth', 'veth']);
  expect(new Set(detailsOf('limiting-cpu'))).toEqual(new Set(['cgroups']));
  expect(new Set(detailsOf('first-deployment'))).toEqual(new Set(['veth,cgroups']));

  const inProcesses = LESSONS.filter(({ view, tasks }) =>
    [view, ...tasks.map((task) => task.view)].some((each) => each?.name === 'node' && each.section === undefined),
  );
  expect(inProcesses.filter(({ nodeDetails }) => !nodeDetails).map(({ id }) => id)).toEqual([]);
});

const objectsIn = (text: string): readonly unknown[] =>
  parseAllDocuments(text).map((document): unknown => {
    expect(document.errors).toEqual([]);
    return document.toJS();
  });

test('removing the # before fields gives the same valid YAML, with or without a space after it', () => {
  const texts = LESSONS.flatMap(({ files }) => files.map(({ text }) => text)).filter((text) => /^ *#[ -]*[a-z]\w*:/m.test(text));
  expect(texts).not.toEqual([]);
  for (const text of texts) expect(objectsIn(text.replaceAll(/^( *)#/gm, '$1'))).toEqual(objectsIn(text.replaceAll(/^( *)# ?/gm, '$1')));
});

test('every lesson has an aim', () => {
  expect(LESSONS.filter(({ ability }) => !ability).map(({ id }) => id)).toEqual([]);
});
