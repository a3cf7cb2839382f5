// Where the visitor is in a lesson. Small, because the page's frame shows it from the beginning; player.ts moves it.
import { create } from 'zustand';
import { readStored } from '../state/storage.ts';
import type { Lesson } from './lesson.ts';

export interface Standing {
  readonly lesson: Lesson | undefined;
  /** The task's index. Before the first one the lesson's cluster is being prepared; behind the last one it is over. */
  readonly at: number;
  /** The visitor has asked for the hint. */
  readonly hinted: boolean;
  /** The task is done, and what it taught is being read. */
  readonly solved: boolean;
  /** The answer that was given to a question, right or not. */
  readonly chosen: number | undefined;
}

export const useLesson = create<Standing>()(() => ({ lesson: undefined, at: 0, hinted: false, solved: false, chosen: undefined }));

/** Ids of the lessons that the visitor has finished, kept with a space between them. */
export const FINISHED = 'lessons.finished';
export const hasFinishedLessons = (): boolean => readStored(FINISHED) !== undefined;

/** The lesson's name in the address and in the tab's storage. */
export const LESSON = 'lesson';

/** The lesson that the page's address asks for, or that the tab was in before a reload. */
export const askedLesson = (): string | undefined =>
  new URLSearchParams(globalThis.location.search).get(LESSON) ?? readStored(LESSON, 'tab');
