// CSIDrivers (models pkg/registry/storage/csidriver).
import type { CSIDriver, CSIDriverSpec } from '../generated/types.ts';
import { change, fill, omitField } from '../defaults/fill.ts';
import { jsonEqual } from '../json-equal.ts';
import { age } from '../printing.ts';
import { schemaName } from '../schema.ts';
import { subdomainName } from '../validation/names.ts';
import { bumpGeneration, defineKind } from './define.ts';
import { csiDriverRules, csiDriverUpdate } from '../validation/storage-drivers.ts';
import { onCreate, onUpdate } from '../validation/updates.ts';

const tokensWarning =
  'spec.serviceAccountTokenInSecrets is unset; if supported by this CSI driver, set to true to prevent possible logging of tokens in volume attributes';

function defaultSpec(before: CSIDriverSpec): CSIDriverSpec {
  const spec = fill(before, {
    attachRequired: true,
    podInfoOnMount: false,
    storageCapacity: false,
    fsGroupPolicy: 'ReadWriteOnceWithFSType',
    requiresRepublish: false,
    seLinuxMount: false,
  });
  return (spec.volumeLifecycleModes ?? []).length > 0 ? spec : { ...spec, volumeLifecycleModes: ['Persistent'] };
}

/** Drops the field behind the VolumeLimitScaling feature gate, which is off. */
function withoutScaling(driver: CSIDriver): CSIDriver {
  return change(driver, 'spec', (spec) => omitField(spec, 'preventPodSchedulingIfMissing'));
}

export const csiDriverKind = defineKind<CSIDriver>({
  group: 'storage.k8s.io',
  version: 'v1',
  kind: 'CSIDriver',
  plural: 'csidrivers',
  namespaced: false,
  schema: schemaName('storage.v1', 'CSIDriver'),
  unconditionalUpdate: false,
  nameRule: subdomainName,
  defaults: (driver) => change(driver, 'spec', defaultSpec),
  prepareForCreate: withoutScaling,
  // The generation is not set on create, only on the first update.
  prepareForUpdate: (next, old) => bumpGeneration(withoutScaling(next), old, ['spec']),
  validate: onCreate(csiDriverRules),
  validateUpdate: onUpdate(csiDriverUpdate),
  warnings: ({ spec }, old) => {
    const changed = old === undefined || !jsonEqual(old.spec?.tokenRequests, spec.tokenRequests);
    return changed && (spec.tokenRequests ?? []).length > 0 && spec.serviceAccountTokenInSecrets === undefined ? [tokensWarning] : [];
  },
  row: ({ metadata, spec }, nowMs) => [
    metadata.name ?? '',
    spec.attachRequired ?? true,
    spec.podInfoOnMount ?? false,
    spec.storageCapacity ?? false,
    spec.tokenRequests === undefined ? '<unset>' : spec.tokenRequests.map(({ audience }) => audience).join(','),
    spec.requiresRepublish ?? false,
    (spec.volumeLifecycleModes ?? []).join(',') || '<none>',
    age(metadata.creationTimestamp, nowMs),
  ],
});
