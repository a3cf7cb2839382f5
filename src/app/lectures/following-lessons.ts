// The lessons that follow a lecture. A link to Learn lists them, as in `?learn=course&lessons=first-pod,site-pod`.
import { type Outline, type OutlineItem, topicsIn } from '#app/explainers/outline.ts';
import { pageAddress } from '#app/state/reading.ts';
import type { Lecture } from './lecture.ts';

export const LESSONS_PARAMETER = 'lessons';

/** Returns the first lesson of each topic that a lecture has shown. */
export function followingLessons({ entries }: Lecture, outline: Outline): readonly OutlineItem[] {
  const topics = entries.flatMap(({ id }) => topicsIn(outline).find((topic) => topic.id === id) ?? []);
  const lessons = topics.flatMap((topic) => topic.lessons[0] ?? topic.borrowed ?? []);
  return lessons.filter(({ id }, index) => lessons.findIndex((each) => each.id === id) === index);
}

export function lessonsLink(lessons: readonly OutlineItem[]): string {
  const list = lessons.map(({ id }) => id).join();
  const address = pageAddress({ learn: 'course', ...(list && { [LESSONS_PARAMETER]: list }) });
  // A student chooses their own theme.
  address.searchParams.delete('theme');
  return address.href.replaceAll('%2C', ',');
}
