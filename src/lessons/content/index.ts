// All built-in lessons, parsed. Code that needs only some of them uses built-in.ts or on-demand.ts.
import type { Chapter } from '../lesson.ts';
import { builtInLesson } from './built-in.ts';
import { COURSE } from './course.ts';

export const CHAPTERS: readonly Chapter[] = COURSE.map(({ title, ids }) => ({
  title,
  lessons: ids.flatMap((id) => builtInLesson(id) ?? []),
}));

export const LESSONS = CHAPTERS.flatMap(({ lessons }) => lessons);
