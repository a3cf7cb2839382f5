import type { Lesson } from '../../../../lessons/lesson.ts';
import { LESSON_FRAGMENT } from '../../../../lessons/state.ts';
import { encodeText } from '../../../../state/share.ts';

/** Returns a link that starts a lesson. Unless the lesson is built in, the link contains it. */
export function lessonLink({ id, builtIn, source }: Lesson): URL {
  const address = new URL(globalThis.location.pathname, globalThis.location.href);
  if (builtIn) address.searchParams.set('lesson', id);
  else address.hash = LESSON_FRAGMENT + encodeText(source);
  return address;
}
