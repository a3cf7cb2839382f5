// Playback of a scheduling decision. While its picture fills the stage, the playback controls step it instead of the cluster.
import { create } from 'zustand';

interface DecisionControls {
  readonly step: number;
  readonly last: number;
  /** Whether the decision has a further step, or the queue a further pod. */
  readonly hasNext: boolean;
  readonly goTo: (step: number) => void;
  readonly next: () => void;
}

interface DecisionPlayer {
  /** Stays on while the next pod of the queue is loading. */
  readonly playing: boolean;
  readonly controls: DecisionControls | undefined;
  /** The step at which the next picture opens. A share link sets it. */
  readonly firstStep: number;
}

export const useDecisionPlayer = create<DecisionPlayer>(() => ({ playing: false, controls: undefined, firstStep: 0 }));

export function playDecision(playing: boolean): void {
  useDecisionPlayer.setState({ playing });
}
