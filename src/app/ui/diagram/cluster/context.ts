import { type CSSProperties, type ReactNode, createContext, use } from 'react';
import type { ClusterRouter, ClusterService, ClusterWorkload } from '#protocol/cluster.ts';
import type { PodSummary } from '#protocol/index.ts';
import type { ClusterLayout } from '#app/scenes/cluster/layout.ts';
import type { Machine } from '#app/scenes/cluster/machines.ts';
import type { ClusterScene } from '#app/scenes/cluster/scene.ts';
import type { Box } from '#app/scenes/diagram/curve.ts';

/** The buttons that a view puts on the picture. */
export interface ClusterControls {
  readonly pod: (pod: PodSummary, isOpen: boolean) => ReactNode;
  readonly machine: (machine: Machine) => ReactNode;
  readonly workload: (workload: ClusterWorkload) => ReactNode;
  /** @param hasRoom the button may have words */
  readonly bar: (bar: ClusterService | ClusterRouter, hasRoom: boolean) => ReactNode;
}

export interface Drawing {
  readonly scene: ClusterScene;
  readonly layout: ClusterLayout;
  readonly showsCauses: boolean;
  /** The ids of the parts that the last request passed. */
  readonly passed: readonly string[];
  /** The ids of the tiles that a cause points at, or that a call passes, while playback moves. The other tiles step back meanwhile. */
  readonly foreground?: readonly string[] | undefined;
  readonly controls: ClusterControls | undefined;
  /** The last box of each tile, from which one that changes its machine sets out. */
  readonly lastBoxes: Map<string, Box>;
}

export const DrawingContext = createContext<Drawing | undefined>(undefined);

export function useDrawing(): Drawing {
  const drawing = use(DrawingContext);
  if (!drawing) throw new Error('A part of the Cluster picture is drawn outside of it');
  return drawing;
}

/** Places an element at a box of the picture. `origin` is the box of its positioned parent. */
export function boxStyle({ x, y, width, height }: Box, origin?: Box): CSSProperties {
  return { left: x - (origin?.x ?? 0), top: y - (origin?.y ?? 0), width, height };
}
