// Arranges a node's images as a forest of layers, in which a shared layer appears once.
import type { CachedImage, NodeWorkload } from '../../protocol/index.ts';

export interface LayerNode {
  readonly id: string;
  readonly createdBy: string;
  readonly sizeBytes: number;
  /** How many images contain the layer. */
  readonly imageCount: number;
  /** The images whose top layer it is. */
  readonly tags: readonly string[];
  readonly children: readonly LayerNode[];
}

const SYSTEM_IMAGE = /(?:^|\/)(?:pause|kube-proxy|coredns)[:@]/;

export function layerForest(images: readonly CachedImage[], level = 0): readonly LayerNode[] {
  const layers = new Map(images.flatMap((image) => image.layers.slice(level, level + 1)).map((layer) => [layer.id, layer]));
  return [...layers.values()].map(({ id, createdBy, sizeBytes }) => {
    const users = images.filter((image) => image.layers[level]?.id === id);
    const tags = users.filter((image) => image.layers.length === level + 1).map(({ name }) => name);
    return { id, createdBy, sizeBytes, imageCount: users.length, tags, children: layerForest(users, level + 1) };
  });
}

/** Returns the disk space that images take when each layer is stored once. */
export function storedBytes(images: readonly CachedImage[]): number {
  const sizes = new Map(images.flatMap(({ layers }) => layers.map(({ id, sizeBytes }) => [id, sizeBytes] as const)));
  return [...sizes.values()].reduce((sum, size) => sum + size, 0);
}

export const totalBytes = (images: readonly CachedImage[]): number => images.reduce((sum, { sizeBytes }) => sum + sizeBytes, 0);

const shortName = (image: string): string =>
  image
    .replace(/^docker\.io\//, '')
    .replace(/^library\//, '')
    .replace(/:latest$/, '');

export function imagesOf({ containers }: NodeWorkload, images: readonly CachedImage[]): readonly CachedImage[] {
  return images.filter(({ name }) => containers.some(({ image }) => shortName(image) === shortName(name)));
}

/** Leaves out the images of the cluster's own pods, unless one of the given workloads uses them. */
export function visibleImages(images: readonly CachedImage[], workloads: readonly NodeWorkload[]): readonly CachedImage[] {
  const used = new Set(workloads.flatMap((workload) => imagesOf(workload, images)));
  return images.filter((image) => used.has(image) || !SYSTEM_IMAGE.test(image.name));
}
