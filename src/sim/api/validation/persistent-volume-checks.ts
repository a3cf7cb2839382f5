// Validation for kinds/persistent-volume.ts.
import type { PersistentVolume, PersistentVolumeSpec } from '../generated/types.ts';
import { Path } from './field.ts';
import { metadataPath } from './metadata.ts';
import { hasBadLabels, validateMountOptions, validateVolumeChanges, validateVolumeSpec } from './persistent-volume.ts';
import { nodeTermWarnings } from './pod-warnings.ts';
import { CLASS_ANNOTATION } from '../volumes.ts';
import type { Errors } from './field.ts';
import type { UpdateChecks } from '../kinds/define.ts';

const specPath = new Path('spec');
const emptySpec: PersistentVolumeSpec = {};

const deprecatedSources = [
  ['cephfs', 'deprecated in v1.28, non-functional in v1.31+'],
  ['photonPersistentDisk', 'deprecated in v1.11, non-functional in v1.16+'],
  ['scaleIO', 'deprecated in v1.16, non-functional in v1.22+'],
  ['storageos', 'deprecated in v1.22, non-functional in v1.25+'],
  ['glusterfs', 'deprecated in v1.25, non-functional in v1.26+'],
  ['rbd', 'deprecated in v1.28, non-functional in v1.31+'],
] as const;

export function warningsOf({ metadata, spec = emptySpec }: PersistentVolume): readonly string[] {
  const warnings: string[] = [];
  const annotations = metadataPath.child('annotations');
  const mountOptions = 'volume.beta.kubernetes.io/mount-options';
  if (metadata.annotations?.[CLASS_ANNOTATION] !== undefined)
    warnings.push(annotations.key(CLASS_ANNOTATION).warning('deprecated since v1.8; use "storageClassName" attribute instead'));
  if (metadata.annotations?.[mountOptions] !== undefined)
    warnings.push(annotations.key(mountOptions).warning('deprecated since v1.31; use "mountOptions" attribute instead'));
  if (spec.persistentVolumeReclaimPolicy === 'Recycle') {
    warnings.push(
      specPath
        .child('persistentVolumeReclaimPolicy')
        .warning('The Recycle reclaim policy is deprecated. Instead, the recommended approach is to use dynamic provisioning.'),
    );
  }
  spec.nodeAffinity?.required?.nodeSelectorTerms?.forEach((term, i) =>
    warnings.push(...nodeTermWarnings(term, false, specPath.child('nodeAffinity').child('required').child('nodeSelectorTerms').index(i))),
  );
  for (const [name, text] of deprecatedSources)
    if (spec[name] !== undefined) warnings.push(specPath.child(name === 'storageos' ? 'storageOS' : name).warning(text));
  return warnings;
}

export function validatePersistentVolumeCreate(volume: PersistentVolume, errors: Errors): void {
  validateVolumeSpec(volume.spec ?? emptySpec, volume.metadata.name ?? '', true, errors);
  validateMountOptions(volume, errors);
}

export function validatePersistentVolumeUpdate(next: PersistentVolume, old: PersistentVolume, errors: Errors, checks: UpdateChecks): void {
  const spec = next.spec ?? emptySpec;
  const checkLabels = !hasBadLabels(old.spec?.nodeAffinity);
  checks.names();
  validateVolumeSpec(spec, next.metadata.name ?? '', checkLabels, errors);
  validateMountOptions(next, errors);
  checks.names();
  validateVolumeSpec(spec, next.metadata.name ?? '', checkLabels, errors);
  validateVolumeChanges(spec, old.spec ?? emptySpec, errors);
}

export function validatePersistentVolumeStatusWrite(
  next: PersistentVolume,
  _old: PersistentVolume,
  errors: Errors,
  checks: UpdateChecks,
): void {
  checks.metadata();
  if (!next.metadata.resourceVersion) errors.required('resourceVersion');
}
