import { useLesson } from '#app/lessons/state.ts';
import type { StoryFrame } from '#protocol/index.ts';
import { useShownStop } from '#app/state/demo-stop.ts';

/** Selects a value from the story step that the page tells. A lesson's setup is hidden, because it may give away the solution. */
export function useFromFrame<T>(select: (frame: StoryFrame | undefined) => T): T {
  const setUpInputs = useLesson((state) => state.lesson?.before.length);
  return useShownStop(({ frame }) => select(frame && setUpInputs !== undefined && frame.inputIndex < setUpInputs ? undefined : frame));
}

/** Returns the story step that the page tells. */
export const useFrame = (): StoryFrame | undefined => useFromFrame((frame) => frame);
