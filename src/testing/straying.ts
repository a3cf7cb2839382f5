// Plays a lesson as a student who strays in every task, and checks that there is always a way on.
// Node loads this file itself, with its own copies of the lazy modules.
import '#app/lessons/format/with-includes.ts';
import { solutionInputs } from '#app/lessons/feedback/actions.ts';
import { contextOf } from '#app/lessons/goals/check.ts';
import type { Lesson } from '#app/lessons/lesson.ts';
import { TaskPlayback } from '#app/lessons/playback-rules.ts';
import { findUndoneTask, reopenFrom } from '#app/lessons/records.ts';
import { type ClusterDriver, returnTo, settle } from '#app/state/driver.ts';
import { markSession } from '#app/lessons/run/mark.ts';
import { type LessonWork, findTaskStart, trySolution } from '#app/lessons/run/restart.ts';
import { setUp } from '#app/lessons/run/solve.ts';
import { type UserInput, isQuiet } from '#protocol/index.ts';
import { hostDriver } from '#server/host-driver.ts';
import type { TaskRecord } from '#app/state/clusters/cluster.ts';
import { locateRecords } from '#app/state/clusters/solved-moments.ts';
import { WorldFailure } from '#app/state/worker-client.ts';
import { internalsIn } from './feedback-problems.ts';
import type { SharedAnswers } from './shared-answers.ts';

const STRAYS = ['slip', 'deletion', 'later step', 'undo', 'reload'] as const;
type Stray = (typeof STRAYS)[number];

const DELETED_KINDS = ['pods', 'deployments,statefulsets,daemonsets,jobs', 'services,configmaps,secrets,pvc', 'all'];

/** Doubles one letter or digit. */
function withSlip(text: string, seed: number): string {
  const places = [...text.matchAll(/\w\b(?!:)/g)];
  const index = places[seed % places.length]?.index ?? 0;
  return text.slice(0, index + 1) + text.slice(index);
}

/** Returns the inputs of a stray. A task in which it has none gets a deletion instead. */
function strayInputs(stray: Stray, { lesson, at }: LessonWork, seed: number): readonly UserInput[] {
  const [first] = solutionInputs(lesson, at);
  const nextTask = lesson.tasks.findIndex((task, index) => index > at && task.kind === 'deed');
  if (stray === 'reload' && first) return [first];
  if (stray === 'later step' && nextTask >= 0) return solutionInputs(lesson, nextTask);
  if (stray === 'slip' && first?.type === 'kubectl') {
    const files = first.files.map((file) => ({ ...file, text: withSlip(file.text, seed) }));
    return [files.length > 0 ? { ...first, files } : { ...first, args: withSlip(first.args.join('\0'), seed).split('\0') }];
  }
  return [{ type: 'kubectl', args: ['delete', DELETED_KINDS[seed % DELETED_KINDS.length] ?? '', '--all', '--wait=false'], files: [] }];
}

async function undo(work: LessonWork, driver: ClusterDriver): Promise<LessonWork> {
  const { endPosition, nowUs } = await driver.update({ type: 'undo' });
  const session = await driver.save();
  const before = { ...work.session, endPosition: work.session.position };
  const undone = findUndoneTask(work.lesson, work.records, before, { inputs: session.inputs, endPosition, nowUs });
  return undone < 0 ? { ...work, session } : { ...work, session, at: undone, records: reopenFrom(work.records, undone) };
}

async function strayFrom(work: LessonWork, stray: Stray, seed: number, driver: ClusterDriver): Promise<LessonWork> {
  const canUndo = work.session.inputs.slice(work.lesson.before.length).some(({ input }) => !isQuiet(input));
  if (stray === 'undo' && canUndo) return undo(work, driver);
  for (const input of strayInputs(stray, work, seed)) {
    await driver.update({ type: 'input', input }).catch((error: unknown) => {
      if (!(error instanceof WorldFailure)) throw error;
    });
    await (stray === 'reload' ? driver.update({ type: 'story', move: 'next', playing: true }) : settle(driver));
  }
  const session = await driver.save();
  if (stray === 'reload') await driver.open(session.config, session);
  return { ...work, session };
}

async function checkFeedback({ lesson, at, session, records }: LessonWork, driver: ClusterDriver): Promise<void> {
  const rules = new TaskPlayback(lesson, at, driver, () => contextOf(lesson, locateRecords(records, session.inputs), at));
  await rules.check(false);

  const [problem] = internalsIn(await rules.feedback({ isQuiet: true, isEarly: true }), rules);
  if (problem !== undefined) throw new Error(`Task ${at + 1} ${problem}`);
}

async function advance(work: LessonWork, record: TaskRecord, driver: ClusterDriver): Promise<LessonWork> {
  const task = work.lesson.tasks[work.at];
  const solved = task?.kind === 'question' ? { choices: [task.options.findIndex(({ right }) => right)] } : record;
  return { ...work, at: work.at + 1, records: [...work.records.slice(0, work.at), solved], session: await driver.save() };
}

/** "Do it for me" restarts only if the solution fails, so later tasks meet what a stray has left behind. */
async function finishTask(work: LessonWork, way: 'Restart' | 'Do it for me', driver: ClusterDriver): Promise<LessonWork> {
  const direct = way === 'Do it for me' && (await trySolution(work, driver));
  if (direct) return advance(work, direct, driver);
  const start = await findTaskStart(work, driver);
  await returnTo(start.session, driver);
  const record = await trySolution(start, driver);
  if (!record) throw new Error(`Task ${work.at + 1} cannot be finished by "${way}".`);
  return advance(start, record, driver);
}

/** Returns which tasks marking accepts in the end. Ten seeds in a row give each task every stray with both ways on. */
export async function strayThrough(lesson: Lesson, seed: number, answers: SharedAnswers): Promise<readonly boolean[]> {
  const driver = answers.wrap(hostDriver());
  await setUp(lesson, driver);
  let work: LessonWork = { lesson, at: 0, records: [], session: await driver.save() };
  for (const at of lesson.tasks.keys()) {
    const turn = seed + at;
    work = await strayFrom(work, STRAYS[turn % STRAYS.length] ?? 'slip', seed * 7 + at, driver);
    await checkFeedback(work, driver);
    while (work.at <= at) work = await finishTask(work, turn % 2 === 0 ? 'Restart' : 'Do it for me', driver);
  }

  // Marking shares no answers, because its replay must reach the goals by itself.
  const { solved } = await markSession(lesson, work.session, { id: lesson.id, task: work.at, records: work.records }, hostDriver());
  return solved;
}
