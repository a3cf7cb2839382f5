// The room that an explainer keeps for all of its stops, so that nothing moves from one to the next. `npm run plans` measures it.
//
// The plans are measured ahead and committed, because a reader's page plays only as far as the current stop, and the build runs no
// simulator for them. A scene that needs more room still gets it. A presented demo uses no plan, because a projector has no height to
// spare.
import type { Footprint } from '../scenes/cluster/footprint.ts';

export interface RoomPlan {
  readonly footprint: Partial<Footprint>;
  /** The height that the lanes, the browser and the commands need below the Cluster picture, in px. */
  readonly belowClusterPx: number;
  /** The same in the stops that have no lanes. */
  readonly belowAlonePx: number;
  /** The height that the commands need below any other view, in px. */
  readonly belowOthersPx: number;
}

/** The picture keeps at least this share of the figure. A low figure, as on a phone, gives it more, up to `lowPx`. */
const LEAST = { share: 0.54, lowShare: 0.66, lowPx: 280 };

/** @param hasLanes a stop without lanes gives their room to the machines */
export function clusterPictureHeight({ belowClusterPx, belowAlonePx }: RoomPlan, figureHeight: number, hasLanes: boolean): number {
  const least = Math.max(figureHeight * LEAST.share, Math.min(LEAST.lowPx, figureHeight * LEAST.lowShare));
  return Math.round(Math.max(figureHeight - (hasLanes ? belowClusterPx : belowAlonePx), least));
}
