// The contents of a node's volumes and container layers. Processes are simulated ahead of time, so a volume also holds future file events.
// When those change, every process that read them is re-evaluated. CSI volumes are mounted with their storage's contents, and writes are
// flushed back to it.
import type { Context } from '../../kernel/actor.ts';
import { ASSUMED_BY } from '../../linux/assumed-files.ts';
import { divergenceTime } from '../../linux/file-history.ts';
import { machineFiles } from '../machine/files.ts';
import { KERNEL_COMMAND_LINE } from '../machine/paths.ts';
import { STORAGE_BACKEND, csiNodeId } from '../../wire/actors.ts';
import type { FindPathRequest, FindPathResponse } from '../../wire/cri.ts';
import type { MountVolume, NfsChanges, UnmountVolume, VolumeWritten, WriteFiles, WriteStorage } from '../../wire/volumes.ts';
import { Files, HOST, absolute } from '../../linux/files.ts';
import { NO_FILES, collapseEvents, compareFileEvents } from '../../wire/files.ts';
import type { FileEvent } from '../../wire/files.ts';
import { watchManifests } from './manifests.ts';
import { watchExports } from './nfs-exports.ts';
import { watchDisk } from './disk.ts';
import { volumesInMemory, watchStorage } from './storage.ts';
import { sendToKubelet, setTimer } from './state.ts';
import type { ContainerRecord, RuntimeState } from './state.ts';

/** Age at which Linux writes back dirty pages (vm.dirty_expire_centisecs). */
const DIRTY_US = 30_000_000;
/** Shared storage is flushed as soon as a file is closed. */
const SHARED_DIRTY_US = 1_000;
/** Above this many events in one volume, the older ones are compacted. */
const EVENTS_MAX = 2_000;

/** Returns the name of an exec process. The main process is named by the container ID. */
export function commandName(containerId: string, requestId: number): string {
  return `${containerId}/${requestId}`;
}

/** Replaces a process's predicted file events from a given Unix time (µs) onward. */
export function storeFileEvents(
  state: RuntimeState,
  record: ContainerRecord,
  by: string,
  sinceUnixUs: number,
  made: readonly FileEvent[],
  ctx: Context,
): void {
  replace(state, record, by, (event) => event.by === by && event.unixUs > sinceUnixUs, made, ctx);
}

/** Calls `storeFileEvents` for the main process's plan. */
export function storeProcessFileEvents(state: RuntimeState, record: ContainerRecord, ctx: Context): void {
  const {
    container: { id, startedUnixUs },
    plan,
    past,
  } = record;
  storeFileEvents(state, record, id, startedUnixUs + (past.point?.atUs ?? 0), plan.files, ctx);
  storeAssumedFiles(state, record, plan.assumedFiles ?? NO_FILES, ctx);
}

export function storeAssumedFiles(state: RuntimeState, record: ContainerRecord, files: readonly FileEvent[], ctx: Context): void {
  if (files.length > 0) storeFileEvents(state, record, ASSUMED_BY, Infinity, files, ctx);
}

/** Discards the future file events of a container whose processes have exited. */
export function endFiles(state: RuntimeState, record: ContainerRecord, ctx: Context): void {
  const { id } = record.container;
  replace(state, record, id, ({ by, unixUs }) => unixUs > ctx.unixUs && by.startsWith(id), NO_FILES, ctx);
}

function replace(
  state: RuntimeState,
  { container, config }: ContainerRecord,
  by: string,
  isWrong: (event: FileEvent) => boolean,
  made: readonly FileEvent[],
  ctx: Context,
): void {
  if (state.volumes.size === 0 && made.length === 0) return;
  for (const volume of new Set([container.id, ...config.mounts.map((mount) => mount.volume), ...made.map((event) => event.volume)])) {
    const events = state.volumes.get(volume) ?? NO_FILES;
    const wrong = events.filter(isWrong);
    const right = made.filter((event) => event.volume === volume);
    const fromUnixUs = divergenceTime(wrong, right);
    if (fromUnixUs !== undefined) put(state, volume, [...events.filter((event) => !isWrong(event)), ...right], by, fromUnixUs, ctx);
  }
}

function put(state: RuntimeState, volume: string, events: readonly FileEvent[], by: string, fromUnixUs: number, ctx: Context): void {
  state.volumes.set(volume, events.length > EVENTS_MAX ? compactEvents(state, volume, events) : events);
  const inUs = Math.max(0, fromUnixUs - ctx.unixUs);
  if (volume === HOST) watchManifests(state, events, fromUnixUs, ctx);
  if (volume === HOST) watchExports(state, ctx);
  if (by !== '') {
    scheduleWriteBack(state, volume, inUs, ctx);
    watchStorage(state, volume, inUs, ctx);
    watchDisk(state, ctx);
  }
  for (const { container, plan } of state.containers.values()) {
    if (container.id !== by && container.state === 'CONTAINER_RUNNING' && plan.reads.includes(volume))
      setTimer(ctx, inUs, { type: 'process-due', containerId: container.id });
  }
  for (const [requestId, stream] of state.streams) {
    if (stream.kind === 'command' && commandName(stream.containerId, requestId) !== by && stream.reads.includes(volume))
      setTimer(ctx, inUs, { type: 'stream-due', requestId });
  }
}

