// Lets a thing grow into its place when the cue that brings it has arrived.
import type { RefCallback } from 'react';
import type { ClusterScene } from '#app/scenes/cluster/scene.ts';
import { useHasTravel, useProgress } from '../useProgress.ts';
import { useDrawing } from './context.ts';

const GROWTH_MS = 400;

interface Growth {
  readonly ref: RefCallback<HTMLElement>;
  /** Cluster.module.css scales an element that has this attribute. */
  readonly 'data-growing': true | undefined;
}

/** @param isIn says whether a scene has the thing */
export function useGrowth(isIn: (scene: ClusterScene) => boolean): Growth {
  const { cue, beforeArrival } = useDrawing();
  const isNew = useHasTravel() && cue !== undefined && beforeArrival !== undefined && !isIn(beforeArrival);
  const span = isNew ? { startMs: cue.arrivalMs, endMs: Math.min(cue.endMs, cue.arrivalMs + GROWTH_MS) } : undefined;
  return { ref: useProgress(span), 'data-growing': isNew || undefined };
}

export function useGrowthOnMachine(tileId: string): Growth {
  return useGrowth(({ machines, opened }) => opened?.id === tileId || machines.some(({ tiles }) => tiles.some(({ id }) => id === tileId)));
}
