// Creates and deletes volumes for claims (models the external-provisioner sidecar).
import { addonStorageOf, isSharedFileSystem } from '../../../base/storage-drivers.ts';
import { formatQuantity, parseQuantity, quantityFromValue, quantityValue } from '../../api/quantity.ts';
import type { PersistentVolume, PersistentVolumeClaim, StorageClass, VolumeAttachment } from '../../api/generated/types.ts';
import type { ApiObject } from '../../api/meta.ts';
import { PERSISTENT_VOLUMES } from '../../api/resources.ts';
import { SELECTED_NODE, storageClassOf } from '../../api/volumes.ts';
import { createRequest, deleteRequest } from '../../client/requests.ts';
import { CSI_DRIVER } from '../../wire/csi-node.ts';
import { changeFinalizers } from './finalizers.ts';
import { FlowError } from './flow.ts';
import type { Flow } from './flow.ts';
import { addonDrivers } from './lazy-modules.ts';

const STORAGE_PROVISIONER = 'volume.kubernetes.io/storage-provisioner';
const PROVISIONED_BY = 'pv.kubernetes.io/provisioned-by';
const FINALIZER = 'external-provisioner.volume.kubernetes.io/finalizer';

/** Read access to the sidecars' informer caches. */
export interface Caches {
  get<T extends ApiObject>(informer: string, key: string): T | undefined;
  all<T extends ApiObject>(informer: string): readonly T[];
}

/** Provisioners of small local clusters, which tutorials name in their StorageClasses. The built-in driver handles them too. */
const PROVISIONER_ALIASES = new Set(['k8s.io/minikube-hostpath', 'rancher.io/local-path']);

function driverNamedBy(object: ApiObject, caches: Caches): string | undefined {
  if (object.kind === 'VolumeAttachment') return (object as VolumeAttachment).spec.attacher;
  if (object.kind === 'PersistentVolume') return (object as PersistentVolume).spec?.csi?.driver;
  const volume = caches.get<PersistentVolume>('persistentvolumes', (object as PersistentVolumeClaim).spec?.volumeName ?? '');
  return volume?.spec?.csi?.driver ?? object.metadata.annotations?.[STORAGE_PROVISIONER];
}

/** Returns the driver that handles an object: the add-on driver that it names, or else the built-in one. */
export function driverOf(object: ApiObject, caches: Caches): string {
  const named = driverNamedBy(object, caches);
  return named !== undefined && addonStorageOf(named) ? named : CSI_DRIVER;
}

/** Whether the claim is ready to be provisioned by this driver. */
export function shouldProvision(claim: PersistentVolumeClaim, driver: string, caches: Caches): boolean {
  const { annotations, deletionTimestamp } = claim.metadata;
  const provisioner = annotations?.[STORAGE_PROVISIONER] ?? '';
  if (deletionTimestamp !== undefined || (claim.spec?.volumeName ?? '') !== '') return false;
  if (provisioner !== driver && !PROVISIONER_ALIASES.has(provisioner)) return false;
  const storageClass = caches.get<StorageClass>('storageclasses', storageClassOf(claim));
  if (!storageClass) return false;
  return storageClass.volumeBindingMode !== 'WaitForFirstConsumer' || annotations?.[SELECTED_NODE] !== undefined;
}

export function shouldDelete(volume: PersistentVolume, driver: string): boolean {
  const { annotations, deletionTimestamp, finalizers } = volume.metadata;
  if (
    annotations?.[PROVISIONED_BY] !== driver ||
    volume.spec?.persistentVolumeReclaimPolicy !== 'Delete' ||
    volume.status?.phase !== 'Released'
  )
    return false;
  return deletionTimestamp === undefined || (finalizers?.includes(FINALIZER) ?? false);
}