/** Writes a file through to the disk. The event replaces its writer's previous one for that file, so that the history does not grow. */
export function writeSynced(state: RuntimeState, event: FileEvent, ctx: Context): void {
  const others = (state.volumes.get(event.volume) ?? NO_FILES).filter(({ by, path }) => by !== event.by || path !== event.path);
  put(state, event.volume, [...others, { ...event, isSynced: true }], event.by, event.unixUs, ctx);
}

/** Compacts old events, except those that their process would repeat when re-evaluated. */
function compactEvents(state: RuntimeState, volume: string, events: readonly FileEvent[]): readonly FileEvent[] {
  const byTime = events.toSorted(compareFileEvents);
  const untilUnixUs = Math.min(byTime[byTime.length - EVENTS_MAX / 2]?.unixUs ?? 0, state.devices.get(volume)?.sentUnixUs ?? Infinity);
  const isSettled = ({ by, unixUs }: FileEvent): boolean => {
    const record = state.containers.get(by.split('/')[0] ?? '');
    return (
      unixUs <=
      Math.min(
        untilUnixUs,
        record?.container.state === 'CONTAINER_RUNNING' ? record.container.startedUnixUs + (record.past.point?.atUs ?? 0) : Infinity,
      )
    );
  };
  return [...collapseEvents(byTime.filter(isSettled)), ...byTime.filter((event) => !isSettled(event))];
}

/** Replaces a volume's contents with files from the kubelet, such as those of a ConfigMap. */
export function writeFiles(state: RuntimeState, { podUid, name, files }: WriteFiles, ctx: Context): void {
  const volume = `${podUid}/${name}`;
  const events = state.volumes.get(volume) ?? NO_FILES;
  const present = new Map(collapseEvents(events).map((event) => [event.path, event]));
  const event = { volume, unixUs: ctx.unixUs, adds: false, by: '' };
  const gone = [...present.values()]
    .filter(({ path, is }) => is && !Object.hasOwn(files, path))
    .map(({ path }): FileEvent => ({ ...event, path, is: undefined, content: undefined }));
  const written = Object.keys(files)
    .filter((path) => present.get(path)?.is === undefined || present.get(path)?.content !== files[path])
    .map((path): FileEvent => ({ ...event, path, is: 'file', content: files[path] }));
  if (gone.length + written.length > 0) put(state, volume, [...events, ...gone, ...written], '', ctx.unixUs, ctx);
}

/** Writes into the node's directories what pods have written to its NFS shares. */
export function receiveNfsChanges(state: RuntimeState, { volumeId, files }: NfsChanges, ctx: Context): void {
  const written = files.toSorted(compareFileEvents).map((event) => ({ ...event, volume: HOST, unixUs: ctx.unixUs, by: volumeId }));
  put(state, HOST, [...(state.volumes.get(HOST) ?? NO_FILES), ...written], '', ctx.unixUs, ctx);
}

/** Returns the node's current files, mounted at /host. */
export function filesOfMachine(state: RuntimeState, ctx: Pick<Context, 'unixUs'>): Files {
  const mount = { containerPath: '/host', volume: HOST, subPath: '', readOnly: false, files: machineFiles(state.args) };
  const layer = { ...mount, containerPath: '/', volume: '', files: NO_FILES };
  return new Files({ mounts: [layer, mount], volumes: state.volumes, by: '', startedUnixUs: ctx.unixUs, sinceUs: 0, nowUs: 0 });
}

/** Looks up a path in the node's filesystem. */
export function findPath(state: RuntimeState, { requestId, path, makes }: FindPathRequest, ctx: Context): void {
  const files = filesOfMachine(state, ctx);
  const place = absolute(`/host/${path}`, '/');
  const isNew = makes !== undefined && !files.exists(place, 0);
  if (isNew) {
    if (makes === 'folder') files.makeFolder(place, 0);
    else files.write(place, '', 0);
    put(state, HOST, [...(state.volumes.get(HOST) ?? NO_FILES), ...files.made], '', ctx.unixUs, ctx);
  }
  const found = files.isFolder(place, 0) ? 'folder' : files.isKnown(place, 0) ? 'file' : files.exists(place, 0) ? 'anything' : '';
  const response: FindPathResponse = { type: 'find-path-response', requestId, found };
  sendToKubelet(state, ctx, response);
}

