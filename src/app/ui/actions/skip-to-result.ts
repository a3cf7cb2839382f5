import { setSkipsEvents } from '#app/lessons/state.ts';
import { skipDecision } from '#app/state/scheduling.ts';
import { useWorld, world } from '#app/state/store.ts';

/** Goes to the end of the story and, in the Scheduling view, to the result of its decision. */
export async function skipToResult(): Promise<void> {
  const { playing, frame, model } = useWorld.getState();
  const isStoryOver = !playing && (frame === undefined || frame.result !== undefined);
  const hasSkippedDecision = skipDecision();
  if (model.inputs.at(-1)?.input.event) setSkipsEvents(true);

  // After an outcome, the story would go on to the cluster's next activity.
  if (!hasSkippedDecision || !isStoryOver) await world.skipToResult();
}
