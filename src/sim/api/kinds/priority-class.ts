// PriorityClasses (models pkg/registry/scheduling/priorityclass).
import type { PriorityClass } from '../generated/types.ts';
import { fill } from '../defaults/fill.ts';
import { age } from '../printing.ts';
import { schemaName } from '../schema.ts';
import { subdomainName } from '../validation/names.ts';
import { defineKind } from './define.ts';
import { priorityClassRules, priorityClassUpdate } from '../validation/core-objects.ts';
import { onCreate, onUpdate } from '../validation/updates.ts';

export const priorityClassKind = defineKind<PriorityClass>({
  group: 'scheduling.k8s.io',
  version: 'v1',
  kind: 'PriorityClass',
  plural: 'priorityclasses',
  shortNames: ['pc'],
  namespaced: false,
  schema: schemaName('scheduling.v1', 'PriorityClass'),
  generation: [],
  nameRule: subdomainName,
  deletionForbiddenReason: (name) =>
    name === 'system-node-critical' || name === 'system-cluster-critical'
      ? 'this is a system priority class and cannot be deleted'
      : undefined,
  defaults: (pc) => fill(pc, { preemptionPolicy: 'PreemptLowerPriority' }),
  validate: onCreate(priorityClassRules),
  validateUpdate: onUpdate(priorityClassUpdate),
  row: (pc, nowMs) => [
    pc.metadata.name ?? '',
    pc.value ?? 0,
    pc.globalDefault ?? false,
    age(pc.metadata.creationTimestamp, nowMs),
    pc.preemptionPolicy ?? '',
  ],
});
