// Chooses how large a slide draws the Cluster picture.
import type { ClusterAnswer } from '#protocol/cluster.ts';
import type { Model } from '../model.ts';
import type { Size } from './boxes.ts';
import { leastHeight } from './layout.ts';
import { type SceneOptions, clusterScene } from './scene.ts';

/** At these scales, 24 px are reached by every text, by a small name, and by a name. */
const SCALES = [2, 1.85, 1.6];
/** A narrower scene would lose the names of the control plane. */
const LEAST_WIDTH_PX = 630;
/** The least height has room for a pod's name, and this adds its state. */
const STATE_PX = 15;
const CROWDED_FROM = { nodes: 5, pods: 10 };

/**
 * Returns the largest scale at which the scene fits the space, or undefined if none does.
 *
 * Example: a space 1200 px wide leaves the scene 600 px at a scale of 2, which is too narrow. At 1.85 it has 648 px, so that scale is
 * taken if the height suffices too.
 */
export function backRowScale(
  model: Model,
  answer: ClusterAnswer,
  options: Omit<SceneOptions, 'room' | 'slots'>,
  space: Size,
): number | undefined {
  if (model.nodes.size >= CROWDED_FROM.nodes) return undefined;

  return SCALES.find((scale) => {
    const room = { width: Math.floor(space.width / scale), height: Math.floor(space.height / scale) };
    const scene = clusterScene(model, answer, { ...options, room, slots: new Map() });
    const isCrowded = scene.machines.flatMap(({ tiles }) => tiles).length >= CROWDED_FROM.pods;
    return !isCrowded && room.width >= LEAST_WIDTH_PX && leastHeight(scene, room) + STATE_PX <= room.height;
  });
}
