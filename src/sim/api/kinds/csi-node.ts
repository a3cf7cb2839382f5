// CSINodes (models pkg/registry/storage/csinode).
import type { CSINode } from '../generated/types.ts';
import { age } from '../printing.ts';
import { schemaName } from '../schema.ts';
import { subdomainName } from '../validation/names.ts';
import { defineKind } from './define.ts';
import { csiNodeRules, csiNodeUpdate } from '../validation/storage-drivers.ts';
import { onCreate, onUpdate } from '../validation/updates.ts';

export const csiNodeKind = defineKind<CSINode>({
  group: 'storage.k8s.io',
  version: 'v1',
  kind: 'CSINode',
  plural: 'csinodes',
  namespaced: false,
  schema: schemaName('storage.v1', 'CSINode'),
  unconditionalUpdate: false,
  nameRule: subdomainName,
  validate: onCreate(csiNodeRules),
  validateUpdate: onUpdate(csiNodeUpdate),
  row: (node, nowMs) => [node.metadata.name ?? '', node.spec?.drivers?.length ?? 0, age(node.metadata.creationTimestamp, nowMs)],
});
