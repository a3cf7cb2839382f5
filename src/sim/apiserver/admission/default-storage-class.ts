import type { PersistentVolumeClaim } from '../../api/generated/types.ts';
import { CLASS_ANNOTATION } from '../../api/volumes.ts';
import { newestDefault } from './default-class.ts';
import type { AdmissionPlugin } from './plugin.ts';

const IS_DEFAULT = ['storageclass.kubernetes.io/is-default-class', 'storageclass.beta.kubernetes.io/is-default-class'];

/** Models DefaultStorageClass: a claim without a class gets the default class (the newest, if there are several). */
export const defaultStorageClass: AdmissionPlugin = {
  name: 'DefaultStorageClass',
  resources: ['persistentvolumeclaims'],
  operations: ['CREATE'],
  admit(object, attributes) {
    const claim = object as PersistentVolumeClaim;
    if (claim.metadata.annotations?.[CLASS_ANNOTATION] !== undefined || claim.spec?.storageClassName !== undefined) return object;
    const storageClassName = newestDefault(attributes, 'storageclasses.storage.k8s.io', IS_DEFAULT);
    return storageClassName === undefined ? object : { ...claim, spec: { ...claim.spec, storageClassName } };
  },
};
