// Opens recorded work in the current simulator.
import { readAttempt } from '#app/lessons/homework/attempt.ts';
import type { Attempt } from '#app/lessons/homework/attempt.ts';
import type { SavedSession } from '#protocol/index.ts';
import { etcdIn } from '#sim/etcd/members.ts';
import { decodeSession } from '#app/state/share.ts';
import type { Recording } from './corpus.ts';
import { describeObjects } from './objects.ts';
import { Marker, type Marks } from '#app/marking/marker.ts';
import { manifestEdits } from '#app/lessons/format/lazy-edits.ts';
import type { Lesson } from '#app/lessons/lesson.ts';
import type { ClusterDriver } from '#app/state/driver.ts';
import { hostDriver } from '#server/host-driver.ts';
import type { LessonProgress } from '#app/state/clusters/cluster.ts';
import { checkGoals, runCommand } from './rule-scenarios.ts';

export function accepted<T extends object>(value: T | string): T {
  if (typeof value === 'string') throw new Error(`the saved work was refused: ${value}`);
  return value;
}

export const attemptIn = async (text: string): Promise<Attempt> => accepted(await readAttempt(new Blob([text])));

export const sessionInLink = (link: string): SavedSession => accepted(decodeSession(/#s=([\w-]*)/.exec(link)?.[1] ?? ''));

/** The parts of a recording that opening it must give again, and whether the page would warn. */
export type Result = Partial<Pick<Recording, 'objects' | 'probe' | 'goals' | 'marks'>> & { readonly warns?: boolean };

/** Only Vite can load the built-in lessons, so the test file passes this in. */
export type FindLesson = (progress: LessonProgress) => Promise<Lesson | undefined>;

/**
 * Every recorded claim is true. The releases could not confirm one if the next input came at the same moment and undid the goal, and such
 * a task now gets its mark.
 */
function withTrueClaims(marks: Recording['marks']): Recording['marks'] {
  if (!marks?.tasks?.includes('unconfirmed')) return marks;
  const tasks = marks.tasks.map((mark) => (mark === 'unconfirmed' ? 'solved' : mark));
  return { ...marks, tasks, solved: tasks.filter((mark) => mark === 'solved').length };
}

export const expectedOf = ({ objects, probe, goals, marks }: Recording): Result => ({
  warns: false,
  objects,
  probe,
  goals,
  marks: withTrueClaims(marks),
});

export async function marksOf(text: string, findLesson: FindLesson, driver: ClusterDriver = hostDriver()): Promise<Marks> {
  // The test file's lookup loads this only among Vite's modules, and this marker is one of Node's.
  await manifestEdits.load();
  const attempt = await attemptIn(text);
  const lesson = accepted((await findLesson(attempt.progress)) ?? 'its lesson is unknown');
  return accepted(await new Marker(lesson, () => ({ ...driver, close: () => undefined })).mark(attempt));
}

/** Opens a link or marks a hand-in. */
export async function reopen({ attempt, link = '', probe, goals }: Recording, findLesson: FindLesson): Promise<Result> {
  let opened: Result = {};
  const driver = hostDriver((host, divergence) => {
    opened = { warns: divergence !== undefined, objects: describeObjects(etcdIn(host['session'].kernel)) };
  });
  if (attempt === undefined) await driver.open(sessionInLink(link).config, sessionInLink(link));
  const marks = attempt === undefined ? undefined : await marksOf(attempt, findLesson, driver);
  const checks = goals?.map(({ check }) => check);
  return {
    ...opened,
    marks,
    goals: checks && (await checkGoals(checks, driver)),
    probe: probe && { ...probe, stdout: await runCommand(probe.command, driver) },
  };
}
