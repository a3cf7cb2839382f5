import { expect, test } from 'vitest';
import { commandLineOf, formatCommand } from '#app/state/command-line.ts';
import type { TaskRecord } from '#app/state/clusters/cluster.ts';
import type { SessionInput } from '#protocol/index.ts';
import { inEachLanguage } from '#app/i18n/in-each-language.ts';
import { builtInLesson } from './content/built-in.ts';
import type { Lesson, Task } from './lesson.ts';
import { actionsByTask } from './notes.ts';

const first = builtInLesson('first-pod')!;
const deed = first.tasks[0]!;
const question: Task = {
  kind: 'question',
  ask: { ...inEachLanguage(() => ''), en: 'Run `kubectl get pods`.' },
  hints: [],
  options: [],
  shuffle: false,
};
const lesson: Lesson = { ...first, before: [{ command: 'kubectl create ns a' }], tasks: [deed, question, deed] };

const inputs = ['create ns a', 'run wrong', 'run web', 'get pods', 'delete pod web', 'get nodes'].map((line, index): SessionInput => ({
  input: { type: 'kubectl', ...commandLineOf(`kubectl ${line}`) },
  position: 10 * index,
  atUs: index,
}));

function notesOf(records: readonly TaskRecord[]): readonly string[][] {
  return actionsByTask(lesson, records, { inputs, outputs: [{ inputIndex: 1, exitCode: 1 }] }).map((actions) =>
    actions.map(({ input, hasFailed }) => `${input.type === 'kubectl' && formatCommand(input)}${hasFailed ? ' (failed)' : ''}`),
  );
}

test.each([
  ['an input', (input: number) => ({ position: 0, atUs: 0, after: { input, us: 0 } })],
  ['only a position, as in early releases', (input: number) => ({ position: 10 * input + 5, atUs: input })],
])('each task gets its own commands, if the records have %s', (_name, moment) => {
  expect(notesOf([{ solvedAt: moment(2) }, { choices: [0] }, { solvedAt: moment(4) }])).toEqual([
    ['kubectl run wrong (failed)', 'kubectl run web'],
    ['kubectl get pods'],
    ['kubectl delete pod web'],
  ]);
});

test('without records, no command is given to a task that may not have had it', () => {
  expect(notesOf([])).toEqual([[], [], []]);
});
