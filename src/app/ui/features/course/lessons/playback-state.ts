import { isSkipping } from '#app/state/playback.ts';
import type { WorldState } from '#app/state/store.ts';

/** Whether the result of the last action is still to come. Visitors and playback by the clock have no end to wait for. */
export function playbackOf({ playing, pace, held, stopped, frame, model }: WorldState): 'playing' | 'paused' | undefined {
  // A skip pauses playback, and in a lesson takes a while.
  if (isSkipping()) return 'playing';
  if (playing) return pace.mode === 'beats' && model.inputs.at(-1)?.input.type !== 'visitors' ? 'playing' : undefined;

  const isInterrupted = held && stopped === 'asked' && !model.quiet && !frame?.result;
  return isInterrupted || model.position < model.endPosition ? 'paused' : undefined;
}
