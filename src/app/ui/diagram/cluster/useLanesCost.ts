// Reports whether the lanes would cost the picture a name, so that they do not open by themselves.
import { useLayoutEffect, useMemo } from 'react';
import { lanesCostNames } from '#app/scenes/cluster/drawn-names.ts';
import type { ClusterScene, Room } from '#app/scenes/cluster/scene.ts';
import { useClusterText } from './texts.ts';

export interface LanesCostRequest {
  /** The height of the picture in px while the lanes are folded. */
  readonly foldedHeightPx: number;
  readonly report: (costsNames: boolean) => void;
}

export function useLanesCost(
  scene: ClusterScene | undefined,
  { width, steadyHeight }: Room,
  scale: number,
  request?: LanesCostRequest,
): void {
  const t = useClusterText();
  const { foldedHeightPx, report } = request ?? {};

  const costsNames = useMemo(() => {
    if (!scene || foldedHeightPx === undefined) return false;
    return lanesCostNames(scene, { width, steadyHeight, height: Math.floor(foldedHeightPx / scale) }, t);
  }, [scene, width, steadyHeight, foldedHeightPx, scale, t]);
  useLayoutEffect(() => report?.(costsNames), [costsNames, report]);
}