export function provision(flow: Flow, claim: PersistentVolumeClaim, driver: string, identity: string, caches: Caches): void {
  const storageClass = flow.remember(() => caches.get<StorageClass>('storageclasses', storageClassOf(claim)));
  const { name = '', namespace = '', uid = '', annotations } = claim.metadata;
  if (!storageClass) throw new FlowError(`failed to get storageclass ${storageClassOf(claim)}`);
  flow.event({
    about: claim,
    type: 'Normal',
    reason: 'Provisioning',
    message: `External provisioner is provisioning volume for claim "${namespace}/${name}"`,
  });
  const fail = (reason: string): never => {
    const problem = `failed to provision volume with StorageClass "${storageClass.metadata.name}": ${reason}`;
    flow.event({ about: claim, type: 'Warning', reason: 'ProvisioningFailed', message: problem });
    throw new FlowError(problem);
  };
  const storage = addonStorageOf(driver);
  const { error, nodeAffinity, traits } = storage ? addonDrivers.get().planVolume(flow, storage, claim, storageClass) : {};
  if (error !== undefined) return fail(error);
  const volumeName = `pvc-${uid}`;
  const created = flow.storage({
    type: 'csi-create-volume',
    name: volumeName,
    requiredBytes: quantityValue(parseQuantity(claim.spec?.resources?.requests?.['storage'] ?? '1Gi')),
    parameters: storageClass.parameters ?? {},
    preferredNode: annotations?.[SELECTED_NODE] ?? '',
    ...(traits && { traits }),
  });
  if (created.error || created.type !== 'csi-create-volume-response')
    return fail(`rpc error: code = ${created.error?.code} desc = ${created.error?.message}`);
  const capacity = formatQuantity(quantityFromValue(created.capacityBytes, 'BinarySI'));
  const volume = volumeOf(claim, storageClass, driver, identity, volumeName, created.volumeId, capacity);
  flow.write(createRequest(PERSISTENT_VOLUMES, nodeAffinity ? { ...volume, spec: { ...volume.spec, nodeAffinity } } : volume, ''), 409);
  flow.event({ about: claim, type: 'Normal', reason: 'ProvisioningSucceeded', message: `Successfully provisioned volume ${volumeName}` });
}

function volumeOf(
  claim: PersistentVolumeClaim,
  storageClass: StorageClass,
  driver: string,
  identity: string,
  name: string,
  volumeHandle: string,
  storage: string,
): PersistentVolume {
  const { namespace, name: claimName, uid, resourceVersion } = claim.metadata;
  const { accessModes, volumeMode } = claim.spec ?? {};
  return {
    apiVersion: 'v1',
    kind: 'PersistentVolume',
    metadata: {
      name,
      finalizers: [FINALIZER],
      annotations: {
        [PROVISIONED_BY]: driver,
        'volume.kubernetes.io/provisioner-deletion-secret-name': '',
        'volume.kubernetes.io/provisioner-deletion-secret-namespace': '',
      },
    },
    spec: {
      accessModes,
      capacity: { storage },
      claimRef: { kind: 'PersistentVolumeClaim', namespace, name: claimName, uid, apiVersion: 'v1', resourceVersion },
      csi: {
        driver,
        volumeHandle,
        ...(volumeMode === 'Block' || isSharedFileSystem(addonStorageOf(driver)) ? {} : { fsType: 'ext4' }),
        volumeAttributes: { 'storage.kubernetes.io/csiProvisionerIdentity': identity },
      },
      persistentVolumeReclaimPolicy: storageClass.reclaimPolicy ?? 'Delete',
      storageClassName: storageClassOf(claim),
      volumeMode,
      ...(storageClass.mountOptions ? { mountOptions: storageClass.mountOptions } : {}),
    },
  };
}

/** Deletes the data first and then the object. The finalizer keeps the object until the data is gone. */
export function deleteVolume(flow: Flow, volume: PersistentVolume, caches: Caches): void {
  const { name = '' } = volume.metadata;
  const attached = flow.remember(
    () => caches.all<VolumeAttachment>('volumeattachments').find(({ spec }) => spec.source.persistentVolumeName === name)?.spec.nodeName,
  );
  if (attached !== undefined) {
    const problem = `persistentvolume ${name} is still attached to node ${attached}`;
    flow.event({ about: volume, type: 'Warning', reason: 'VolumeFailedDelete', message: problem });
    throw new FlowError(problem);
  }
  const { error } = flow.storage({ type: 'csi-delete-volume', volumeId: volume.spec?.csi?.volumeHandle ?? '' });
  if (error) {
    const problem = `rpc error: code = ${error.code} desc = ${error.message}`;
    flow.event({ about: volume, type: 'Warning', reason: 'VolumeFailedDelete', message: problem });
    throw new FlowError(problem);
  }
  flow.write(deleteRequest(PERSISTENT_VOLUMES, '', name), 404);
  changeFinalizers(flow, name, (finalizers) => finalizers.filter((finalizer) => finalizer !== FINALIZER));
}
