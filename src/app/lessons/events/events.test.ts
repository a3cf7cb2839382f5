import { expect, test } from 'vitest';
import { hostDriver } from '#server/host-driver.ts';
import { settle } from '#app/state/driver.ts';
import { parseLesson } from '../format/parse.ts';
import { checkGoal, contextOf, observeInputs } from '../goals/check.ts';
import type { ActionTask } from '../lesson.ts';
import { markSession } from '../run/mark.ts';
import { playLesson } from '../run/play.ts';
import { performAll } from '../run/solve-task.ts';
import { setUp, solveLesson } from '../run/solve.ts';
import { eventActsOf } from './events.ts';
import { rewindOf } from './rewind.ts';

const SOURCE = `
id: lost-node
title: A lost node
cluster: { behaviorVersion: 12, nodes: 2 }
setup:
  - run: kubectl cordon node-1
  - run: kubectl create deployment web --image=nginx:1.27
  - run: kubectl uncordon node-1
  - run: kubectl expose deployment web --port=80
  - visitors: { service: web, rate: 1 }
tasks:
  - ask: Keep the visits from failing.
    events:
      - { fault: { type: nodeStop, node: node-2 }, says: node-2 loses power. }
      - run: sleep 90
    tryAgain: changes
    goal:
      traffic: { service: web, failed: { max: 0 }, since: task, after: 60 }
    solution: { run: kubectl scale deployment web --replicas=2 }
    nearMisses: [{ actions: { run: kubectl scale deployment web --replicas=1 } }]
`;
const lesson = parseLesson(SOURCE);
const task = lesson.tasks[0] as ActionTask;
const context = contextOf(lesson, [], 0);

test('a task with events is solved step by step, as on the page', async () => {
  const problems = [];
  for await (const { problem } of playLesson(lesson, hostDriver())) problems.push(problem);
  expect(problems).toEqual([undefined]);
});

test('a hand-in counts only with the lesson’s own events', async () => {
  const { problems, session, progress } = await solveLesson(lesson, hostDriver());
  expect(problems).toEqual([]);
  expect(await markSession(lesson, session, progress, hostDriver())).toMatchObject({ matchesLesson: true, solved: [true] });

  const milder = JSON.parse(JSON.stringify(session).replace('"nodeStop"', '"nodeStart"'));
  expect(await markSession(lesson, milder, progress, hostDriver())).toMatchObject({ matchesLesson: false, solved: [false] });
});

test('a failed visit loses the try, and Try again repeats only the changes that prepare the cluster', async () => {
  const driver = hostDriver();
  await setUp(lesson, driver);
  expect(await checkGoal(task.goal, driver, context)).toMatchObject({ holds: false, needsInput: true, finding: { code: 'eventsAhead' } });

  const own = ['kubectl scale deployment web --replicas=2', 'kubectl scale deployment wbe --replicas=3', 'kubectl cordon node-2'];
  await performAll([...eventActsOf(task), ...own.map((command) => ({ command }))], [], driver);
  await settle(driver);
  expect(await checkGoal(task.goal, driver, context)).toMatchObject({ holds: false, isLost: true, finding: { code: 'failedLate' } });
  expect(await observeInputs(driver, context)).toHaveLength(own.length);

  const session = await driver.save();
  expect(rewindOf(task, context, session)).toMatchObject({
    undoCount: 5,
    repeated: [{ args: ['scale', 'deployment', 'web', '--replicas=2'] }],
  });
  expect(rewindOf({ ...task, tryAgain: 'files' }, context, session)).toEqual({ undoCount: 5, repeated: [] });
});

test('visits that fail while the student prepares do not lose the try', async () => {
  const driver = hostDriver();
  await setUp(lesson, driver);
  const commands = ['kubectl scale deployment web --replicas=0', 'sleep 90'];
  await performAll(
    commands.map((command) => ({ command })),
    [],
    driver,
  );
  await settle(driver);

  const check = await checkGoal(task.goal, driver, context);
  expect([check.finding?.code, check.isBeforeEvents, check.isLost]).toEqual(['failedLate', true, undefined]);
});

test.each([
  ['an event that is two actions', '- run: sleep 90', '- { run: sleep 90, visit: "http://web/" }', /oneOfFields/],
  ['an event that applies a missing file', '- run: sleep 90', '- apply: web.yaml', /web\.yaml/],
])('%s is refused', (_name, from, to, message) => {
  expect(() => parseLesson(SOURCE.replace(from, to))).toThrow(message);
});
