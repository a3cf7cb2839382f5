// Gives the cards and edges of the map what they all share.
import { createContext } from 'react';
import type { Finding } from '#protocol/diagnosis.ts';

interface MapContextValue {
  readonly findings: readonly Finding[];
  /** A visitor can come in from outside the cluster. */
  readonly hasWayIn: boolean;
  /** Shows a workload's row in place of the map. */
  readonly open: (id: string) => void;
}

export const MapContext = createContext<MapContextValue>({ findings: [], hasWayIn: false, open: () => undefined });

/** The id of each object's card. It changes with every answer of the worker, so only the few parts that need it subscribe. */
export const CardIdsContext = createContext<ReadonlyMap<string, string>>(new Map());

/** The shortened names, by the objects' keys. */
export const LabelsContext = createContext<ReadonlyMap<string, string>>(new Map());
