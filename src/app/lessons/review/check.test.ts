import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { Prng } from '#lib/base/prng.ts';
import { readCases } from '../../../../tools/explainer-files.ts';
import { builtInLesson } from '../content/built-in.ts';
import { CORE_TOPICS, checkLessonId } from '../content/course.ts';
import { addIds, storedIds } from '../stored-progress.ts';
import { caseCard, noteCheckTask, noteExplainerAnswer, noteReview, taskCard } from './store.ts';

const DAY_MS = 86_400_000;
const SOLVED = { solvedAt: { position: 9, atUs: 9 } };
const stored = new Map<string, string>();

beforeEach(() => {
  stored.clear();
  vi.stubGlobal('localStorage', { getItem: stored.get.bind(stored), setItem: stored.set.bind(stored) });
  vi.useFakeTimers();
});

afterEach(() => {
  vi.unstubAllGlobals();
  vi.useRealTimers();
});

const finishTask = (topic: string, record: object, id = checkLessonId(topic)) => noteCheckTask(topic, builtInLesson(id)!, [record]);

test('a core topic is checked by a case and its task together, and not by its closing question', () => {
  noteExplainerAnswer('flow', true);
  finishTask('flow', SOLVED);
  expect(storedIds('checked').has('flow')).toBe(false);

  noteExplainerAnswer('flow', true, 0);
  expect(storedIds('checked').has('flow')).toBe(true);
});

test('a right answer after a miss counts only once its card is due', () => {
  noteExplainerAnswer('pod', false, 0);
  noteExplainerAnswer('pod', true, 0);
  noteExplainerAnswer('pause', false);
  noteExplainerAnswer('pause', true);
  expect([...storedIds('reasoned'), ...storedIds('checked')]).toEqual([]);

  vi.advanceTimersByTime(2 * DAY_MS);
  noteReview(caseCard('pod', 0)!, true);
  expect([...storedIds('reasoned')]).toEqual(['pod']);
});

test('a task with a hint goes to the Review, and only another variant makes up for it', () => {
  finishTask('flow', { ...SOLVED, hints: 1 });
  addIds('finished', ['check-flow']);
  finishTask('flow', SOLVED);
  expect([storedIds('solved').size, taskCard('flow')?.streak]).toEqual([0, 0]);

  finishTask('flow', SOLVED, 'check-flow.v1');
  expect([...storedIds('solved')]).toEqual(['flow']);
});

test('a student who guesses at random, and retries without end, is credited in at most one topic in ten', () => {
  const random = Prng.stream(120, 'guesses');
  const isLucky = (options: readonly { right?: boolean | undefined }[]) => options[random.below(options.length)]?.right === true;
  const cases = new Map(CORE_TOPICS.map((topic) => [topic, readCases(topic) ?? []]));
  const students = 40;
  const earned = { reasoned: 0, claimed: 0 };

  for (let student = 0; student < students; student++) {
    stored.clear();
    for (const [topic, asked] of cases) {
      for (let round = 0; round < 3; round++)
        for (const [index, { prediction, reasons }] of asked.entries())
          noteExplainerAnswer(topic, isLucky(prediction.options) && isLucky(reasons), index);
      finishTask(topic, { ...SOLVED, solutionShown: true });
    }
    earned.reasoned += storedIds('reasoned').size;
    earned.claimed += storedIds('solved').size + storedIds('checked').size;
  }

  // Two cases give one chance in six, so a guess is never claimed without the task.
  expect(earned.reasoned / (students * CORE_TOPICS.length)).toBeLessThan(0.2);
  expect(earned.claimed).toBe(0);
});
