import { useDeferredValue } from 'react';
import type { PodDecision } from '#protocol/index.ts';
import { shareOf } from '#app/scenes/motion/motion.ts';
import { useClock } from '#app/state/clock.ts';
import { useShown } from '#app/state/shown.ts';
import { useFollowedPod } from '#app/state/followed-pod.ts';
import { world } from '#app/state/store.ts';
import { useViewRules } from '../../actions/useViewRules.ts';
import { showDecision } from '../../actions/show-decision.ts';

/** Returns the scheduler's decision about the followed pod during the step that tells it, or that about an outcome's Pending pod. */
export function useDecision(): PodDecision | undefined {
  const followed = useFollowedPod();
  const ofStep = useShown(({ story }) => story?.decisions?.find(({ key, messageId }) => key === followed && messageId > 0));
  const ofOutcome = useViewRules(({ frame }) => (frame?.result ? frame.step.decisions?.[0] : undefined));
  // A decision rearranges every node, which would be too much for the frame that shows the step.
  return useDeferredValue(ofStep ?? ofOutcome);
}

/** Returns the step's decision about a pod once its turn has come. The pods take turns before the step's messages leave. */
export function usePickedDecision(key: string): PodDecision | undefined {
  const decisions = useShown(({ story }) => story?.decisions);
  const cue = useShown((state) => state.cue);
  const decision = decisions?.find((each) => each.key === key);
  const turns = (decisions ?? []).filter(({ messageId }) => messageId <= (decision?.messageId ?? 0)).length;

  const turnShare = turns / (decisions?.length ?? 1);
  const isPicked = useClock(({ timeMs = Infinity }) => !cue || shareOf(timeMs, cue.startMs, cue.departureMs) >= turnShare);
  return isPicked ? decision : undefined;
}

/** Whether the step is the outcome, in which the nodes keep their components and only add their reasons. */
export const useIsOutcome = (): boolean => useShown(({ frame }) => frame?.result !== undefined);

/** Pauses the story, and opens the same decision in the Scheduling view. */
export function openDecision({ key, messageId }: PodDecision): void {
  world.pause();
  showDecision({ pod: key.slice('pods/'.length), messageId });
}
