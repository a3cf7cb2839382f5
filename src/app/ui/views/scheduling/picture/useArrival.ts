import { type RefObject, useLayoutEffect, useRef } from 'react';
import type { SceneStep } from '#app/scenes/scheduling/scene.ts';
import { animateWith, useHasTravel, useTravellingViewStep } from '../../../diagram/useProgress.ts';

/** The pod's outline tries every node in the first step, and the pod itself goes to the chosen one in the last. */
const ARRIVING = { filter: '[data-incoming]', result: '[data-verdict=chosen] [data-incoming]' };

/** The pod's outline is on its way to the nodes in the first step, and no verdict is known before it is there. */
export function useIsArriving(kind: SceneStep['kind'] | undefined): boolean {
  const { event } = useTravellingViewStep() ?? {};
  return kind === 'filter' && event?.type === 'viewStep' && event.index === 1;
}

/** Moves the pod from its waiting card into the nodes, while the clock plays such a step. Returns the ref for the element around the nodes. */
export function useArrival(kind: SceneStep['kind'] | undefined): RefObject<HTMLDivElement | null> {
  const cluster = useRef<HTMLDivElement>(null);
  const cue = useTravellingViewStep();
  const hasTravel = useHasTravel();
  const isArriving = useIsArriving(kind);

  useLayoutEffect(() => {
    const nodes = cluster.current;
    const waiting = nodes?.parentElement?.querySelector('[data-anchor=pod]');
    const arriving = isArriving ? ARRIVING.filter : kind === 'result' && ARRIVING.result;
    if (!arriving || !cue || !nodes || !waiting || !hasTravel) return undefined;

    const from = waiting.getBoundingClientRect();
    const scale = nodes.getBoundingClientRect().width / nodes.offsetWidth;
    const ends = [...nodes.querySelectorAll(arriving)].map((pod) => {
      const to = pod.getBoundingClientRect();
      return animateWith(cue, pod, { translate: [`${(from.x - to.x) / scale}px ${(from.y - to.y) / scale}px`, '0 0'], zIndex: [3, 3] });
    });
    return () => ends.forEach((end) => end());
  }, [kind, cue, hasTravel, isArriving]);
  return cluster;
}
