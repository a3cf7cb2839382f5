// PersistentVolumeClaims (models pkg/registry/core/persistentvolumeclaim).
import type { PersistentVolumeClaim, PersistentVolumeClaimSpec } from '../generated/types.ts';
import { change, fill, omitField } from '../defaults/fill.ts';
import { defaultClaimSpec } from '../defaults/pod.ts';
import { roundResources } from '../defaults/resources.ts';
import { accessModes, age } from '../printing.ts';
import { canonicalQuantity } from '../quantity.ts';
import { schemaName } from '../schema.ts';
import { Path } from '../validation/field.ts';
import { metadataPath } from '../validation/metadata.ts';
import { subdomainName } from '../validation/names.ts';
import { claimWarnings } from '../validation/pod-warnings.ts';
import { agreeOnSource, CLASS_ANNOTATION, storageClassOf } from '../volumes.ts';
import { defineKind, restoreFields } from './define.ts';
import {
  validatePersistentVolumeClaim,
  validatePersistentVolumeClaimUpdate,
  validatePersistentVolumeClaimStatusWrite,
} from '../validation/claims.ts';

const specPath = new Path('spec');
const emptySpec: PersistentVolumeClaimSpec = {};

/** Drops a dataSource that is neither a claim nor a snapshot, the only types that this field has ever supported. */
function withoutForeignSource(spec: PersistentVolumeClaimSpec, old: PersistentVolumeClaimSpec | undefined): PersistentVolumeClaimSpec {
  const source = spec.dataSource;
  if (source === undefined || old?.dataSource !== undefined || old?.dataSourceRef !== undefined || spec.dataSourceRef !== undefined)
    return spec;
  const group = source.apiGroup ?? '';
  const isKnown =
    (source.kind === 'PersistentVolumeClaim' && group === '') || (source.kind === 'VolumeSnapshot' && group === 'snapshot.storage.k8s.io');
  return isKnown ? spec : omitField(spec, 'dataSource');
}

/** Drops cross-namespace data sources, whose feature gate is off. */
function withoutDistantSource(spec: PersistentVolumeClaimSpec): PersistentVolumeClaimSpec {
  return spec.dataSourceRef?.namespace ? omitField(spec, 'dataSourceRef') : spec;
}

function sourcesOf(spec: PersistentVolumeClaimSpec, old: PersistentVolumeClaimSpec | undefined): PersistentVolumeClaimSpec {
  return agreeOnSource(withoutForeignSource(withoutDistantSource(spec), old));
}

function defaultClaim(before: PersistentVolumeClaim): PersistentVolumeClaim {
  const claim = change(before, 'spec', defaultClaimSpec);
  const { status } = claim;
  if (status?.phase && status.capacity === undefined) return claim;
  const capacity = status?.capacity && roundResources({ limits: status.capacity }).limits;
  const filled = fill({ ...status, ...(capacity ? { capacity } : {}) }, { phase: 'Pending' });
  return { ...claim, status: filled };
}

export const persistentVolumeClaimKind = defineKind<PersistentVolumeClaim>({
  group: '',
  version: 'v1',
  kind: 'PersistentVolumeClaim',
  plural: 'persistentvolumeclaims',
  shortNames: ['pvc'],
  namespaced: true,
  subresources: ['status'],
  schema: schemaName('core.v1', 'PersistentVolumeClaim'),
  nameRule: subdomainName,
  defaults: defaultClaim,
  prepareForCreate: (claim) => change({ ...claim, status: { phase: 'Pending' as const } }, 'spec', (spec) => sourcesOf(spec, undefined)),
  prepareForUpdate: (next, old) => change(restoreFields(next, old, 'status'), 'spec', (spec) => sourcesOf(spec, old.spec)),
  validate: validatePersistentVolumeClaim,
  validateUpdate: validatePersistentVolumeClaimUpdate,
  status: { prepareForUpdate: (next, old) => restoreFields(next, old, 'spec'), validateUpdate: validatePersistentVolumeClaimStatusWrite },
  warnings: ({ metadata, spec = emptySpec }) => [
    ...(metadata.annotations?.[CLASS_ANNOTATION] === undefined
      ? []
      : [
          metadataPath
            .child('annotations')
            .key(CLASS_ANNOTATION)
            .warning('deprecated since v1.8; use "storageClassName" attribute instead'),
        ]),
    ...claimWarnings(spec, specPath),
  ],
  row: ({ metadata, spec = emptySpec, status }, nowMs) => [
    metadata.name ?? '',
    metadata.deletionTimestamp === undefined ? (status?.phase ?? '') : 'Terminating',
    spec.volumeName ?? '',
    spec.volumeName ? canonicalQuantity(status?.capacity?.['storage'] ?? 0) : '',
    spec.volumeName ? accessModes(status?.accessModes) : '',
    storageClassOf({ metadata, spec }),
    spec.volumeAttributesClassName ?? '<unset>',
    age(metadata.creationTimestamp, nowMs),
    spec.volumeMode ?? '<unset>',
  ],
});
