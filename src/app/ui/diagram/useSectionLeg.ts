// Follows the clock through the legs of a story step, in a section whose cards are laid out by CSS.
import { useMemo } from 'react';
import type { SectionAnswer } from '#protocol/motion.ts';
import { type Span, travelShare } from '#app/scenes/motion/motion.ts';
import { legsOf } from '#app/scenes/motion/sections/timing.ts';
import type { Transfer } from '#app/scenes/motion/sections/transfer.ts';
import { useClock } from '#app/state/clock.ts';
import { useShown } from '#app/state/shown.ts';

export interface LegUnderWay {
  readonly transfers: readonly Transfer[];
  readonly span: Span;
}

type AnswerOf<Type> = Extract<SectionAnswer, { readonly type: Type }>;

/** A token rests at its goal for this share of its leg, so that it can be read there. */
const REST_SHARE = 0.15;

/** Returns the section's answer as far as its things have come, and the leg that is under way. It has neither while the picture rests. */
export function useSectionLeg<Type extends SectionAnswer['type']>(
  type: Type,
): { readonly answer?: AnswerOf<Type>; readonly leg?: LegUnderWay } {
  const cue = useShown((state) => state.cue);
  const frame = useShown((state) => state.frame);
  const shown = useShown(({ snapshot }) => snapshot?.section);
  const legs = useMemo(() => (cue && frame ? legsOf(cue.before.section, cue.after.section, frame) : []), [cue, frame]);
  const arrived = useClock(({ timeMs = 0 }) => (cue ? Math.floor(travelShare(cue, timeMs) * legs.length) : 0));
  if (shown?.type !== type) return {};

  const leg = legs[arrived];
  if (!cue || !leg) return { answer: shown as AnswerOf<Type> };

  const legMs = (cue.arrivalMs - cue.departureMs) / legs.length;
  const startMs = cue.departureMs + arrived * legMs;
  const span = { startMs, endMs: startMs + legMs * (1 - REST_SHARE) };
  return { answer: leg.shown as AnswerOf<Type>, leg: { transfers: leg.transfers, span } };
}
