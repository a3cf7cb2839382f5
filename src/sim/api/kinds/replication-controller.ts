// ReplicationControllers (models pkg/registry/core/replicationcontroller).
import type { ReplicationController } from '../generated/types.ts';
import { change, fill } from '../defaults/fill.ts';
import { defaultPodTemplate } from '../defaults/pod.ts';
import { age, containerCells, formatLabels } from '../printing.ts';
import { schemaName } from '../schema.ts';
import { formatSelector, selectorOfLabels } from '../selectors.ts';
import { Path } from '../validation/field.ts';
import { maxBytesMessage, maxLengthMessage, subdomainName } from '../validation/names.ts';
import { workloadWarnings } from '../validation/workloads.ts';
import { defineKind, restoreFields } from './define.ts';
import { replicaSetStatus, replicationControllerRules, replicationControllerUpdate } from '../validation/stateless.ts';
import { onCreate, onUpdate } from '../validation/updates.ts';

const specPath = new Path('spec');
const templatePath = specPath.child('template');

/** The template's labels also serve as the selector and as the controller's own labels, if it has none. */
function defaultLabels(controller: ReplicationController): ReplicationController {
  const labels = controller.spec?.template?.metadata?.labels;
  if (labels === undefined) return controller;
  const selecting = change(controller, 'spec', (spec) => fill(spec, { selector: labels }));
  return change(selecting, 'metadata', (metadata) => fill(metadata, { labels }));
}

export const replicationControllerKind = defineKind<ReplicationController>({
  group: '',
  version: 'v1',
  kind: 'ReplicationController',
  plural: 'replicationcontrollers',
  shortNames: ['rc'],
  categories: ['all'],
  namespaced: true,
  subresources: ['scale', 'status'],
  schema: schemaName('core.v1', 'ReplicationController'),
  defaultPropagation: 'orphan',
  generation: ['spec'],
  // Its declarative validation counts bytes and does not check generateName.
  nameRule: (name, prefix) =>
    (prefix ? [] : subdomainName(name, false)).map((message) => (message === maxLengthMessage(253) ? maxBytesMessage(253) : message)),
  defaults: (controller) =>
    defaultLabels(change(controller, 'spec', (spec) => change(fill(spec, { replicas: 1 }), 'template', defaultPodTemplate))),
  prepareForCreate: (controller) => ({ ...controller, status: { replicas: 0 } }),
  prepareForUpdate: (next, old) => restoreFields(next, old, 'status'),
  validate: onCreate(replicationControllerRules),
  validateUpdate: onUpdate(replicationControllerUpdate),
  status: { prepareForUpdate: (next, old) => restoreFields(next, old, 'spec'), validateUpdate: onUpdate(replicaSetStatus) },
  scale: {
    replicas: ({ spec }) => spec?.replicas ?? 0,
    statusReplicas: ({ status }) => status?.replicas ?? 0,
    selector: ({ spec }) => formatSelector(selectorOfLabels(spec?.selector)),
    withReplicas: (controller, replicas) => change(controller, 'spec', (spec) => ({ ...spec, replicas })),
  },
  warnings: (next, old) => workloadWarnings(next, old, (old ?? next).spec?.template, templatePath),
  selectableFields: ({ status }) => ({ 'status.replicas': String(status?.replicas ?? 0) }),
  row: ({ metadata, spec, status }, nowMs) => [
    metadata.name ?? '',
    spec?.replicas ?? 0,
    status?.replicas ?? 0,
    status?.readyReplicas ?? 0,
    age(metadata.creationTimestamp, nowMs),
    ...containerCells(spec?.template?.spec?.containers),
    formatLabels(spec?.selector),
  ],
});
