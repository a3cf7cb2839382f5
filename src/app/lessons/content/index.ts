// All built-in lessons, for tests and tools. Importing this module parses them in one task, so the page uses built-in.ts or on-demand.ts.
import { builtInLesson, courseChapters, courseLessons } from './built-in.ts';
import { CHECK_LESSON_IDS } from './course.ts';

export const CHAPTERS = courseChapters();
export const LESSONS = courseLessons();

/** The tasks that end the core topics' checks. They belong to no chapter's list. */
export const CHECK_LESSONS = CHECK_LESSON_IDS.flatMap((id) => builtInLesson(id) ?? []);
