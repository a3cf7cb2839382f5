// By default, this file makes slips in five examples. MUTATION_SEEDS=1-500 runs more seeds, which go on to the lessons' files.
import { beforeAll, expect, test } from 'vitest';
import { LESSONS } from '#app/lessons/content/index.ts';
import { adviseOnText } from '#app/advice/commands/command-text.ts';
import { locateProblems } from '#app/advice/files/locate-problems.ts';
import { adviceAt } from '#app/advice/files/advice.ts';
import { findMistakes } from '#app/advice/files/mistakes.ts';
import { startAdvice } from '#app/advice/files/testing.ts';
import { StoryPlayer } from '../story.ts';
import { FILES, commandsOf, problemsOf, testBrokenReferences, testCommandSlips, testFileSlips } from './suite.ts';

const [FIRST_SEED = 1, LAST_SEED = FIRST_SEED] = (process.env['MUTATION_SEEDS'] ?? '1-5').split('-').map(Number);
const SEEDS = Array.from({ length: LAST_SEED - FIRST_SEED + 1 }, (_, index) => FIRST_SEED + index);

beforeAll(startAdvice);

test('sound files and commands get no advice, except on the images that are wrong on purpose', () => {
  const sentences = FILES.flatMap(({ name, text }) => findMistakes(text, true).map(({ sentence }) => `${name}: ${sentence}`));
  expect(sentences.filter((sentence) => !sentence.includes('The image ngnix'))).toEqual([]);
  expect(LESSONS.flatMap(commandsOf).filter((line) => adviseOnText(line))).toEqual([]);
});

testFileSlips(SEEDS);
testCommandSlips(SEEDS);
testBrokenReferences(SEEDS);

test.each([
  ['spec:\n  containers: [{name: a, image: nginx}]\n  priorityClassName: high', 7, 'no PriorityClass'],
  ['spec:\n  template: {spec: {}}', 2, 'write kind: Deployment'],
  ['  labels:\n  job-name: a', 6, 'belongs under metadata.labels'],
])('a pod that is refused for %j marks line %i', async (rest, line, says) => {
  const text = `apiVersion: v1\nkind: Pod\nmetadata:\n  name: a\n${rest}\n`;
  const [located] = await locateProblems([{ id: 'a', name: 'a.yaml', text }], problemsOf(new StoryPlayer(), text));
  const { problem, range } = located!;
  const shown = adviceAt(text, range!, problem.message, problem.field) ?? { range, sentence: problem.message };
  expect(shown).toMatchObject({ range: { startLine: line }, sentence: expect.stringContaining(says) });
});
