import { useLesson } from '../../lessons/state.ts';
import type { StoryFrame } from '../../protocol/index.ts';
import { useWorld } from '../../state/store.ts';

/** Returns the story step at the playhead. The set-up of a lesson is not told, because it may be what the learner has to find out. */
export function useFrame(): StoryFrame | undefined {
  const frame = useWorld((state) => state.frame);
  const setUpInputs = useLesson((state) => state.lesson?.before.length);
  return frame && setUpInputs !== undefined && frame.inputIndex < setUpInputs ? undefined : frame;
}
