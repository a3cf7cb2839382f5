import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { checkLessons } from '../../server/check-lesson.ts';
import { hostDriver } from '../../server/host-driver.ts';
import { EXAMPLE_LESSON } from '../../testing/example-lesson.ts';
import { recordingOf, replayRecording } from '../author/recording.ts';
import { writeLesson } from '../author/write.ts';
import { parseLesson } from '../format/parse.ts';
import type { LessonDocument } from '../format/schema.ts';
import { type Lesson, progressAt } from '../lesson.ts';
import { markSession } from './mark.ts';
import { setUp, solveLesson } from './solve.ts';

const lessonWith = (fields: Partial<LessonDocument>): Lesson =>
  parseLesson(JSON.stringify({ id: 'a', title: 'A', cluster: { nodes: 1 }, tasks: [{ ask: 'A', look: 'past' }], ...fields }));

const WEB = { run: 'kubectl create deployment web --image=nginx:1.27' };

const EVERY_GOAL = lessonWith({
  setup: [WEB],
  tasks: [
    {
      ask: 'List the containers',
      goal: { ran: { command: 'crictl ps', output: { contains: 'nginx' }, exitCode: 0 } },
      solution: { run: 'ssh node-1 crictl ps' },
    },
    {
      ask: 'Write a file',
      goal: { output: { of: 'kubectl exec deploy/web -- cat /tmp/note', equals: 'a b' } },
      solution: { run: `kubectl exec deploy/web -- sh -c 'echo "a b" > /tmp/note'` },
    },
    { ask: 'Where?', goal: { answer: { from: `kubectl get pods -o 'jsonpath={.items[0].spec.nodeName}'` } } },
    { ask: 'Which?', options: [{ text: 'No' }, { text: 'Yes', right: true }] },
    {
      ask: 'Scale to zero',
      goal: [
        { objects: { kind: 'deployment', name: 'web', where: { 'status.readyReplicas': 0 } } },
        { not: { objects: { kind: 'pods', selector: 'app=web' } } },
      ],
      solution: { run: 'kubectl scale deployment web --replicas=0' },
    },
    {
      ask: 'Stop the kubelet',
      goal: { any: [{ fault: { type: 'kubeletStop', node: 'node-1' } }, { output: { of: 'ssh node-1 hostname', equals: 'other' } }] },
      solution: { fault: { type: 'kubeletStop', node: 'node-1' } },
    },
  ],
});

test('every kind of goal is solved and marked, and an attempt that only claims success fails', async () => {
  const { problems, session, progress } = await solveLesson(EVERY_GOAL, hostDriver());
  expect(problems).toEqual([]);
  expect((await markSession(EVERY_GOAL, session, progress, hostDriver())).solved).toEqual(Array(6).fill(true));

  const idle = hostDriver();
  await setUp(EVERY_GOAL, idle);
  expect(await markSession(EVERY_GOAL, await idle.save(), progress, idle)).toEqual({ matchesLesson: true, solved: Array(6).fill(false) });

  const withoutSetup = { ...session, inputs: session.inputs.slice(1) };
  expect((await markSession(EVERY_GOAL, withoutSetup, progressAt(EVERY_GOAL, 6), idle)).matchesLesson).toBe(false);
});

test('a set-up that would never end is cut short', async () => {
  const driver = hostDriver();
  await setUp(lessonWith({ setup: [{ run: 'sleep 99999999' }, { run: 'kubectl get pods --watch' }] }), driver);
  const { inputs, nowUs } = await driver.save();
  expect(inputs).toHaveLength(2);
  expect(nowUs).toBeLessThan(600_000_000);
});

test('a lesson is made from a session, and a goal that holds at the start is reported', async () => {
  const teacher = hostDriver();
  const commands = [
    'kubectl get pods --bad-flag',
    `kubectl annotate deployment web 'note=a b'`,
    'kubectl scale deployment web --replicas=2',
  ];
  await setUp(lessonWith({ setup: [WEB, ...commands.map((run) => ({ run }))] }), teacher);
  const recording = recordingOf(await teacher.save());
  expect(recording.actions).toHaveLength(3);
  const facts = (await (await replayRecording(recording, hostDriver()))(2)) ?? [];
  const problemsWith = async (field: string): Promise<unknown> => {
    const ticked = facts.filter((fact) => fact.field === field);
    const source = writeLesson(recording, {
      title: '扩容',
      ask: 'A',
      hint: '',
      start: 2,
      facts: ticked,
      view: 'apps',
      offersSolution: false,
    });
    return (await solveLesson(parseLesson(source), hostDriver())).problems;
  };
  expect(await problemsWith('status.readyReplicas')).toEqual([]);
  expect(await problemsWith('spec.template.spec.containers[*].image')).toEqual([{ task: 0, code: 'early' }]);
});

test('wheelhouse check passes the manual’s example and explains other files', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'lessons-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const check = async (source: string, ...flags: string[]): Promise<string> => {
    const [file, lines] = [join(folder, 'lesson.yaml'), [] as string[]];
    writeFileSync(file, source);
    const exitCode = await checkLessons([file, '--lang=en', ...flags], (line) => lines.push(line.slice(file.length + 2)));
    return `${exitCode} ${lines.join('\n')}`;
  };
  expect(await check(EXAMPLE_LESSON)).toBe('0 OK. Tasks solved: 2.');
  expect(await check(EXAMPLE_LESSON.replace('view:', 'veiw:'))).toMatch(/^1 Line 3, veiw: There is no such field/);
  expect(await check(EXAMPLE_LESSON.replace('view:', 'veiw:'), '--lang=zh-CN')).toMatch(/^1 第 3 行，veiw：没有这个字段/);
  expect(await check(lessonWith({ setup: [{ fault: { type: 'nodeStop', node: 'none' } }] }).source)).toMatch(/^1 Set-up: .* refused/);
  const unsolvable = lessonWith({ tasks: [{ ask: 'A', goal: { objects: { kind: 'pods' } }, solution: { run: 'kubectl run' } }] });
  expect(await check(unsolvable.source)).toMatch(/^1 Task 1: the goal does not hold .* error: /);
});
