// CSIStorageCapacities (models pkg/registry/storage/csistoragecapacity).
import type { CSIStorageCapacity } from '../generated/types.ts';
import { schemaName } from '../schema.ts';
import { deprecatedNodeLabel } from '../validation/deprecated-labels.ts';
import { Path } from '../validation/field.ts';
import { subdomainName } from '../validation/names.ts';
import { defineKind } from './define.ts';
import { csiStorageCapacityRules, csiStorageCapacityUpdate } from '../validation/storage-drivers.ts';
import { onCreate, onUpdate } from '../validation/updates.ts';

const topologyPath = new Path('nodeTopology');

export const csiStorageCapacityKind = defineKind<CSIStorageCapacity>({
  group: 'storage.k8s.io',
  version: 'v1',
  kind: 'CSIStorageCapacity',
  plural: 'csistoragecapacities',
  namespaced: true,
  schema: schemaName('storage.v1', 'CSIStorageCapacity'),
  unconditionalUpdate: false,
  nameRule: subdomainName,
  validate: onCreate(csiStorageCapacityRules),
  validateUpdate: onUpdate(csiStorageCapacityUpdate),
  warnings: ({ nodeTopology }) => [
    ...(nodeTopology?.matchExpressions ?? []).flatMap(({ key }, i) => {
      const message = deprecatedNodeLabel(key);
      return message === undefined ? [] : [topologyPath.child('matchExpressions').index(i).child('key').warning(`${key} is ${message}`)];
    }),
    ...Object.keys(nodeTopology?.matchLabels ?? {}).flatMap((key) => {
      const message = deprecatedNodeLabel(key);
      return message === undefined ? [] : [topologyPath.child('matchLabels').child(key).warning(message)];
    }),
  ],
  columnsLike: '',
});
