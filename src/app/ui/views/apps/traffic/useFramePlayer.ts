// Plays the frames of two futures on the page's clock, which it borrows for as long as they are shown.
import { useEffect, useMemo } from 'react';
import { framesMotion } from '#app/scenes/motion/story-cues.ts';
import { clearClock, pauseClock, runClock, setClock, useClock } from '#app/state/clock.ts';
import { letClockLead } from '#app/state/motion.ts';
import { useWorld } from '#app/state/store.ts';

const FRAME_MS = 500;

export interface FramePlayer {
  readonly index: number;
  readonly isPlaying: boolean;
  seek(index: number): void;
  toggle(): void;
}

/** Plays from the first frame to the last. */
export function useFramePlayer(count: number): FramePlayer {
  const motion = useMemo(() => framesMotion({ model: useWorld.getState().model }, count, FRAME_MS), [count]);
  const index = useClock((clock) => (clock.motion === motion ? Math.floor((clock.timeMs ?? 0) / FRAME_MS) : 0));
  const isPlaying = useClock((clock) => clock.motion === motion && clock.isRunning);

  useEffect(() => {
    const endLead = letClockLead();
    setClock(0, motion);
    void runClock(motion.durationMs);

    return () => {
      endLead();
      if (useClock.getState().motion === motion) clearClock();
    };
  }, [motion]);

  return {
    index,
    isPlaying,
    seek: (next) => setClock(next * FRAME_MS, motion),
    toggle() {
      if (isPlaying) return pauseClock();

      const { motion: onClock, timeMs = Infinity } = useClock.getState();
      if (onClock !== motion || timeMs >= motion.durationMs) setClock(0, motion);
      void runClock(motion.durationMs);
    },
  };
}
