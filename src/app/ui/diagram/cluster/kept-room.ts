import { createContext } from 'react';
import type { Footprint } from '#app/scenes/cluster/footprint.ts';

/** The room that the Cluster picture keeps while it shows a series of scenes, such as the stops of an explainer. */
export interface KeptRoom {
  readonly footprint: Partial<Footprint>;
  readonly heightPx: number;
  /** The least height of all scenes. */
  readonly steadyHeightPx: number;
}

export const KeptRoomContext = createContext<KeptRoom | undefined>(undefined);
