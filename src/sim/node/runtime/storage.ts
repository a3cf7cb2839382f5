// Local storage usage of pods with storage limits. The real kubelet measures all pods every ten seconds. Here the runtime reports only pods
// with limits, and only while their files change.
import type { Context } from '../../kernel/actor.ts';
import type { PodStorage, StorageUsed } from '../../wire/machine.ts';
import type { RuntimeSandbox } from '../../wire/cri.ts';
import { collapseEvents, sizeOf } from '../../wire/files.ts';
import type { FileEvent } from '../../wire/files.ts';
import { sendToKubelet, setTimer, MONITORING_US } from './state.ts';
import type { RuntimeState } from './state.ts';

/** Schedules a measurement for the next interval when files change in a volume whose pod has limits. */
export function watchStorage(state: RuntimeState, volume: string, inUs: number, ctx: Context): void {
  if (state.storageTimer !== 0) return;
  const podUid = volume.includes('/') ? volume.slice(0, volume.indexOf('/')) : state.containers.get(volume)?.container.podUid;
  if (podUid === undefined || podUid === '') return;
  for (const sandbox of state.sandboxes.values())
    if (sandbox.countsStorage && sandbox.podUid === podUid) return scheduleMeasurement(state, inUs + MONITORING_US, ctx);
}

function scheduleMeasurement(state: RuntimeState, delayUs: number, ctx: Context): void {
  state.storageTimer = setTimer(ctx, delayUs, { type: 'storage-due' });
}

export function onStorageDue(state: RuntimeState, ctx: Context): void {
  state.storageTimer = 0;
  let nextUnixUs = Infinity;
  for (const sandbox of state.sandboxes.values()) {
    if (!sandbox.countsStorage || sandbox.state !== 'SANDBOX_READY') continue;
    const { message, changesUnixUs } = measure(state, sandbox, ctx.unixUs);
    nextUnixUs = Math.min(nextUnixUs, changesUnixUs);
    sendToKubelet(state, ctx, message);
  }
  if (nextUnixUs < Infinity) scheduleMeasurement(state, Math.max(MONITORING_US, nextUnixUs - ctx.unixUs), ctx);
}

/** Returns a pod's current usage and the time of its next change. */
function measure(
  state: RuntimeState,
  { podUid }: RuntimeSandbox,
  unixUs: number,
): { readonly message: StorageUsed; readonly changesUnixUs: number } {
  const places = storageLocations(state, podUid).flatMap(({ key }) => state.volumes.get(key) ?? []);
  const changesUnixUs = Math.min(Infinity, ...places.map((event) => event.unixUs).filter((atUnixUs) => atUnixUs > unixUs));
  return { message: { type: 'storage-used', ...storageOf(state, podUid, unixUs) }, changesUnixUs };
}

interface StorageLocation {
  readonly is: 'volumes' | 'containers';
  readonly name: string;
  /** Key in RuntimeState.volumes. */
  readonly key: string;
}

/** Lists the locations of a pod's files: its volumes, and the writable layers of its running containers. */
function storageLocations(state: RuntimeState, podUid: string): readonly StorageLocation[] {
  const volumes = [...state.volumes.keys()].filter((key) => key.startsWith(`${podUid}/`));
  const containers = [...state.containers.values()].map((record) => record.container);
  const running = containers.filter((container) => container.podUid === podUid && container.state === 'CONTAINER_RUNNING');
  return [
    ...volumes.map((key): StorageLocation => ({ is: 'volumes', name: key.slice(podUid.length + 1), key })),
    ...running.map(({ id, name }): StorageLocation => ({ is: 'containers', name, key: id })),
  ];
}

export function volumesInMemory(state: RuntimeState): ReadonlySet<string> {
  const mounts = [...state.containers.values()].flatMap(({ config }) => config.mounts);
  return new Set(mounts.filter(({ memory }) => memory).map(({ volume }) => volume));
}

/** Returns the total size of the files at a given time. */
export function bytesAt(events: readonly FileEvent[], unixUs: number): number {
  return collapseEvents(events.filter((event) => event.unixUs <= unixUs)).reduce((sum, event) => sum + sizeOf(event), 0);
}

export function storageOf(state: RuntimeState, podUid: string, unixUs: number): PodStorage {
  const used: Record<StorageLocation['is'], Record<string, number>> = { volumes: {}, containers: {} };
  for (const { is, name, key } of storageLocations(state, podUid)) used[is][name] = bytesAt(state.volumes.get(key) ?? [], unixUs);
  return { podUid, ...used };
}
