import { playDecision, useDecisionPlayer } from '../../../state/decision-player.ts';
import { useScheduling } from '../../../state/scheduling.ts';
import { useWorld, world } from '../../../state/store.ts';

/** The actions of the transport's buttons. An undefined action is unavailable. */
interface Moves extends Readonly<Record<'toStart' | 'back' | 'toggle' | 'next' | 'toEnd', (() => void) | undefined>> {
  readonly playing: boolean;
}

function useClusterMoves(): Moves {
  const playing = useWorld((state) => state.playing);
  const ready = useWorld((state) => state.status === 'ready');
  const past = useWorld((state) => state.model.position < state.model.endPosition);
  return {
    playing,
    toStart: ready ? () => void world.seek({ position: 0 }) : undefined,
    back: ready ? () => void world.stepBack() : undefined,
    toggle: ready ? () => world.toggle() : undefined,
    next: ready ? () => void world.step() : undefined,
    toEnd: past ? () => void world.seek({ position: useWorld.getState().model.endPosition }) : undefined,
  };
}

/** Returns actions that step through the scheduling decision if it fills the stage, or else through the cluster's history. */
export function useMoves(): Moves {
  const cluster = useClusterMoves();
  const { controls, playing } = useDecisionPlayer();
  const beside = useScheduling((state) => state.beside);
  if (!playing && (beside || !controls)) return cluster;
  const { step = 0, last = 0, hasNext = false } = controls ?? {};
  const goTo = (target: number): (() => void) | undefined => (target === step ? undefined : () => controls?.goTo(target));
  const toggle = (): void => {
    // Pause stops both the decision and the cluster. After the decision's last step, Play runs the cluster.
    if (cluster.playing || (!playing && !hasNext)) cluster.toggle?.();
    playDecision(!playing && !cluster.playing && hasNext);
  };
  return {
    playing: playing || cluster.playing,
    toStart: goTo(0),
    back: goTo(Math.max(0, step - 1)),
    toggle,
    next: hasNext ? controls?.next : undefined,
    toEnd: goTo(last),
  };
}
