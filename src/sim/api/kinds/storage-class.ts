// StorageClasses (models pkg/registry/storage/storageclass).
import type { StorageClass } from '../generated/types.ts';
import { fill } from '../defaults/fill.ts';
import { age } from '../printing.ts';
import { schemaName } from '../schema.ts';
import { deprecatedNodeLabel } from '../validation/deprecated-labels.ts';
import { Path } from '../validation/field.ts';
import { subdomainName } from '../validation/names.ts';
import { defineKind } from './define.ts';
import { storageClassRules, storageClassUpdate } from '../validation/storage-drivers.ts';
import { onCreate, onUpdate } from '../validation/updates.ts';

export function isDefaultClass(sc: StorageClass): boolean {
  const annotations = sc.metadata.annotations ?? {};
  return (
    annotations['storageclass.kubernetes.io/is-default-class'] === 'true' ||
    annotations['storageclass.beta.kubernetes.io/is-default-class'] === 'true'
  );
}

export const storageClassKind = defineKind<StorageClass>({
  group: 'storage.k8s.io',
  version: 'v1',
  kind: 'StorageClass',
  plural: 'storageclasses',
  shortNames: ['sc'],
  namespaced: false,
  schema: schemaName('storage.v1', 'StorageClass'),
  nameRule: subdomainName,
  defaults: (sc) => fill(sc, { reclaimPolicy: 'Delete', volumeBindingMode: 'Immediate' }),
  validate: onCreate(storageClassRules),
  validateUpdate: onUpdate(storageClassUpdate),
  warnings: ({ allowedTopologies = [] }) =>
    allowedTopologies.flatMap(({ matchLabelExpressions = [] }, i) =>
      matchLabelExpressions.flatMap(({ key }, j) => {
        const message = deprecatedNodeLabel(key);
        return message === undefined
          ? []
          : [new Path('allowedTopologies').index(i).child('matchLabelExpressions').index(j).child('key').warning(message)];
      }),
    ),
  row: (sc, nowMs) => [
    `${sc.metadata.name ?? ''}${isDefaultClass(sc) ? ' (default)' : ''}`,
    sc.provisioner,
    sc.reclaimPolicy ?? 'Delete',
    sc.volumeBindingMode ?? 'Immediate',
    sc.allowVolumeExpansion ?? false,
    age(sc.metadata.creationTimestamp, nowMs),
  ],
});
