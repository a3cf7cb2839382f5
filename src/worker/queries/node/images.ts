// Follows one image from its build through the registry to the nodes, for the Node view.
import { shortName } from '#lib/catalog/images/reference.ts';
import type { FollowedImage, ImagesAnswer, ImagesQuery } from '#protocol/index.ts';
import type { Pod } from '#sim/api/generated/types.ts';
import { keyOf } from '#sim/api/meta.ts';
import type { Kernel } from '#sim/kernel/kernel.ts';
import { contentOf, historyOf } from '#sim/software/docker/image-cache.ts';
import type { KubeletState } from '#sim/node/kubelet/state.ts';
import type { RuntimeState } from '#sim/node/runtime/state.ts';
import { kubeletId, runtimeId } from '#sim/wire/actors.ts';
import type { BuiltImage } from '#sim/wire/built-image.ts';
import type { UserImage } from '#sim/wire/docker.ts';

/** The cluster's own images, and those without a name. */
const HIDDEN_IMAGE = /(?:^|\/)(?:pause|kube-proxy|coredns)[:@]|^sha256:/;

type Runtimes = ReadonlyMap<string, RuntimeState>;

const hasLayer = (image: BuiltImage, id: string): boolean => historyOf(image).some((layer) => layer.id === id);

/** Returns the images of a node's containerd. With `withDocker`, also those that only Docker has. */
function storedOn({ images, dockerImages }: RuntimeState, withDocker: boolean): readonly (readonly [string, BuiltImage])[] {
  return [...images, ...(withDocker ? dockerImages : [])].map(([name, image]) => [shortName(name), contentOf(image)]);
}

function earlierCopies(name: string, image: BuiltImage, runtimes: Runtimes): FollowedImage['earlierCopies'] {
  return [...runtimes].flatMap(([node, runtime]) => {
    const [, earlier] = storedOn(runtime, false).find(([each, stored]) => each === name && stored.id !== image.id) ?? [];
    if (!earlier) return [];

    const own = earlier.layers.filter(({ id, files }) => files !== undefined && !hasLayer(image, id));
    return { node, layers: own.map(({ id, createdBy }) => ({ id, createdBy })) };
  });
}

function follow(
  name: string,
  known: ReadonlyMap<string, BuiltImage>,
  users: readonly UserImage[],
  runtimes: Runtimes,
): FollowedImage | undefined {
  const image = known.get(name);
  if (!image) return undefined;
  const own = users.find((each) => shortName(each.name) === name);
  // Pods cannot use what Docker has built until it is pushed, so its copy does not count as being on the node.
  const nodesWith = (test: (stored: BuiltImage) => boolean): readonly string[] =>
    [...runtimes].flatMap(([node, runtime]) => (storedOn(runtime, !own).some(([, stored]) => test(stored)) ? node : []));
  const builtUnixUs = Math.max(...image.layers.map(({ createdUnixUs }) => createdUnixUs));
  const layers = historyOf(image).map((layer) => {
    const { id, createdBy, sizeBytes, createdUnixUs, files, commit } = layer;
    const isBase = !image.layers.includes(layer);
    return {
      id,
      createdBy: commit ? `docker commit${commit.comment && ` -m "${commit.comment}"`}` : createdBy,
      isCommitted: commit !== undefined,
      sizeBytes,
      isBase,
      hasFiles: files !== undefined,
      isCached: !isBase && !image.layers.at(-1)?.commit && createdUnixUs < builtUnixUs,
      sharedWith: [...known].flatMap(([other, content]) => (other !== name && hasLayer(content, id) ? other : [])),
      isInRegistry: isBase || users.some(({ pushed }) => pushed && hasLayer(pushed, id)),
      onNodes: nodesWith((stored) => hasLayer(stored, id)),
    };
  });
  return {
    name,
    build: own && { node: own.node, base: image.base },
    isInRegistry: !own || own.pushed?.id === image.id,
    onNodes: nodesWith((stored) => stored.id === image.id),
    earlierCopies: earlierCopies(name, image, runtimes),
    layers,
  };
}

const imagesOf = ({ spec }: Pod): readonly string[] => spec?.containers.map(({ image = '' }) => image) ?? [];

/** Chooses an image that a pod waits for because it was never pushed, else the user's latest, else the last one pulled. */
function chooseImage(pods: readonly Pod[], users: readonly UserImage[], names: readonly string[]): string {
  const wanted = new Set(pods.flatMap(imagesOf));
  const own = users.findLast(({ name, pushed }) => !pushed && wanted.has(shortName(name))) ?? users.at(-1);
  return own ? shortName(own.name) : (names.at(-1) ?? '');
}

export function imagesAnswer(kernel: Kernel, { name, nodes }: ImagesQuery): ImagesAnswer {
  const runtimes: Runtimes = new Map(
    nodes.flatMap((node) => {
      const runtime = kernel.stateOf(runtimeId(node)) as RuntimeState | undefined;
      return runtime ? [[node, runtime] as const] : [];
    }),
  );
  const users = [...runtimes.values()][0]?.docker.userImages ?? [];
  const stored = [...runtimes.values()].flatMap((runtime) => storedOn(runtime, true)).filter(([each]) => !HIDDEN_IMAGE.test(each));
  const known = new Map([...stored, ...users.map((each) => [shortName(each.name), each.local] as const)]);
  const names = [...known.keys()];

  const kubelets = nodes.flatMap((node) => (kernel.stateOf(kubeletId(node)) as KubeletState | undefined) ?? []);
  const pods = kubelets.flatMap((kubelet) => [...kubelet.pods.values()].map(({ pod }) => pod));
  const followed = known.has(name) ? name : chooseImage(pods, users, names);
  const isFollowed = (image = ''): boolean => [image, `${image}:latest`].map(shortName).includes(followed);
  const running = pods.filter((pod) => imagesOf(pod).some(isFollowed));
  const { command, args } = running.at(-1)?.spec?.containers.find(({ image }) => isFollowed(image)) ?? {};
  return { type: 'images', names, image: follow(followed, known, users, runtimes), pods: running.map(keyOf), overrides: { command, args } };
}
