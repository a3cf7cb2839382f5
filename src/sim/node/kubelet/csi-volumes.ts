// CSI volumes on this node: waits until the node status lists a volume as attached, stages it once, and publishes it to each pod that uses
// it. Teardown runs in reverse.
import type { Context } from '../../kernel/actor.ts';
import type { Call, KubeletState, PodWorker, StagedDevice, VolumeView } from './state.ts';
import { errorText, newCall, toCsi } from './calls.ts';
import { podEvent } from './events.ts';
import { requestNodeStatus } from './node-status.ts';
import { scheduleMount, setVolume, uniqueVolumeName } from './volumes.ts';
import type { NodeGetInfoResponse } from '../../wire/csi-node.ts';
import type { RpcError } from '../../wire/rpc.ts';

function stagingPath({ driver, handle }: Pick<VolumeView, 'driver' | 'handle'>): string {
  return `/var/lib/kubelet/plugins/kubernetes.io/csi/${driver}/${handle}/globalmount`;
}

function targetPath(worker: Readonly<PodWorker>, volume: VolumeView): string {
  return `/var/lib/kubelet/pods/${worker.uid}/volumes/kubernetes.io~csi/${volume.pvName}/mount`;
}

const podUidIn = (path: string): string => path.split('/')[5] ?? '';

/** Marks volumes that a restarted kubelet finds mounted as in use (models the volume manager's reconstruction). */
export function reconstructVolumes(state: KubeletState, { mounted }: NodeGetInfoResponse): void {
  for (const { driver, handle, targetPaths } of mounted) {
    const name = uniqueVolumeName(driver, handle);
    if (!state.devices.has(name))
      state.devices.set(name, { phase: 'staged', driver, handle, users: targetPaths.map(podUidIn), inherited: targetPaths });
  }
}

/** Unmounts the reconstructed volumes of pods that have terminated or been deleted. */
export function unpublishInherited(state: KubeletState, hasEnded: (podUid: string) => boolean, ctx: Context): void {
  for (const [name, device] of state.devices) {
    const { driver, handle, inherited, phase } = device;
    if (!inherited || phase !== 'staged') continue;
    const ended = inherited.filter((path) => hasEnded(podUidIn(path)));
    for (const path of ended) {
      const requestId = newCall(state, ctx, 'unpublish', '', 0);
      toCsi(state, ctx, { type: 'csi-node-unpublish-volume', requestId, driver, volumeHandle: handle, targetPath: path });
    }
    const users = device.users.filter((uid) => !ended.some((path) => podUidIn(path) === uid));
    if (users.length === 0) unstage(state, name, device, ctx);
    else state.devices.set(name, { ...device, users, inherited: inherited.filter((path) => !ended.includes(path)) });
  }
}

function isAttached(state: KubeletState, volume: VolumeView): boolean {
  const status = state.node?.status;
  return (
    (status?.volumesInUse?.includes(volume.uniqueName) ?? false) &&
    (status?.volumesAttached?.some(({ name }) => name === volume.uniqueName) ?? false)
  );
}

/** Advances each of a pod's CSI volumes through attach, stage and publish. */
export function advanceDevices(state: KubeletState, worker: PodWorker, ctx: Context): void {
  for (const volume of worker.volumes) {
    if (volume.phase === 'waitingForAttach') {
      if (!isAttached(state, volume)) {
        requestNodeStatus(state, ctx);
        continue;
      }
      setVolume(worker, volume.name, { phase: 'staging' });
    }
    if (volume.phase === 'staging' || volume.phase === 'waitingForAttach') stage(state, worker, volume, ctx);
  }
}

function stage(state: KubeletState, worker: PodWorker, volume: VolumeView, ctx: Context): void {
  const device = state.devices.get(volume.uniqueName);
  if (device?.phase === 'unstaging') return;
  if (!device) {
    state.devices.set(volume.uniqueName, { phase: 'staging', driver: volume.driver, handle: volume.handle, users: [worker.uid] });
    const requestId = newCall(state, ctx, 'stage', worker.uid, 0, volume.uniqueName);
    toCsi(state, ctx, {
      type: 'csi-node-stage-volume',
      requestId,
      driver: volume.driver,
      volumeHandle: volume.handle,
      stagingTargetPath: stagingPath(volume),
    });
    return;
  }
  state.devices.set(volume.uniqueName, {
    ...device,
    users: [...new Set([...device.users, worker.uid])],
    ...(device.inherited && { inherited: device.inherited.filter((path) => path !== targetPath(worker, volume)) }),
  });
  if (device.phase === 'staged') publish(state, worker, volume, ctx);
}

