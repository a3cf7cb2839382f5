import { expect, test } from 'vitest';
import { hostDriver } from '#server/host-driver.ts';
import { EXAMPLE_SEAT_LESSON } from '#testing/example-lesson.ts';
import { parseLesson } from '../format/parse.ts';
import { checkGoal } from '../goals/check.ts';
import type { Act, ActionTask } from '../lesson.ts';
import { markSession } from '../run/mark.ts';
import { playLesson } from '../run/play.ts';
import { performAll } from '../run/solve-task.ts';
import { setUp, solveLesson } from '../run/solve.ts';
import { settle } from '#app/state/driver.ts';
import { commandLineOf } from '#app/state/command-line.ts';
import type { SeatState } from '#protocol/seats.ts';
import { inputsSinceDecision, routineMoveIn } from './routine-moves.ts';

const lesson = parseLesson(EXAMPLE_SEAT_LESSON);
const task = lesson.tasks[0] as ActionTask;
const [take] = task.solution as readonly [Act];
const move = (type: 'create' | 'delete' | 'wait' | 'leave'): Act => ({ input: { type: 'seat', action: { type } } });

async function seatAfter(acts: readonly Act[]): Promise<SeatState> {
  const driver = hostDriver();
  await setUp(lesson, driver);
  await performAll(acts, [], driver);
  await settle(driver);
  return (await driver.query<'seat'>({ type: 'seat' })).seat as SeatState;
}

test('the manual’s seat is solved step by step, as on the page', async () => {
  const problems = [];
  for await (const { problem } of playLesson(lesson, hostDriver())) problems.push(problem);
  expect(problems).toEqual([undefined]);
});

test('a hand-in of it is marked by replaying its moves', async () => {
  const { problems, session, progress } = await solveLesson(lesson, hostDriver());
  expect(problems).toEqual([]);
  expect(await markSession(lesson, session, progress, hostDriver())).toMatchObject({ matchesLesson: true, solved: [true] });
});

test.each([
  ['noSeat', []],
  ['inSeat', [take, move('create'), move('wait')]],
  ['leftSeat', [take, move('leave')]],
  ['seatMistakes', [take, move('create'), move('create'), move('wait'), move('delete'), move('wait'), move('leave')]],
])('the goal is missed with %s', async (code, acts) => {
  const driver = hostDriver();
  await setUp(lesson, driver);
  await performAll(acts, [], driver);
  await settle(driver);

  const check = await checkGoal(task.goal, driver, { setupInputs: lesson.before.length, fromPosition: 0 });
  expect(check).toMatchObject({ holds: false, needsInput: true, finding: { code } });
});

test.each([
  ['nothing while a pod is missing', [take], undefined, 0],
  ['nothing while the controller could create a pod twice', [take, move('create')], undefined, 1],
  ['leaving after a faultless round', [take, move('create'), move('wait')], 'leave', 2],
  [
    'leaving after a mistake has been put right',
    [take, move('create'), move('create'), move('wait'), move('delete'), move('wait')],
    'leave',
    2,
  ],
  ['nothing once the seat is left', [take, move('create'), move('wait'), move('leave')], undefined, 3],
])('the routine move is %s', async (_title, acts, routine, undoCount) => {
  const seat = await seatAfter(acts);
  expect([routineMoveIn(seat), inputsSinceDecision(seat)]).toEqual([routine, undoCount]);
});

test('a scheduler that has bound its only pod waits as a routine, but not just after a mistake', async () => {
  const events = [{ type: 'kubectl', ...commandLineOf('kubectl run solo --image=nginx:1.27') } as const];
  const bound: readonly Act[] = [
    { input: { type: 'seat', action: { type: 'take', parts: ['scheduler'], events } } },
    { input: { type: 'seat', action: { type: 'bind', node: 'node-1' } } },
  ];

  expect(routineMoveIn(await seatAfter(bound))).toBe('wait');
  expect(routineMoveIn(await seatAfter([...bound, ...bound.slice(1)]))).toBeUndefined();
  expect(routineMoveIn(await seatAfter([...bound, move('wait')]))).toBe('leave');
});

test('a seat that does not exist is refused, with its place in the file', () => {
  expect(() => parseLesson(EXAMPLE_SEAT_LESSON.replace('take: controller', 'take: etcd'))).toThrow(/seat/);
});
