// Syncs one volume: checks that its claim exists, and reclaims it if not (models pv_controller.go syncVolume).
import type { PersistentVolume, PersistentVolumeClaim } from '../../api/generated/types.ts';
import { keyFor, keyOf } from '../../api/meta.ts';
import { PERSISTENT_VOLUME_CLAIMS, PERSISTENT_VOLUMES } from '../../api/resources.ts';
import { modesDiffer } from '../../api/volumes.ts';
import { deleteRequest, getRequest } from '../../client/requests.ts';
import { isNotFound, isSuccess } from '../api-errors.ts';
import { toSyncError } from '../steps.ts';
import { write } from '../writes.ts';
import { failVolume, setVolumePhase, unbind } from './binder.ts';
import type { BinderContext } from './binder.ts';
import { hasAnnotation, PROVISIONED_BY } from './claims.ts';
import { beginRecycling } from './recycle.ts';

export function syncVolume(work: BinderContext, volume: PersistentVolume): void {
  const reference = volume.spec?.claimRef;
  if (!reference || (reference.uid ?? '') === '') {
    setVolumePhase(work, volume, 'Available');
    return;
  }
  const claim = claimOf(work, volume);
  const name = claim?.spec?.volumeName ?? '';
  if (!claim) release(work, volume);
  else if (name === '') waitForClaim(work, volume, claim);
  else if (name === volume.metadata.name) setVolumePhase(work, volume, 'Bound');
  else if (hasAnnotation(volume, PROVISIONED_BY) && volume.spec?.persistentVolumeReclaimPolicy === 'Delete') release(work, volume);
  else unbind(work, volume);
}

/** Returns the volume's claim. The cache may be stale, so a missing claim is checked with the API server before the volume is released. */
function claimOf({ steps, state, scope }: BinderContext, volume: PersistentVolume): PersistentVolumeClaim | undefined {
  const { namespace = '', name = '', uid } = volume.spec?.claimRef ?? {};
  const key = keyFor(namespace, name);
  const settled = volume.status?.phase === 'Released' || volume.status?.phase === 'Failed';
  const known = steps.remember(
    () =>
      state.claims.get(key) ??
      (settled ? undefined : (scope.informer('persistentvolumeclaims').get(key) as PersistentVolumeClaim | undefined)),
  );
  if (known?.metadata.uid === uid || (!known && settled)) return known;
  const result = steps.attempt(write('getClaim', getRequest(PERSISTENT_VOLUME_CLAIMS, namespace, name)));
  if (!isSuccess(result) && !isNotFound(result)) throw toSyncError(result);
  return isSuccess(result) && result.body.metadata.uid === uid ? (result.body as PersistentVolumeClaim) : undefined;
}

/** The claim is not bound to the volume yet. The claim's own sync completes the binding. */
function waitForClaim({ steps, enqueue }: BinderContext, volume: PersistentVolume, claim: PersistentVolumeClaim): void {
  if (!modesDiffer(volume, claim)) {
    enqueue.push(`claim/${keyOf(claim)}`);
    return;
  }
  steps.event({
    about: volume,
    type: 'Warning',
    reason: 'VolumeMismatch',
    message: `Cannot bind PersistentVolume to requested PersistentVolumeClaim "${claim.metadata.name}" due to incompatible volumeMode.`,
  });
  steps.event({
    about: claim,
    type: 'Warning',
    reason: 'VolumeMismatch',
    message: `Cannot bind PersistentVolume "${volume.metadata.name}" to requested PersistentVolumeClaim due to incompatible volumeMode.`,
  });
}

function release(work: BinderContext, volume: PersistentVolume): void {
  const settled = volume.status?.phase === 'Released' || volume.status?.phase === 'Failed';
  const released = settled ? volume : setVolumePhase(work, volume, 'Released');
  switch (volume.spec?.persistentVolumeReclaimPolicy) {
    case 'Delete':
      deleteVolume(work, released);
      return;
    case 'Recycle':
      recycleVolume(work, released);
      return;
    case 'Retain':
    case undefined:
      return;
  }
}

/** Returns the reason that the in-tree deleter cannot delete the volume, or undefined if it can. */
function deletionProblem({ metadata, spec }: PersistentVolume): string | undefined {
  if (!spec?.hostPath) return `error getting deleter volume plugin for volume "${metadata.name}": no deletable volume plugin matched`;
  const { path } = spec.hostPath;
  return /^\/tmp\/.+/.test(path) ? undefined : `host_path deleter only supports /tmp/.+ but received provided ${path}`;
}

/** Rereads a volume from the API server. Returns undefined if it is gone or its claimRef has changed. */
function latestOf({ steps }: BinderContext, { metadata, spec }: PersistentVolume): PersistentVolume | undefined {
  const latest = steps.attempt(write('getVolume', getRequest(PERSISTENT_VOLUMES, '', metadata.name ?? '')));
  if (!isSuccess(latest)) return undefined;
  const current = latest.body as PersistentVolume;
  return current.spec?.claimRef?.uid === spec?.claimRef?.uid ? current : undefined;
}

function recycleVolume(work: BinderContext, volume: PersistentVolume): void {
  if (work.steps.remember(() => work.state.recycling.has(volume.metadata.name ?? ''))) return;
  const current = latestOf(work, volume);
  if (current) beginRecycling(work, current);
}

function deleteVolume(work: BinderContext, volume: PersistentVolume): void {
  const { steps } = work;
  const { name = '', annotations } = volume.metadata;
  const current = latestOf(work, volume);
  if (!current || current.metadata.deletionTimestamp !== undefined) return;
  const provisioner = annotations?.[PROVISIONED_BY];
  // Externally provisioned and CSI volumes are deleted by their external provisioner.
  if (provisioner === undefined ? current.spec?.csi !== undefined : !provisioner.startsWith('kubernetes.io/')) return;
  const problem = deletionProblem(current);
  if (problem !== undefined) {
    failVolume(work, volume, 'VolumeFailedDelete', problem);
    return;
  }
  steps.action('deleteVolume', { volume: name });
  steps.write(write('deleteVolume', deleteRequest(PERSISTENT_VOLUMES, '', name)));
}
