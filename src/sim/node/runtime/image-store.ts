// The image store and pulls. A pull takes a round of requests to the registry plus the bytes over the node's link.
import type { Context } from '../../kernel/actor.ts';
import { fullName } from '../../../catalog/images/reference.ts';
import { imageRefOf, notFound, resolveImage } from '../../../catalog/images/registry.ts';
import type { FoundImage, MissingImage } from '../../../catalog/images/registry.ts';
import type { ImageStatusRequest, ImageStatusResponse, PullImageRequest, PullImageResponse, RuntimeImage } from '../../wire/cri.ts';
import { watchDisk } from './disk.ts';
import { sendToKubelet } from './state.ts';
import type { PullDone, RuntimeState } from './state.ts';

/** 50 MB/s: a machine's share of a fast link. */
const BYTES_PER_US = 50;
/** Fetching the token, manifest and config from the registry, which happens even when all layers are cached. */
const REGISTRY_US = 250_000;
const REGISTRY_JITTER_US = 200_000;
/** Unpacking overlaps with the download. This is the part that remains afterwards. */
const UNPACK_US_PER_MB = 1_500;

export function isTreatedAsMissing({ missingImages }: RuntimeState, name: string): boolean {
  return missingImages.includes(fullName(name));
}

/** Returns the image if it is on this machine. */
export function storedImage(state: RuntimeState, name: string): RuntimeImage | undefined {
  return isTreatedAsMissing(state, name) ? undefined : state.images.get(fullName(name));
}

function lookUpInRegistry(state: RuntimeState, name: string): FoundImage | MissingImage {
  const found = resolveImage(name, state.args.options);
  return 'image' in found && isTreatedAsMissing(state, name) ? notFound(found.reference) : found;
}

export function imageStatus(state: RuntimeState, request: ImageStatusRequest, ctx: Context): void {
  const response: ImageStatusResponse = {
    type: 'cri-image-status-response',
    requestId: request.requestId,
    image: storedImage(state, request.image),
  };
  sendToKubelet(state, ctx, response);
}

export function pullImage(state: RuntimeState, request: PullImageRequest, ctx: Context): void {
  const found = lookUpInRegistry(state, request.image);
  const bytes = 'code' in found || storedImage(state, request.image) ? 0 : found.image.sizeBytes;
  const timer: PullDone = { type: 'pull-done', requestId: request.requestId, image: request.image };
  ctx.after(
    REGISTRY_US + ctx.random.below(REGISTRY_JITTER_US) + Math.round(bytes / BYTES_PER_US + (bytes / 1_000_000) * UNPACK_US_PER_MB),
    timer,
  );
}

export function onPullDone(state: RuntimeState, { requestId, image }: PullDone, ctx: Context): void {
  const found = lookUpInRegistry(state, image);
  const known = state.images.size;
  const response: PullImageResponse =
    'code' in found
      ? { type: 'cri-pull-image-response', requestId, image: undefined, error: { code: found.code, message: found.message } }
      : { type: 'cri-pull-image-response', requestId, image: addImage(state, found) };
  sendToKubelet(state, ctx, response);
  if (state.images.size > known) watchDisk(state, ctx);
}

/** Stores a pulled image on the disk. */
function addImage(state: RuntimeState, found: FoundImage): RuntimeImage {
  const known = state.images.get(found.reference.familiar);
  if (known) return known;
  const ref = imageRefOf(found.reference);
  const image: RuntimeImage = { ref, names: [ref, found.reference.familiar], sizeBytes: found.image.sizeBytes };
  state.images.set(found.reference.familiar, image);
  return image;
}
