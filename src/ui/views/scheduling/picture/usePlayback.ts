// Tracks the picture's current step, which the keyboard, the playback controls and a timer can change.
import { useCallback, useEffect, useState } from 'react';
import { playDecision, useDecisionPlayer } from '../../../../state/decision-player.ts';
import { openScheduling } from '../../../../state/scheduling.ts';
import { useWorld } from '../../../../state/store.ts';
import { isElsewhere } from '../StepsTab.tsx';

const STEP_MS = 1800;
const MIN_STEP_MS = 150;

function onKeyDown(event: KeyboardEvent): void {
  const { controls, playing } = useDecisionPlayer.getState();
  const onTransport = event.key !== ' ' && event.target instanceof Element && event.target.closest('[data-moves]') !== null;
  if (!controls || event.defaultPrevented || event.ctrlKey || event.metaKey || (isElsewhere(event) && !onTransport)) return;
  const { step, last, hasNext, goTo } = controls;
  const targets: Readonly<Record<string, number>> = { ArrowRight: step + 1, ArrowLeft: step - 1, Home: 0, End: last };
  const target = targets[event.key];
  if (target !== undefined) goTo(Math.max(0, Math.min(last, target)));
  else if (event.key === ' ' && (hasNext || playing)) playDecision(!playing);
  else return;
  event.preventDefault();
}

interface Options {
  readonly last: number;
  /** The pod that follows in the queue. */
  readonly nextPod: string | undefined;
  readonly enabled: boolean;
}

export function usePlayback({ last, nextPod, enabled }: Options): readonly [number, (step: number) => void] {
  const [wanted, setWanted] = useState(() => useDecisionPlayer.getState().firstStep);
  const step = Math.min(wanted, last);
  const goTo = useCallback((target: number) => {
    playDecision(false);
    setWanted(target);
    // Update the store immediately, because a second key press may arrive before the next render.
    useDecisionPlayer.setState(({ controls }) => ({ controls: controls && { ...controls, step: target } }));
  }, []);
  const advance = useCallback(() => {
    if (step < last) setWanted(step + 1);
    else if (nextPod) openScheduling({ pod: nextPod });
    else playDecision(false);
  }, [step, last, nextPod]);
  useEffect(() => {
    if (!enabled) return undefined;
    const next = (): void => {
      playDecision(false);
      advance();
    };
    useDecisionPlayer.setState({ firstStep: 0, controls: { step, last, hasNext: step < last || nextPod !== undefined, goTo, next } });
    addEventListener('keydown', onKeyDown, { capture: true });
    return () => {
      useDecisionPlayer.setState({ controls: undefined });
      removeEventListener('keydown', onKeyDown, { capture: true });
    };
  }, [enabled, step, last, nextPod, goTo, advance]);
  const playing = useDecisionPlayer((state) => state.playing);
  const speed = useWorld(({ pace }) => (pace.mode === 'beats' ? pace.speed : 1));
  useEffect(() => {
    if (!playing) return undefined;
    const timer = setTimeout(advance, Math.max(MIN_STEP_MS, STEP_MS / speed));
    return () => clearTimeout(timer);
  }, [playing, speed, advance]);
  return [step, goTo];
}
