// Eviction under disk pressure: removes dead containers and unused images, then evicts pods one at a time until enough space is free
// (models pkg/kubelet/eviction and the image garbage collector).
import type { Container, Pod } from '../../api/generated/types.ts';
import { formatQuantity, quantityFromValue, value } from '../../api/quantity.ts';
import type { Context } from '../../kernel/actor.ts';
import { EVICTION_IMAGEFS_BYTES, EVICTION_NODEFS_BYTES } from '../args.ts';
import type { PodStorage } from '../../wire/machine.ts';
import type { ImageFsInfoResponse } from '../../wire/cri.ts';
import { newCall, toRuntime } from './calls.ts';
import { isExited } from './containers.ts';
import { byRank, evict, evictable, isEvicting, setPressure } from './eviction.ts';
import type { Candidate } from './eviction.ts';
import { nodeEvent } from './events.ts';
import type { KubeletState, PodWorker } from './state.ts';

/** The kubelet's imageMinimumGCAge setting. */
const IMAGE_MIN_AGE_US = 120_000_000;
/** Disk usage of an idle container: the directories of its writable layer, and its log. */
const IDLE_CONTAINER_BYTES = 36 * 1024;
const STORAGE = 'ephemeral-storage';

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
    for (const { id } of dead)
      toRuntime(state, ctx, { type: 'cri-remove-container', requestId: newCall(state, ctx, 'remove', uid, 0), containerId: id });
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
  const [first] = evictable(state)
    .map((worker) => candidate(worker, used.get(worker.uid)))
    .toSorted(byRank);
  const worker = first && state.pods.edit(first.worker.uid);
  if (worker) evict(state, worker, evictionMessage(worker.pod, availableBytes, used.get(worker.uid)), true, ctx);
}

const sum = (bytes: Readonly<Record<string, number>>): number => Object.values(bytes).reduce((total, each) => total + each, 0);
const requested = (container: Container | undefined): string => String(container?.resources?.requests?.[STORAGE] ?? '0');

function candidate(worker: Readonly<PodWorker>, used: PodStorage | undefined): Candidate {
  const usedBytes = used ? sum(used.volumes) + sum(used.containers) : 0;
  const request = (worker.pod.spec?.containers ?? []).reduce((total, container) => total + value(requested(container)), 0);
  return { worker, overBytes: usedBytes + IDLE_CONTAINER_BYTES - request };
}

/** Disk sizes are rounded down to whole blocks. */
const BLOCK_BYTES = 4096;
const formatDiskSize = (bytes: number): string =>
  formatQuantity(quantityFromValue(Math.floor(bytes / BLOCK_BYTES) * BLOCK_BYTES, 'BinarySI'));

function evictionMessage({ spec }: Pod, availableBytes: number, used: PodStorage | undefined): string {
  const thresholdBytes = availableBytes < EVICTION_NODEFS_BYTES ? EVICTION_NODEFS_BYTES : EVICTION_IMAGEFS_BYTES;
  const own = [...(spec?.containers ?? []), ...(spec?.initContainers ?? [])];
  const greedy = Object.entries(used?.containers ?? {}).flatMap(([name, bytes]) => {
    const request = requested(own.find((each) => each.name === name));
    const usedBytes = bytes + IDLE_CONTAINER_BYTES;
    return usedBytes > value(request)
      ? [`Container ${name} was using ${formatDiskSize(usedBytes)}, request is ${request}, has larger consumption of ${STORAGE}. `]
      : [];
  });
  return `The node was low on resource: ${STORAGE}. Threshold quantity: ${formatDiskSize(thresholdBytes)}, available: ${formatDiskSize(availableBytes)}. ${greedy.join('')}`;
}
