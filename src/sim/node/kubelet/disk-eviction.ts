// Eviction under disk pressure: removes dead containers and unused images, then evicts pods one at a time until enough space is free
// (models pkg/kubelet/eviction and the image garbage collector).
import { value } from '../../api/quantity.ts';
import type { Context } from '../../kernel/actor.ts';
import { EVICTION_IMAGEFS_BYTES, EVICTION_NODEFS_BYTES } from '../args.ts';
import type { ImageFsInfoResponse } from '../../wire/cri.ts';
import { newCall, toRuntime, removeContainer } from './calls.ts';
import { isExited } from './containers.ts';
import { isEvicting, setPressure, evictFirst } from './eviction.ts';
import { nodeEvent } from './events.ts';
import type { KubeletState, PodWorker } from './state.ts';
import { STORAGE, totalBytes } from './storage-limits.ts';

/** The kubelet's imageMinimumGCAge setting. */
const IMAGE_MIN_AGE_US = 120_000_000;
/** Disk usage of an idle container: the directories of its writable layer, and its log. */
const IDLE_CONTAINER_BYTES = 36 * 1024;

export function onDiskLow(state: KubeletState, ctx: Context): void {
  setPressure(state, 'DiskPressure', ctx);
  if (isEvicting(state)) return;
  nodeEvent(state, ctx, 'Warning', 'EvictionThresholdMet', `Attempting to reclaim ${STORAGE}`);
  removeDeadContainers(state, ctx);
  removeUnusedImages(state, ctx);
  toRuntime(state, ctx, { type: 'cri-image-fs-info', requestId: newCall(state, ctx, 'image-fs-info', '', 0) });
}

/** Removing a dead container also deletes its logs. */
function removeDeadContainers(state: KubeletState, ctx: Context): void {
  for (const uid of state.pods.keys()) {
    const dead = state.pods.get(uid)?.containers.flatMap(({ current, previous }) => [current, previous].filter(isExited)) ?? [];
    for (const { id } of dead) removeContainer(state, ctx, uid, 0, id);
  }
}

/** Keeps recently detected images, which may be about to be used. */
function removeUnusedImages(state: KubeletState, ctx: Context): void {
  const used = new Set<string>();
  for (const { containers } of state.pods.values())
    for (const { current } of containers) if (current && !isExited(current)) used.add(current.imageRef);
  const seenUs = (ref: string): number => Math.min(state.imagesSeenUs.get(ref) ?? ctx.nowUs, ctx.nowUs);
  const unused = state.images.filter(({ ref }) => !used.has(ref) && ctx.nowUs - seenUs(ref) >= IMAGE_MIN_AGE_US);
  for (const { names } of unused) {
    const image = names.at(-1) ?? '';
    toRuntime(state, ctx, { type: 'cri-remove-image', requestId: newCall(state, ctx, 'remove-image', '', 0), image });
  }
  state.images = state.images.filter((image) => !unused.includes(image));
  state.imagesSeenUs = new Map(state.images.map(({ ref }) => [ref, seenUs(ref)]));
}

/** Rechecks free space after garbage collection, and evicts a pod if it is still too low. */
export function onImageFsInfo(state: KubeletState, { availableBytes, pods, error }: ImageFsInfoResponse, ctx: Context): void {
  if (error || availableBytes >= EVICTION_IMAGEFS_BYTES) return;
  const used = new Map(pods.map((pod) => [pod.podUid, pod]));
  const usageOf = (uid: string): readonly (readonly [string, number])[] =>
    Object.entries(used.get(uid)?.containers ?? {}).map(([name, bytes]) => [name, bytes + IDLE_CONTAINER_BYTES]);
  const overBytes = ({ uid, pod }: Readonly<PodWorker>): number => {
    const { volumes = {}, containers = {} } = used.get(uid) ?? {};
    const request = (pod.spec?.containers ?? []).reduce((sum, { resources }) => sum + value(resources?.requests?.[STORAGE] ?? '0'), 0);
    return totalBytes(volumes) + totalBytes(containers) + IDLE_CONTAINER_BYTES - request;
  };
  const thresholdBytes = availableBytes < EVICTION_NODEFS_BYTES ? EVICTION_NODEFS_BYTES : EVICTION_IMAGEFS_BYTES;
  evictFirst(state, { resource: STORAGE, thresholdBytes, availableBytes, overBytes, usageOf }, ctx);
}
