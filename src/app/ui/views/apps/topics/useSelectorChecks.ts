// Follows the clock through a story step in which selectors are checked against the labels of pods.
import type { LabelsAnswer } from '#protocol/index.ts';
import type { Span } from '#app/scenes/motion/motion.ts';
import { type SelectorCheck, formerLabels, partOfCue, selectorChecks } from '#app/scenes/motion/section-changes.ts';
import { useClock } from '#app/state/clock.ts';
import { useShown } from '#app/state/shown.ts';

export interface PlayedChecks {
  readonly checks: readonly SelectorCheck[];
  readonly phase: 'says' | 'travels' | 'arrived';
  readonly travel: Span;
  /** The keys of the selectors whose result is not known yet. */
  readonly searching: readonly string[];
  readonly formerLabelsOf: (pod: string) => readonly string[];
}

/** The shares of a cue between which its tokens travel. */
const TRAVEL = { from: 0.22, to: 0.72 };

/** Leaves out the pods that the selectors have yet to find. */
function beforeChecks(answer: LabelsAnswer, checks: readonly SelectorCheck[]): LabelsAnswer {
  const selectors = answer.selectors.map((selector) => {
    const pods = selector.pods.filter((pod) => !checks.some((check) => check.selector === selector && check.pod === pod));
    return { ...selector, pods };
  });
  return { ...answer, selectors };
}

/** Has no answer while the picture rests. */
export function useSelectorChecks(): { readonly answer?: LabelsAnswer | undefined; readonly played?: PlayedChecks } {
  const cue = useShown((state) => state.cue);
  const shown = useShown(({ snapshot }) => snapshot?.section);
  const travel = cue && partOfCue(cue, TRAVEL.from, TRAVEL.to);
  const phase = useClock(({ timeMs = 0 }) => {
    if (!travel || timeMs >= travel.endMs) return 'arrived';
    return timeMs < travel.startMs ? 'says' : 'travels';
  });

  const answer = shown?.type === 'appLabels' ? shown : undefined;
  const before = cue?.before.section;
  if (!answer || !travel || before?.type !== 'appLabels') return { answer };

  const checks = selectorChecks(before, answer);
  const pending = phase === 'arrived' ? [] : checks;
  const searching = pending.map(({ selector }) => selector.key);
  const formerLabelsOf = (pod: string): readonly string[] => formerLabels(before, answer, pod);
  return { answer: beforeChecks(answer, pending), played: { checks, phase, travel, searching, formerLabelsOf } };
}
