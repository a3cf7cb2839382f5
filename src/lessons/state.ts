// The user's place in a lesson. The page's frame loads this file at once; player.ts, which changes it, loads on demand.
import { create } from 'zustand';
import type { LessonProgress } from '../state/clusters/cluster.ts';
import { readStored } from '../state/storage.ts';
import type { Lesson } from './lesson.ts';

export interface LessonState {
  readonly lesson: Lesson | undefined;
  /** The task's index. It is below the first while the cluster is being prepared, and past the last once the lesson is finished. */
  readonly at: number;
  /** The visitor has asked for the hint. */
  readonly hinted: boolean;
  /** The task is done, and its explanation is on screen. */
  readonly solved: boolean;
  /** The answer that was given to a question, right or not. */
  readonly chosen: number | undefined;
}

export const useLesson = create<LessonState>()(() => ({ lesson: undefined, at: 0, hinted: false, solved: false, chosen: undefined }));

/** The storage key for the space-separated ids of finished lessons. */
export const FINISHED = 'lessons.finished';
export const hasFinishedLessons = (): boolean => readStored(FINISHED) !== undefined;

/** URL parameters: the lesson's id, and the number of its task counted from 1. */
const LESSON = 'lesson';
const TASK = 'task';

/** Returns the lesson and task that an address names. */
export function lessonInAddress({ searchParams }: URL): LessonProgress | undefined {
  const id = searchParams.get(LESSON);
  return id === null ? undefined : { id, task: Math.max(0, (Math.round(Number(searchParams.get(TASK) ?? 1)) || 1) - 1) };
}

export function setLessonInAddress({ searchParams }: URL, progress: LessonProgress | undefined): void {
  searchParams.delete(LESSON);
  searchParams.delete(TASK);
  if (progress) searchParams.set(LESSON, progress.id);
  if (progress && progress.task > 0) searchParams.set(TASK, String(progress.task + 1));
}
