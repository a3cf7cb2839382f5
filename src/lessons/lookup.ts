import type { LessonProgress } from '../state/clusters/cluster.ts';
import { builtInLesson } from './content/built-in.ts';
import { drillWithId } from './drills/drill.ts';
import { parseLesson } from './format/parse.ts';
import { LessonError } from './format/problems.ts';
import type { Lesson } from './lesson.ts';

/** Lessons that are not built in, by source. The page compares lessons by identity, so each is parsed once. */
const bySource = new Map<string, Lesson | undefined>();

function fromSource(source: string): Lesson | undefined {
  if (bySource.has(source)) return bySource.get(source);
  try {
    bySource.set(source, parseLesson(source));
  } catch (error) {
    if (!(error instanceof LessonError)) throw error;
    bySource.set(source, undefined);
  }
  return bySource.get(source);
}

/** Returns the lesson that a progress record belongs to, if it is known and valid. */
export function lessonFor(progress: LessonProgress | undefined): Lesson | undefined {
  if (!progress) return undefined;
  const lesson = progress.source === undefined ? (builtInLesson(progress.id) ?? drillWithId(progress.id)) : fromSource(progress.source);
  return lesson?.id === progress.id ? lesson : undefined;
}
