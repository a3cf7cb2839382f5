import { isInTest, useLesson } from '#app/lessons/state.ts';

/** Whether the open lesson has this wrong value on purpose, so that advice would give away the exercise. In a test, any advice would. */
export function isPartOfLesson(value: string): boolean {
  if (isInTest(useLesson.getState())) return true;
  const { source = '', files, before } = useLesson.getState().lesson ?? {};
  const text = source + JSON.stringify([files, before]);
  return text
    .split(value)
    .slice(1)
    .some((after) => !/^\w/.test(after));
}
