// ReplicaSets (models pkg/registry/apps/replicaset).
import type { ReplicaSet } from '../generated/types.ts';
import { change, fill } from '../defaults/fill.ts';
import { defaultPodTemplate } from '../defaults/pod.ts';
import { age, containerCells } from '../printing.ts';
import { schemaName } from '../schema.ts';
import { formatLabelSelector } from '../selectors.ts';
import { Path } from '../validation/field.ts';
import { subdomainName } from '../validation/names.ts';
import { workloadWarnings, selectorText } from '../validation/workloads.ts';
import { defineKind, restoreFields } from './define.ts';
import { replicaSetRules, replicaSetStatus, replicaSetUpdate } from '../validation/stateless.ts';
import { onCreate, onUpdate } from '../validation/updates.ts';

const specPath = new Path('spec');
const templatePath = specPath.child('template');

export const replicaSetKind = defineKind<ReplicaSet>({
  group: 'apps',
  version: 'v1',
  kind: 'ReplicaSet',
  plural: 'replicasets',
  shortNames: ['rs'],
  categories: ['all'],
  namespaced: true,
  subresources: ['scale', 'status'],
  schema: schemaName('apps.v1', 'ReplicaSet'),
  generation: ['spec'],
  nameRule: subdomainName,
  defaults: (set) => change(set, 'spec', (spec) => change(fill(spec, { replicas: 1 }), 'template', defaultPodTemplate)),
  prepareForCreate: (set) => ({ ...set, status: { replicas: 0 } }),
  prepareForUpdate: (next, old) => restoreFields(next, old, 'status'),
  validate: onCreate(replicaSetRules),
  validateUpdate: onUpdate(replicaSetUpdate),
  status: { prepareForUpdate: (next, old) => restoreFields(next, old, 'spec'), validateUpdate: onUpdate(replicaSetStatus) },
  scale: {
    replicas: ({ spec }) => spec?.replicas ?? 0,
    statusReplicas: ({ status }) => status?.replicas ?? 0,
    selector: ({ spec }) => selectorText(spec?.selector),
    withReplicas: (set, replicas) => change(set, 'spec', (spec) => ({ ...spec, replicas })),
  },
  warnings: (next, old) => workloadWarnings(next, old, next.spec?.template, templatePath),
  row: ({ metadata, spec, status }, nowMs) => [
    metadata.name ?? '',
    spec?.replicas ?? 0,
    status?.replicas ?? 0,
    status?.readyReplicas ?? 0,
    age(metadata.creationTimestamp, nowMs),
    ...containerCells(spec?.template?.spec?.containers),
    formatLabelSelector(spec?.selector ?? undefined),
  ],
});
