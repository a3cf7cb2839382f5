import { type CSSProperties, type ReactNode, createContext, use } from 'react';
import type { CauseStop } from '#protocol/cluster-cause.ts';
import type { ClusterRouter, ClusterService, ClusterWorkload } from '#protocol/cluster.ts';
import type { PodSummary } from '#protocol/index.ts';
import type { ControlPlaneMachine } from '#app/scenes/cluster/control-plane.ts';
import type { ClusterLayout } from '#app/scenes/cluster/layout.ts';
import type { Machine } from '#app/scenes/cluster/machines.ts';
import type { ClusterScene } from '#app/scenes/cluster/scene.ts';
import type { Box } from '#app/scenes/diagram/curve.ts';
import type { Cue, Span } from '#app/scenes/motion/motion.ts';

/** The buttons that a view puts on the picture. */
export interface ClusterControls {
  readonly pod: (pod: PodSummary, isOpen: boolean) => ReactNode;
  readonly machine: (machine: Machine) => ReactNode;
  readonly controlPlaneMachine: (machine: ControlPlaneMachine) => ReactNode;
  readonly workload: (workload: ClusterWorkload) => ReactNode;
  readonly entrance: (entrance: ClusterService | ClusterRouter) => ReactNode;
}

export interface Drawing {
  readonly scene: ClusterScene;
  readonly layout: ClusterLayout;
  readonly showsCauses: boolean;
  /** The ids of the parts that the last request passed. */
  readonly passed: readonly string[];
  /** The parts that act, and the ids of what they act on. */
  readonly actors: readonly CauseStop[];
  readonly targets: readonly string[];
  /** The time of the clock in which the token of the cue on screen travels. Undefined once it has arrived. */
  readonly travel: Span | undefined;
  /** The cue on screen. Without one, the picture rests. */
  readonly cue: Cue | undefined;
  /** The scene that was drawn until the cue on screen arrived. */
  readonly beforeArrival: ClusterScene | undefined;
  readonly controls: ClusterControls | undefined;
}

export const DrawingContext = createContext<Drawing | undefined>(undefined);

export function useDrawing(): Drawing {
  const drawing = use(DrawingContext);
  if (!drawing) throw new Error('A part of the Cluster picture is drawn outside of it');
  return drawing;
}

/** The box of an `svg` element that draws in the scene's coordinates. Its content overflows it. */
export const ORIGIN: Box = { x: 0, y: 0, width: 1, height: 1 };

/** Places an element at a box of the scene. `origin` is the box of its positioned parent. */
export function boxStyle({ x, y, width, height }: Box, origin?: Box): CSSProperties {
  return { left: x - (origin?.x ?? 0), top: y - (origin?.y ?? 0), width, height };
}
