// Finds the moves that leave a student nothing to decide. A lesson makes them by itself.
import type { SeatState } from '#protocol/seats.ts';

type Turns = SeatState['turns'];

/** Returns the index of the last turn that was more than a correct wait, or -1. */
export const lastDecisionIn = (turns: Turns): number => turns.findLastIndex(({ deed, verdict }) => deed !== undefined || verdict.isMistake);

/** Just after a mistake nothing is routine, so that the student can read its verdict and undo it. */
export function routineMoveIn({
  isLeft,
  isLost,
  isOver,
  hasWork,
  isWatchBehind,
  hasEvents,
  turns,
}: SeatState): 'wait' | 'leave' | undefined {
  if (isLeft || isLost || hasWork || turns.at(-1)?.verdict.isMistake) return undefined;
  if (isOver) return 'leave';

  return isWatchBehind || hasEvents ? 'wait' : undefined;
}

/** Counts the inputs from the student's last decision on. */
export const inputsSinceDecision = ({ turns, isLeft }: SeatState): number =>
  turns.length - Math.max(0, lastDecisionIn(turns)) + Number(isLeft);
