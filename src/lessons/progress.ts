// Records the student's progress in each task. It is saved with the lesson's cluster.
import { isQuiet } from '../protocol/index.ts';
import type { TaskRecord } from '../state/clusters/cluster.ts';
import { useCluster } from '../state/clusters/current.ts';
import { saveLessonProgress } from '../state/clusters/open.ts';
import { type TaskContext, contextOf } from './goals/check.ts';
import type { Lesson } from './lesson.ts';
import { useLesson } from './state.ts';
import { locateRecords } from '../state/clusters/solved-moments.ts';
import { useWorld } from '../state/store.ts';

export const records = (): readonly TaskRecord[] => useCluster.getState().info?.lesson?.records ?? [];

export const currentRecord = (): TaskRecord => records()[useLesson.getState().at] ?? {};

export const currentContext = (lesson: Lesson): TaskContext =>
  contextOf(lesson, locateRecords(records(), useWorld.getState().model.inputs), useLesson.getState().at);

/** Whether the student has made more changes in the current task than its solution does. */
export function hasDoneMore(): boolean {
  const { lesson, at } = useLesson.getState();
  const task = lesson?.tasks[at];
  if (!lesson || task?.kind !== 'deed') return false;
  const { setupInputs, fromPosition } = currentContext(lesson);
  const own = useWorld.getState().model.inputs.slice(setupInputs);
  return own.filter(({ input, position }) => position >= fromPosition && !isQuiet(input)).length > task.solution.length;
}

/** Changes the record of the current task. */
export function record(change: TaskRecord): void {
  const progress = useCluster.getState().info?.lesson;
  const { at, lesson } = useLesson.getState();
  if (!progress || progress.id !== lesson?.id || at < 0) return;
  const all = Array.from({ length: Math.max(records().length, at + 1) }, (_, index) => records()[index] ?? {});
  saveLessonProgress({ ...progress, records: all.with(at, { ...all[at], ...change }) }, 'content');
}
