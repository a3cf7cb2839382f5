import { useDeferredValue } from 'react';
import type { PodDecision } from '#protocol/index.ts';
import { TURN_PARTS, type TurnPart, partsPassed, turnsUpTo } from '#app/scenes/flow/turns.ts';
import type { Span } from '#app/scenes/motion/motion.ts';
import { useClock } from '#app/state/clock.ts';
import { useShown } from '#app/state/shown.ts';
import { useFollowedPod } from '#app/state/followed-pod.ts';
import { world } from '#app/state/store.ts';
import { useViewRules } from '../../actions/useViewRules.ts';
import { showDecision } from '../../actions/show-decision.ts';

interface Turn {
  readonly decision: PodDecision;
  readonly part: TurnPart;
  /** The time of that part. Undefined unless the step is on the clock. */
  readonly span: Span | undefined;
}

/** Returns the decision whose turn it is in the step that tells it. The last turn, which lasts, is that of the followed pod. */
export function useTurn(): Turn | undefined {
  const followed = useFollowedPod();
  const decisions = useShown(({ story }) => story?.decisions) ?? [];
  const cue = useShown((state) => (state.phase === 'says' ? state.cue : undefined));

  const last = decisions.find(({ key, messageId }) => key === followed && messageId > 0);
  const turns = last ? turnsUpTo(decisions, last) : [];
  const deciding = cue && last && { startMs: cue.startMs, endMs: cue.departureMs };
  const passed = useClock(({ timeMs = Infinity }) => deciding && partsPassed(turns.length, deciding, timeMs));
  if (!deciding || passed === undefined) return last && { decision: last, part: 'pick', span: undefined };

  const partMs = (deciding.endMs - deciding.startMs) / (turns.length * TURN_PARTS.length);
  const span = { startMs: deciding.startMs + passed * partMs, endMs: deciding.startMs + (passed + 1) * partMs };
  return { decision: turns[Math.floor(passed / TURN_PARTS.length)] ?? last, part: TURN_PARTS[passed % TURN_PARTS.length] ?? 'pick', span };
}

/** Returns the scheduler's decision that the nodes show during the step that tells it, or that about an outcome's Pending pod. */
export function useDecision(): PodDecision | undefined {
  const ofStep = useTurn()?.decision;
  const ofOutcome = useViewRules(({ frame }) => (frame?.result ? frame.step.decisions?.[0] : undefined));
  // A decision rearranges every node, which would be too much for the frame that shows the step.
  return useDeferredValue(ofStep ?? ofOutcome);
}

/** Returns the decisions of the step on screen or, while a motion plays, those of the step that lies `offset` steps from it. */
export function useDecisionsOr(offset: number): readonly PodDecision[] | undefined {
  return useShown(({ story, cue }) => {
    if (story?.decisions?.length || !cue) return story?.decisions;
    return useClock.getState().motion?.steps[cue.step + offset]?.frame?.step.decisions;
  });
}

/** Returns the decision about a pod once it has been picked. While the nodes show one pod's scores, the later pods have no choice yet. */
export function usePickedDecision(key: string): PodDecision | undefined {
  const decision = useDecisionsOr(-1)?.find((each) => each.key === key);
  const turn = useTurn();
  if (!decision || !turn) return decision;

  const isEarlier = decision.messageId < turn.decision.messageId;
  return isEarlier || (decision === turn.decision && turn.part === 'pick') ? decision : undefined;
}

/** Whether the step is the outcome, in which the nodes keep their components and only add their reasons. */
export const useIsOutcome = (): boolean => useShown(({ frame }) => frame?.result !== undefined);

/** Pauses the story, and opens the same decision in the Scheduling view. */
export function openDecision({ key, messageId }: PodDecision): void {
  world.pause();
  showDecision({ pod: key.slice('pods/'.length), messageId });
}
