import { type RefObject, useLayoutEffect, useRef } from 'react';
import { animateWith, useHasTravel, useTravellingViewStep } from '../../../diagram/useProgress.ts';

/** Moves the pod from its waiting card into the chosen node, while the clock plays that step. Returns the ref for the element around the nodes. */
export function useArrival(isResult: boolean): RefObject<HTMLDivElement | null> {
  const cluster = useRef<HTMLDivElement>(null);
  const cue = useTravellingViewStep();
  const hasTravel = useHasTravel();

  useLayoutEffect(() => {
    const nodes = cluster.current;
    const waiting = nodes?.parentElement?.querySelector('[data-anchor=pod]');
    if (!isResult || !cue || !nodes || !waiting || !hasTravel) return undefined;

    const from = waiting.getBoundingClientRect();
    const scale = nodes.getBoundingClientRect().width / nodes.offsetWidth;
    const ends = [...nodes.querySelectorAll('[data-verdict=chosen] [data-incoming]')].map((pod) => {
      const to = pod.getBoundingClientRect();
      return animateWith(cue, pod, { translate: [`${(from.x - to.x) / scale}px ${(from.y - to.y) / scale}px`, '0 0'], zIndex: [3, 3] });
    });
    return () => ends.forEach((end) => end());
  }, [isResult, cue, hasTravel]);
  return cluster;
}
