// Divides the time before a step's bindings leave into turns, because the scheduler decides about one pod after another.
import type { PodDecision } from '#protocol/index.ts';
import { type Span, shareOf } from '../motion/motion.ts';

export const TURN_MS = 1_700;
const TURNS_MAX = 3;

/** A turn has three equal parts: the nodes are filtered, the remaining ones get their scores, and the best is picked. */
export const TURN_PARTS = ['filter', 'score', 'pick'] as const;
export type TurnPart = (typeof TURN_PARTS)[number];

/** Lists the decisions whose scores are shown, in the order in which they were made. They end with the one that stays on screen. */
export function turnsUpTo(decisions: readonly PodDecision[], last: PodDecision): readonly PodDecision[] {
  const earlier = decisions.filter(({ messageId }) => messageId > 0 && messageId <= last.messageId);
  return earlier.toSorted((a, b) => a.messageId - b.messageId).slice(-TURNS_MAX);
}

/** Counts the parts of all turns that are over at a time. The last part lasts. */
export function partsPassed(turns: number, { startMs, endMs }: Span, timeMs: number): number {
  const parts = turns * TURN_PARTS.length;
  return Math.min(parts - 1, Math.floor(shareOf(timeMs, startMs, endMs) * parts));
}
