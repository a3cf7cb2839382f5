import type { Plugin } from '../framework/plugin.ts';
import { MAX_NODE_SCORE } from '../framework/plugin.ts';

const MIB = 1024 * 1024;
/** Images smaller than this pull so quickly that they do not affect the score. */
const MIN_THRESHOLD_BYTES = 23 * MIB;
const MAX_CONTAINER_THRESHOLD_BYTES = 1000 * MIB;

interface Images {
  /** Normalised names, one per container or volume, that some node has; the same image may appear more than once. */
  readonly names: readonly { readonly name: string; readonly scaledBytes: number; readonly sizeBytes: number; readonly nodes: number }[];
  readonly nodeCount: number;
  readonly maxThresholdBytes: number;
}

/** `nginx` → `nginx:latest` (normalizedImageName). */
function normalizedImageName(name: string): string {
  return name.lastIndexOf(':') <= name.lastIndexOf('/') ? `${name}:latest` : name;
}

/**
 * Models ImageLocality: sums the sizes of the pod's images that the node has, each scaled by the fraction of nodes that have it, to avoid
 * hot spots. The range from 23 MiB to 1000 MiB per container maps to 0 … 100.
 */
export const imageLocality: Plugin<undefined, Images> = {
  name: 'ImageLocality',
  prepareScore({ cache }, pod) {
    const { containers = [], initContainers = [], volumes = [] } = pod.pod.spec ?? {};
    const names: Images['names'][number][] = [];
    const add = (reference = ''): void => {
      const name = normalizedImageName(reference);
      const image = cache.imageState(name);
      if (image) names.push({ name, ...image, scaledBytes: Math.trunc(image.sizeBytes * (image.nodes / cache.nodeCount)) });
    };
    for (const { image } of initContainers) add(image);
    for (const { image } of containers) add(image);
    for (const { image } of volumes) if (image) add(image.reference);
    return {
      names,
      nodeCount: cache.nodeCount,
      maxThresholdBytes: MAX_CONTAINER_THRESHOLD_BYTES * (containers.length + initContainers.length),
    };
  },
  explainScore: ({ names, nodeCount, maxThresholdBytes }, _pod, node) =>
    names
      .filter(({ name }) => node.images.has(name))
      .map(({ name, ...image }) => ({
        code: 'image',
        params: { image: name, ...image, nodeCount, minBytes: MIN_THRESHOLD_BYTES, maxBytes: maxThresholdBytes },
      })),
  // Even a node with all of the images would stay below the threshold.
  scoresAllZero: ({ names }) => names.reduce((sum, { scaledBytes }) => sum + scaledBytes, 0) <= MIN_THRESHOLD_BYTES,
  score({ names, maxThresholdBytes }, _pod, slot, { cache }) {
    const { images } = cache.at(slot);
    let bytes = 0;
    for (const { name, scaledBytes } of names) if (images.has(name)) bytes += scaledBytes;
    const clamped = Math.min(Math.max(bytes, MIN_THRESHOLD_BYTES), maxThresholdBytes);
    return Math.trunc((MAX_NODE_SCORE * (clamped - MIN_THRESHOLD_BYTES)) / (maxThresholdBytes - MIN_THRESHOLD_BYTES));
  },
};