function publish(state: KubeletState, worker: PodWorker, volume: VolumeView, ctx: Context): void {
  setVolume(worker, volume.name, { phase: 'publishing' });
  const requestId = newCall(state, ctx, 'publish', worker.uid, 0, volume.name);
  toCsi(state, ctx, {
    type: 'csi-node-publish-volume',
    requestId,
    subject: { pod: worker.key },
    driver: volume.driver,
    volumeHandle: volume.handle,
    stagingTargetPath: stagingPath(volume),
    targetPath: targetPath(worker, volume),
    readOnly: volume.readOnly,
  });
}

/** Returns the pods that were waiting for the volume to be staged. */
export function onStaged(state: KubeletState, call: Call, error: RpcError | undefined, ctx: Context): readonly string[] {
  const device = state.devices.get(call.detail);
  if (!device) return [];
  if (!error) {
    state.devices.set(call.detail, { ...device, phase: 'staged' });
    if (device.users.length === 0) unstage(state, call.detail, { ...device, phase: 'staged' }, ctx);
    return device.users;
  }
  state.devices.delete(call.detail);
  onVolumeError(state, call.uid, (volume) => volume.uniqueName === call.detail, 'MountVolume.MountDevice failed', error, ctx);
  return [];
}

export function onPublished(state: KubeletState, call: Call, error: RpcError | undefined, ctx: Context): void {
  const worker = state.pods.edit(call.uid);
  if (!worker) return;
  if (error) onVolumeError(state, call.uid, (volume) => volume.name === call.detail, 'MountVolume.SetUp failed', error, ctx);
  else setVolume(worker, call.detail, { phase: 'mounted' });
}

function onVolumeError(
  state: KubeletState,
  uid: string,
  which: (volume: VolumeView) => boolean,
  what: string,
  error: RpcError,
  ctx: Context,
): void {
  const worker = state.pods.edit(uid);
  const volume = worker?.volumes.find(which);
  if (!worker || !volume) return;
  podEvent(state, ctx, worker.pod, 'Warning', 'FailedMount', `${what} for volume "${volume.pvName}" : ${errorText(error)}`);
  setVolume(worker, volume.name, { phase: 'waitingForAttach' });
  scheduleMount(worker, ctx);
}

/** Unpublishes the pod's CSI volumes. Returns true if a response is pending. */
export function unpublishVolumes(state: KubeletState, worker: PodWorker, ctx: Context): boolean {
  if (state.devices.size > 0) unpublishInherited(state, (uid) => uid === worker.uid, ctx);
  let waits = false;
  for (const volume of worker.volumes) {
    if (volume.uniqueName === '') continue;
    if (volume.phase !== 'mounted' && volume.phase !== 'publishing') {
      releaseDevice(state, worker, volume, ctx);
      continue;
    }
    waits = true;
    setVolume(worker, volume.name, { phase: 'unpublishing' });
    const requestId = newCall(state, ctx, 'unpublish', worker.uid, 0, volume.name);
    toCsi(state, ctx, {
      type: 'csi-node-unpublish-volume',
      requestId,
      subject: { pod: worker.key },
      driver: volume.driver,
      volumeHandle: volume.handle,
      targetPath: targetPath(worker, volume),
    });
  }
  return waits;
}

export function onUnpublished(state: KubeletState, call: Call, ctx: Context): void {
  const worker = state.pods.edit(call.uid);
  const volume = worker?.volumes.find((each) => each.name === call.detail);
  if (worker && volume) releaseDevice(state, worker, volume, ctx);
}

/** Releases the pod's use of a device, and unstages the device if no users remain. */
function releaseDevice(state: KubeletState, worker: PodWorker, volume: VolumeView, ctx: Context): void {
  setVolume(worker, volume.name, { phase: 'unmounted' });
  const device = state.devices.get(volume.uniqueName);
  if (!device) {
    requestNodeStatus(state, ctx);
    return;
  }
  const users = device.users.filter((uid) => uid !== worker.uid);
  state.devices.set(volume.uniqueName, { ...device, users });
  if (users.length === 0 && device.phase === 'staged') unstage(state, volume.uniqueName, device, ctx);
}

function unstage(state: KubeletState, uniqueName: string, device: StagedDevice, ctx: Context): void {
  state.devices.set(uniqueName, { ...device, phase: 'unstaging', users: [] });
  const requestId = newCall(state, ctx, 'unstage', '', 0, uniqueName);
  toCsi(state, ctx, {
    type: 'csi-node-unstage-volume',
    requestId,
    driver: device.driver,
    volumeHandle: device.handle,
    stagingTargetPath: stagingPath(device),
  });
}

/** Drops an unstaged volume from the node status so that it can be detached. */
export function onUnstaged(state: KubeletState, call: Call, ctx: Context): void {
  state.devices.delete(call.detail);
  requestNodeStatus(state, ctx);
}
