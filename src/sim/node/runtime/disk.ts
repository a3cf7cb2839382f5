// The node's disk, shared by images, container layers and pod volumes. The real kubelet polls free space every ten seconds. Here the
// runtime notifies it when space is low, and repeats while it stays low.
import type { Context } from '../../kernel/actor.ts';
import { DISK_BYTES, EVICTION_IMAGEFS_BYTES } from '../args.ts';
import type { DiskLow } from '../../wire/machine.ts';
import type { ImageFsInfoRequest, RemoveImageRequest } from '../../wire/cri.ts';
import { sizeOf } from '../../wire/files.ts';
import { sendToKubelet, setTimer, MONITORING_US } from './state.ts';
import type { RuntimeState } from './state.ts';
import { bytesAt, storageOf, volumesInMemory } from './storage.ts';

/** Disk space used by the operating system. */
const SYSTEM_BYTES = 4 * 2 ** 30;
/** An image is stored both compressed and unpacked. */
const COPIES = 2;

/** Returns the volumes on this disk, excluding those in memory, on external storage or of terminated pods. */
function volumesOnDisk(state: RuntimeState): readonly string[] {
  const podUids = new Set([...state.sandboxes.values()].filter((each) => each.state === 'SANDBOX_READY').map(({ podUid }) => podUid));
  const isTornDown = (volume: string): boolean => /^[^/]+\//.test(volume) && !podUids.has(volume.slice(0, volume.indexOf('/')));
  const inMemory = volumesInMemory(state);
  return [...state.volumes.keys()].filter((volume) => !inMemory.has(volume) && !state.devices.has(volume) && !isTornDown(volume));
}

function imageBytes(state: RuntimeState): number {
  let bytes = 0;
  for (const { sizeBytes } of [...state.images.values(), ...state.dockerImages.values()]) bytes += sizeBytes * COPIES;
  return bytes;
}

export function usedDisk(state: RuntimeState, unixUs: number): number {
  const files = volumesOnDisk(state).reduce((sum, volume) => sum + bytesAt(state.volumes.get(volume) ?? [], unixUs), 0);
  return SYSTEM_BYTES + imageBytes(state) + files;
}

const isLow = (usedBytes: number): boolean => DISK_BYTES - usedBytes < EVICTION_IMAGEFS_BYTES;

/** Predicts when disk space will run low, if ever. Called when files or images change. */
export function watchDisk(state: RuntimeState, ctx: Context): void {
  if (state.diskTimer !== 0) return;
  const events = volumesOnDisk(state).flatMap((volume) => state.volumes.get(volume) ?? []);
  // Fast path: most files are small, so even the sum of all writes stays below the threshold.
  if (!isLow(SYSTEM_BYTES + imageBytes(state) + events.reduce((sum, event) => sum + sizeOf(event), 0))) return;
  const moments = [ctx.unixUs, ...events.map(({ unixUs }) => unixUs).filter((unixUs) => unixUs > ctx.unixUs)];
  const lowUnixUs = moments.sort((a, b) => a - b).find((unixUs) => isLow(usedDisk(state, unixUs)));
  if (lowUnixUs === undefined) return;
  const untilRoundUs = MONITORING_US - ((lowUnixUs - state.bootUnixUs) % MONITORING_US);
  state.diskTimer = setTimer(ctx, lowUnixUs - ctx.unixUs + untilRoundUs, { type: 'disk-due' });
}

export function onDiskDue(state: RuntimeState, ctx: Context): void {
  state.diskTimer = 0;
  const message: DiskLow = { type: 'disk-low' };
  if (isLow(usedDisk(state, ctx.unixUs))) sendToKubelet(state, ctx, message);
  watchDisk(state, ctx);
}

export function imageFsInfo(state: RuntimeState, { requestId }: ImageFsInfoRequest, ctx: Context): void {
  const podUids = new Set([...state.sandboxes.values()].map(({ podUid }) => podUid));
  sendToKubelet(state, ctx, {
    type: 'cri-image-fs-info-response',
    requestId,
    availableBytes: Math.max(0, DISK_BYTES - usedDisk(state, ctx.unixUs)),
    pods: [...podUids].map((podUid) => storageOf(state, podUid, ctx.unixUs)),
  });
}

export function removeImage(state: RuntimeState, { requestId, image }: RemoveImageRequest, ctx: Context): void {
  state.images.delete(image);
  sendToKubelet(state, ctx, { type: 'cri-remove-image-response', requestId });
}
