// ConfigMaps (models pkg/registry/core/configmap).
import type { ConfigMap } from '../generated/types.ts';
import { age } from '../printing.ts';
import { schemaName } from '../schema.ts';
import { subdomainName } from '../validation/names.ts';
import { defineKind } from './define.ts';
import { configMapRules, configMapUpdate } from '../validation/core-objects.ts';
import { onCreate, onUpdate } from '../validation/updates.ts';

export const configMapKind = defineKind<ConfigMap>({
  group: '',
  version: 'v1',
  kind: 'ConfigMap',
  plural: 'configmaps',
  shortNames: ['cm'],
  namespaced: true,
  schema: schemaName('core.v1', 'ConfigMap'),
  nameRule: subdomainName,
  validate: onCreate(configMapRules),
  validateUpdate: onUpdate(configMapUpdate),
  row: (map, nowMs) => [
    map.metadata.name ?? '',
    Object.keys(map.data ?? {}).length + Object.keys(map.binaryData ?? {}).length,
    age(map.metadata.creationTimestamp, nowMs),
  ],
});
