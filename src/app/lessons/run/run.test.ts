import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { checkLessons } from '#server/check-lesson.ts';
import { hostDriver } from '#server/host-driver.ts';
import { EXAMPLE_LESSON, EXAMPLE_QUESTION, QUIZ_LESSON } from '#testing/example-lesson.ts';
import { recordingOf, replayRecording } from '../author/recording.ts';
import { writeLesson } from '../author/write.ts';
import { deployment } from '#testing/clusters.ts';
import { parseLesson } from '../format/parse.ts';
import type { LessonDocument } from '../format/schema.ts';
import { type Lesson, progressAt } from '../lesson.ts';
import { markSession } from './mark.ts';
import { setUp, solveLesson } from './solve.ts';

const lessonWith = (fields: Partial<LessonDocument>): Lesson =>
  parseLesson(JSON.stringify({ id: 'a', title: 'A', cluster: { nodes: 1 }, tasks: [{ ask: 'A', look: 'past' }], ...fields }));

/** Returns the exit code and the output of `wheelhouse check`. */
async function check(source: string | Uint8Array, ...flags: string[]): Promise<string> {
  const folder = mkdtempSync(join(tmpdir(), 'lessons-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const [file, lines] = [join(folder, 'lesson.yaml'), [] as string[]];
  writeFileSync(file, source);
  const exitCode = await checkLessons([file, '--lang=en', ...flags], (line) => lines.push(line.slice(file.length + 2)));
  return `${exitCode} ${lines.join('\n')}`;
}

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

type WrittenExperiment = LessonDocument['tasks'][number]['experiment'];
const OPTIONS = [{ text: 'No' }, { text: 'Yes', right: true }];
const DELETE_WEB = { run: 'kubectl delete deployment web' };
const NO_PODS = { objects: { kind: 'pods', count: 0 } };
const ONE_POD = { objects: { kind: 'pods', count: 1 } };
const question = (experiment: WrittenExperiment): LessonDocument['tasks'][number] => ({ ask: 'A', options: OPTIONS, experiment });

test('an experiment starts where its task begins, and changes neither the cluster nor the files of later tasks', async () => {
  const scaled = (replicas: number): { apply: string; replace: { from: string; to: string }[] } => ({
    apply: 'web.yaml',
    replace: [{ from: 'replicas: 1', to: `replicas: ${replicas}` }],
  });
  const pods = (count: number): typeof ONE_POD => ({ objects: { kind: 'pods', count } });
  const lesson = lessonWith({
    files: [{ name: 'web.yaml', text: deployment('web', 1) }],
    setup: [{ apply: 'web.yaml' }],
    tasks: [
      question({ actions: scaled(0), goal: NO_PODS }),
      question({ goal: ONE_POD }),
      {
        ask: 'A',
        goal: pods(2),
        solution: scaled(2),
        predict: [{ before: 1, ask: 'A', options: OPTIONS, experiment: { actions: scaled(3), goal: pods(3) } }],
      },
      question({ goal: [pods(2), { not: { ran: { command: 'apply' } } }] }),
    ],
  });
  const { problems, session } = await solveLesson(lesson, hostDriver());
  expect(problems).toEqual([]);
  expect(session.inputs).toHaveLength(2);
});

test('an experiment that proves nothing is reported with its place, in both languages', async () => {
  const { source } = lessonWith({
    setup: [WEB],
    tasks: [
      question({ actions: { run: 'kubectl delete pods --all' }, goal: [{ ran: { command: 'delete' } }, NO_PODS] }),
      question({ actions: DELETE_WEB, goal: ONE_POD }),
      question({ actions: { fault: { type: 'nodeStop', node: 'none' } }, goal: NO_PODS }),
      {
        ask: 'A',
        goal: NO_PODS,
        solution: DELETE_WEB,
        predict: [{ before: 1, ask: 'A', options: OPTIONS, experiment: { actions: { run: 'kubectl delete deploy wbe' }, goal: NO_PODS } }],
      },
    ],
  });
  expect((await check(source)).split('\n')).toEqual([
    expect.stringMatching(/^1 Task 1: the experiment does not prove the right option, because entry 2 of its goal/),
    expect.stringMatching(/^Failing condition: { objects: { kind: pods, count: 0/),
    expect.stringMatching(/^Actual state: .*web-/),
    expect.stringMatching(/^Task 2: the experiment’s goal holds before its actions/),
    expect.stringMatching(/^Task 3: .* refused/),
    expect.stringMatching(/^Task 4, prediction 1: .* entry 1 .* "wbe" not found/),
    expect.stringMatching(/^Failing condition/),
    expect.stringMatching(/^Actual state/),
  ]);
  expect(await check(source, '--lang=zh-CN')).toMatch(/^1 任务 1：实验没能验证正确选项，目标的第 2 项不成立。.*任务 4 的预测 1：/s);
});

test('wheelhouse check proves the manual’s experiment, and names the field of an invalid one', async () => {
  const withQuestion = (text: string): string => EXAMPLE_LESSON.replace('debrief:', `${text.replaceAll(/^(?=.)/gm, '  ')}debrief:`);
  expect(await check(withQuestion(EXAMPLE_QUESTION))).toMatch(/^0 OK. Tasks solved: 3. Answers proved: 1.\nTask 1, prediction 1: .*$/);
  expect(await check(withQuestion(EXAMPLE_QUESTION.replace(/run: kubectl delete.*/, 'apply: none.yaml')))).toMatch(
    /^1 Line \d+, tasks\[2\]\.experiment\.actions\[1\]\.apply: The lesson has no file none.yaml/,
  );
  expect(await check(withQuestion('- { ask: A, look: past, experiment: { goal: { objects: { kind: pods } } } }\n'))).toMatch(
    /tasks\[2\]\.experiment: This field needs options/,
  );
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
  expect(await check(QUIZ_LESSON)).toMatch(/^0 OK.*\nTask 1: .* no experiment.\n.*set cluster.behaviorVersion to 13/);
  expect(await check(EXAMPLE_LESSON)).toBe(
    '0 OK. Tasks solved: 2.\nTask 1, prediction 1: the right option is not proved, because it has no experiment.',
  );
  expect(await check(EXAMPLE_LESSON.replace('view:', 'veiw:'))).toMatch(/^1 Line 3, veiw: There is no such field/);
  expect(await check(EXAMPLE_LESSON.replace('view:', 'veiw:'), '--lang=zh-CN')).toMatch(/^1 第 3 行，veiw：没有这个字段/);
  expect(await check(lessonWith({ setup: [{ fault: { type: 'nodeStop', node: 'none' } }] }).source)).toMatch(/^1 Set-up: .* refused/);
  const unsolvable = lessonWith({ tasks: [{ ask: 'A', goal: { objects: { kind: 'pods' } }, solution: { run: 'kubectl run' } }] });
  expect(await check(unsolvable.source)).toMatch(/^1 Task 1: the goal does not hold .* error: /);
});

test('wheelhouse check gives the failing condition, its actual value, and the answers that it did not prove', async () => {
  const hasReplicas = (replicas: number) => ({ objects: { kind: 'deployment', name: 'web', where: { 'spec.replicas': replicas } } });
  const { source } = lessonWith({
    setup: [WEB],
    tasks: [
      { ask: 'A', goal: { answer: { is: 'web' } } },
      {
        ask: 'A',
        checklist: [
          { text: 'A', goal: { not: hasReplicas(1) } },
          { text: 'A', goal: { not: hasReplicas(2) } },
        ],
        solution: { run: 'kubectl scale deployment web --replicas=2' },
      },
      { ask: 'A', options: OPTIONS, experiment: { goal: ONE_POD } },
    ],
  });
  expect((await check(source)).split('\n')).toEqual([
    expect.stringMatching(/^1 Task 2: the goal does not hold after the solution/),
    'Failing condition of item 2: { not: { objects: { kind: deployment, name: web, where: { spec.replicas: 2 } } } }',
    'Actual state: In Deployment web, spec.replicas is 2.',
    expect.stringMatching(/^Task 1: the answer is not proved, because it is given with “is”/),
    'Task 3: the answer is not proved, because the check stopped earlier.',
  ]);
});

test('check reads a lesson in any encoding that the page reads', async () => {
  const text = 'id: a\ntitle: A\n作业: 1\n';
  const gbk = Buffer.from(text.replace('作业', '\xd7\xf7\xd2\xb5'), 'latin1');
  expect(await check(gbk)).toContain('作业');
  expect(await check(Buffer.from(text, 'utf16le'))).toContain('作业');
  await expect(check(Buffer.from('%PDF-1.7'))).rejects.toThrow('is not a text file');
});
