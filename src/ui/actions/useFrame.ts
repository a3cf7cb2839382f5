import { useLesson } from '../../lessons/state.ts';
import type { StoryFrame } from '../../protocol/index.ts';
import { useWorld } from '../../state/store.ts';

/** Returns the story step at the playhead. A lesson's setup is hidden, because it may give away the solution. */
export function useFrame(): StoryFrame | undefined {
  const frame = useWorld((state) => state.frame);
  const setUpInputs = useLesson((state) => state.lesson?.before.length);
  return frame && setUpInputs !== undefined && frame.inputIndex < setUpInputs ? undefined : frame;
}
