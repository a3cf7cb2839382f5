// Namespaces (models pkg/registry/core/namespace).
import type { Namespace } from '../generated/types.ts';
import { change, fill } from '../defaults/fill.ts';
import { withMeta } from '../meta.ts';
import { age } from '../printing.ts';
import { schemaName } from '../schema.ts';
import { labelName } from '../validation/names.ts';
import { defineKind, restoreFields } from './define.ts';
import { namespaceFinalization, namespaceRules, namespaceStatus, namespaceUpdate } from '../validation/core-objects.ts';
import { onCreate, onUpdate } from '../validation/updates.ts';

const nameLabel = 'kubernetes.io/metadata.name';

/** Sets the label that holds the namespace's own name, for use in namespace selectors. */
export function withNameLabel(namespace: Namespace): Namespace {
  const { name, labels } = namespace.metadata;
  return !name || labels?.[nameLabel] === name ? namespace : withMeta(namespace, { labels: { ...labels, [nameLabel]: name } });
}

export const namespaceKind = defineKind<Namespace>({
  group: '',
  version: 'v1',
  kind: 'Namespace',
  plural: 'namespaces',
  shortNames: ['ns'],
  namespaced: false,
  verbs: ['create', 'delete', 'get', 'list', 'patch', 'update', 'watch'],
  subresources: ['finalize', 'status'],
  schema: schemaName('core.v1', 'Namespace'),
  nameRule: labelName,
  defaults: (namespace) => withNameLabel(change(namespace, 'status', (status) => fill(status, { phase: 'Active' }))),
  prepareForCreate: (namespace) => {
    const finalizers = namespace.spec?.finalizers ?? [];
    return withNameLabel({
      ...namespace,
      spec: { ...namespace.spec, finalizers: finalizers.includes('kubernetes') ? finalizers : [...finalizers, 'kubernetes'] },
      status: { phase: 'Active' },
    });
  },
  prepareForUpdate: (next, old) => withNameLabel(restoreFields(next, old, 'spec', 'status')),
  validate: onCreate(namespaceRules),
  validateUpdate: onUpdate(namespaceUpdate),
  status: { prepareForUpdate: (next, old) => restoreFields(next, old, 'spec'), validateUpdate: onUpdate(namespaceStatus) },
  writeSubresources: {
    finalize: { prepareForUpdate: (next, old) => restoreFields(next, old, 'status'), validateUpdate: onUpdate(namespaceFinalization) },
  },
  selectableFields: (namespace) => ({ 'status.phase': namespace.status?.phase ?? '' }),
  row: (namespace, nowMs) => [
    namespace.metadata.name ?? '',
    namespace.status?.phase ?? '',
    age(namespace.metadata.creationTimestamp, nowMs),
  ],
});
