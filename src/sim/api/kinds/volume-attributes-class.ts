// VolumeAttributesClasses (models pkg/registry/storage/volumeattributesclass).
import type { VolumeAttributesClass } from '../generated/types.ts';
import { age } from '../printing.ts';
import { schemaName } from '../schema.ts';
import { subdomainName } from '../validation/names.ts';
import { defineKind } from './define.ts';
import { volumeAttributesClassRules, volumeAttributesClassUpdate } from '../validation/storage-drivers.ts';
import { onCreate, onUpdate } from '../validation/updates.ts';

export const volumeAttributesClassKind = defineKind<VolumeAttributesClass>({
  group: 'storage.k8s.io',
  version: 'v1',
  kind: 'VolumeAttributesClass',
  plural: 'volumeattributesclasses',
  shortNames: ['vac'],
  namespaced: false,
  schema: schemaName('storage.v1', 'VolumeAttributesClass'),
  nameRule: subdomainName,
  validate: onCreate(volumeAttributesClassRules),
  validateUpdate: onUpdate(volumeAttributesClassUpdate),
  row: ({ metadata, driverName }, nowMs) => [metadata.name ?? '', driverName, age(metadata.creationTimestamp, nowMs)],
});
