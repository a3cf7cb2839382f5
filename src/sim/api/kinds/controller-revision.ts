// ControllerRevisions: the revision history of StatefulSets and DaemonSets (models pkg/registry/apps/controllerrevision).
import type { ControllerRevision } from '../generated/types.ts';
import { age, ownerCell } from '../printing.ts';
import { schemaName } from '../schema.ts';
import { subdomainName } from '../validation/names.ts';
import { defineKind } from './define.ts';
import { controllerRevisionRules, controllerRevisionUpdate } from '../validation/stateless.ts';
import { onCreate, onUpdate } from '../validation/updates.ts';

export const controllerRevisionKind = defineKind<ControllerRevision>({
  group: 'apps',
  version: 'v1',
  kind: 'ControllerRevision',
  plural: 'controllerrevisions',
  namespaced: true,
  schema: schemaName('apps.v1', 'ControllerRevision'),
  nameRule: subdomainName,
  validate: onCreate(controllerRevisionRules),
  validateUpdate: onUpdate(controllerRevisionUpdate),
  row: ({ metadata, revision }, nowMs) => [
    metadata.name ?? '',
    ownerCell(metadata.ownerReferences),
    revision,
    age(metadata.creationTimestamp, nowMs),
  ],
});
