import { isWithinMotion, useClock } from '#app/state/clock.ts';
import { useReader } from '../../actions/reading/reader-state.ts';

/** Whether the picture has come to the end of a paragraph's step, or the reader has gone past it. */
export function useHasPlayed(index: number): boolean {
  const isPassed = useReader(({ paragraph }) => paragraph > index);
  const isAtRest = useReader(({ paragraph, status, isBehind }) => paragraph === index && status === 'shown' && !isBehind);
  const isBeforeEnd = useClock(isWithinMotion);
  return isPassed || (isAtRest && !isBeforeEnd);
}