/** Removes a pod's pod-scoped volumes once its last sandbox is gone. */
export function removePodVolumes(state: RuntimeState, podUid: string): void {
  if (state.volumes.size === 0) return;
  for (const sandbox of state.sandboxes.values()) if (sandbox.podUid === podUid) return;
  for (const volume of state.volumes.keys()) if (volume.startsWith(`${podUid}/`)) state.volumes.delete(volume);
}

/** On power failure, unflushed writes are lost and external volumes are unmounted. */
export function onPowerLoss(state: RuntimeState, ctx: Context): void {
  const inMemory = volumesInMemory(state);
  for (const [volume, events] of state.volumes) {
    sendSynced(state, volume, events, ctx);
    if (state.devices.has(volume) || inMemory.has(volume)) state.volumes.delete(volume);
    else
      state.volumes.set(
        volume,
        // Boot settings are written through to the disk.
        events.filter(({ unixUs, path, isSynced }) => unixUs <= ctx.unixUs - (isSynced || path === KERNEL_COMMAND_LINE ? 0 : DIRTY_US)),
      );
  }
  state.devices.clear();
  if (state.storageTimer !== 0) ctx.cancel(state.storageTimer);
  state.storageTimer = 0;
  if (state.diskTimer !== 0) ctx.cancel(state.diskTimer);
  state.diskTimer = 0;
}

// ---- volumes of CSI drivers ----

/** A synced write has already reached its storage. To save messages, the storage hears of it only with the next flush, or here. */
function sendSynced(state: RuntimeState, volume: string, events: readonly FileEvent[], ctx: Context): void {
  const sentUnixUs = state.devices.get(volume)?.sentUnixUs ?? Infinity;
  const files = events.filter(({ isSynced, unixUs, by }) => isSynced && by !== '' && unixUs > sentUnixUs);
  const message: WriteStorage = { type: 'storage-write', requestId: 0, volumeId: volume.slice(volume.indexOf('^') + 1), files };
  if (files.length > 0) ctx.send(STORAGE_BACKEND, message);
}

/** Mounts a volume. If it is already mounted, applies another node's writes to it. */
export function mountVolume(state: RuntimeState, { volume, files, isShared }: MountVolume, ctx: Context): void {
  const isNew = !state.devices.has(volume);
  if (isNew) state.devices.set(volume, { isShared, sentUnixUs: ctx.unixUs, dueUnixUs: Infinity, timer: 0 });
  put(state, volume, isNew ? files : [...(state.volumes.get(volume) ?? NO_FILES), ...files], '', ctx.unixUs, ctx);
}

export function unmountVolume(state: RuntimeState, { requestId, volume }: UnmountVolume, ctx: Context): void {
  sendWritten(state, volume, requestId, ctx);
  state.devices.delete(volume);
  state.volumes.delete(volume);
}

function sendWritten(state: RuntimeState, volume: string, requestId: number, ctx: Context): void {
  const sentUnixUs = state.devices.get(volume)?.sentUnixUs ?? 0;
  const files = (state.volumes.get(volume) ?? NO_FILES).filter(
    ({ unixUs, by }) => by !== '' && unixUs > sentUnixUs && unixUs <= ctx.unixUs,
  );
  const message: VolumeWritten = { type: 'volume-written', requestId, volume, files };
  if (files.length > 0 || requestId !== 0) ctx.send(csiNodeId(state.nodeName), message);
}

/** Schedules the flush of a write that happens in `inUs`. */
function scheduleWriteBack(state: RuntimeState, volume: string, inUs: number, ctx: Context): void {
  const device = state.devices.get(volume);
  const delayUs = inUs + (device?.isShared ? SHARED_DIRTY_US : DIRTY_US);
  if (!device || device.dueUnixUs <= ctx.unixUs + delayUs) return;
  if (device.timer !== 0) ctx.cancel(device.timer);
  state.devices.set(volume, {
    ...device,
    dueUnixUs: ctx.unixUs + delayUs,
    timer: setTimer(ctx, delayUs, { type: 'write-back-due', volume }),
  });
}

export function writeBack(state: RuntimeState, volume: string, ctx: Context): void {
  const device = state.devices.get(volume);
  if (!device) return;
  sendWritten(state, volume, 0, ctx);
  state.devices.set(volume, { ...device, sentUnixUs: ctx.unixUs, dueUnixUs: Infinity, timer: 0 });
  const nextUnixUs = (state.volumes.get(volume) ?? NO_FILES).reduce(
    (next, { unixUs }) => (unixUs > ctx.unixUs ? Math.min(next, unixUs) : next),
    Infinity,
  );
  if (nextUnixUs < Infinity) scheduleWriteBack(state, volume, nextUnixUs - ctx.unixUs, ctx);
}
