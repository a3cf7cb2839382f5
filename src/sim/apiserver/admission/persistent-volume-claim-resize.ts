import type { PersistentVolumeClaim, StorageClass } from '../../api/generated/types.ts';
import { compareQuantities } from '../../api/quantity.ts';
import { storageClassOf, storageOf } from '../../api/volumes.ts';
import { forbid, getCached } from './plugin.ts';
import type { AdmissionPlugin } from './plugin.ts';

/** Models PersistentVolumeClaimResize: only bound claims of a class that allows it can grow. */
export const persistentVolumeClaimResize: AdmissionPlugin = {
  name: 'PersistentVolumeClaimResize',
  resources: ['persistentvolumeclaims'],
  operations: ['UPDATE'],
  validate(object, attributes) {
    const claim = object as PersistentVolumeClaim;
    const old = attributes.old as PersistentVolumeClaim;
    if (compareQuantities(storageOf(claim.spec?.resources?.requests), storageOf(old.spec?.resources?.requests)) <= 0) return;
    if (old.status?.phase !== 'Bound') forbid(attributes, claim, 'Only bound persistent volume claims can be expanded');
    const name = storageClassOf(claim);
    const storageClass =
      name !== '' && name === storageClassOf(old)
        ? (getCached(attributes, 'storageclasses.storage.k8s.io', '', name) as StorageClass | undefined)
        : undefined;
    if (!storageClass?.allowVolumeExpansion)
      forbid(
        attributes,
        claim,
        'only dynamically provisioned pvc can be resized and the storageclass that provisions the pvc must support resize',
      );
  },
};
