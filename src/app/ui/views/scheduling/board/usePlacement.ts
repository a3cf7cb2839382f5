import { type RefObject, useLayoutEffect, useRef } from 'react';
import { animateWith, useHasTravel, useTravellingViewStep } from '#app/ui/diagram/useProgress.ts';

const DROP_PX = 60;

/**
 * Lowers a placed pod into its node, while the clock plays that step. Returns the ref for any element of the board.
 * @param move the index of the move that is drawn, which may follow the clock a frame later
 */
export function usePlacement(move: number): RefObject<HTMLDivElement | null> {
  const part = useRef<HTMLDivElement>(null);
  const cue = useTravellingViewStep();
  const hasTravel = useHasTravel();

  useLayoutEffect(() => {
    const pod = part.current?.closest('[data-move]')?.querySelector('[data-event=placed]');
    return cue && pod && hasTravel ? animateWith(cue, pod, { translate: [`0 ${-DROP_PX}px`, '0 0'] }) : undefined;
  }, [cue, move, hasTravel]);
  return part;
}
