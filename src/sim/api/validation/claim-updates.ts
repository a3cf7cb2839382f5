// Validates updates to the spec and status of a PersistentVolumeClaim.
import type { PersistentVolumeClaim, PersistentVolumeClaimSpec, PersistentVolumeClaimStatus } from '../generated/types.ts';
import { unifiedDiff } from '../../../base/unified-diff.ts';
import { omitField } from '../defaults/fill.ts';
import { indentedInternal } from '../internal-form.ts';
import { jsonEqual } from '../json-equal.ts';
import type { QuantityText } from '../quantity.ts';
import { compareQuantities, parseQuantity, quantityValue } from '../quantity.ts';
import type { ClaimRules } from './claims.ts';
import type { Errors } from './field.ts';
import { Path } from './field.ts';
import { collect, fieldImmutable, immutable, metadataPath, validateLabelSelector } from './metadata.ts';
import { dns1123Subdomain, qualifiedName } from './names.ts';
import { isNativeResource, validateResourceAmount } from './resources.ts';
import { CLASS_ANNOTATION } from '../volumes.ts';

const specPath = new Path('spec');
const statusPath = new Path('status');
const attributesPath = specPath.child('volumeAttributesClassName');
const emptySpec: PersistentVolumeClaimSpec = {};
const immutableSpec = 'spec is immutable after creation except resources.requests and volumeAttributesClassName for bound claims';

export function rulesFor(old: PersistentVolumeClaim): ClaimRules {
  const spec = old.spec ?? emptySpec;
  const badGroup = [spec.dataSource?.apiGroup, spec.dataSourceRef?.apiGroup].some(
    (group: string | null | undefined) => Boolean(group) && dns1123Subdomain(group ?? '').length > 0,
  );
  return {
    allowInvalidApiGroup: badGroup,
    allowInvalidSelectorValues: collect((errors) => validateLabelSelector(spec.selector, specPath, errors)).length > 0,
  };
}

function storageOf(spec: PersistentVolumeClaimSpec): QuantityText | undefined {
  return spec.resources?.requests?.['storage'];
}

/** Returns the new spec with its mutable fields reset to their old values, for comparison. */
function withoutChanges(next: PersistentVolumeClaim, before: PersistentVolumeClaimSpec): PersistentVolumeClaimSpec {
  const after = next.spec ?? emptySpec;
  if (next.status?.phase !== 'Bound') return after;
  const requests =
    after.resources?.requests === undefined ? {} : { requests: { ...after.resources.requests, storage: storageOf(before) ?? '0' } };
  const { volumeAttributesClassName: _, ...rest } = after;
  const attributes = before.volumeAttributesClassName === undefined ? {} : { volumeAttributesClassName: before.volumeAttributesClassName };
  return { ...rest, ...attributes, ...(after.resources ? { resources: { ...after.resources, ...requests } } : {}) };
}

/** Allows the storage class to move from the annotation to its field, or to be set once if it was missing. */
function withOldClass(
  spec: PersistentVolumeClaimSpec,
  next: PersistentVolumeClaim,
  old: PersistentVolumeClaim,
  errors: Errors,
): PersistentVolumeClaimSpec {
  const annotation = old.metadata.annotations?.[CLASS_ANNOTATION];
  const nextAnnotation = next.metadata.annotations?.[CLASS_ANNOTATION];
  const name = spec.storageClassName;
  const unset = old.spec?.storageClassName === undefined;
  if (annotation !== undefined && unset && name === annotation && (nextAnnotation === undefined || nextAnnotation === annotation))
    return omitField(spec, 'storageClassName');
  if ((annotation ?? '') !== (nextAnnotation ?? ''))
    errors.invalid(metadataPath.child('annotations').child(CLASS_ANNOTATION), nextAnnotation ?? '', fieldImmutable);
  return name !== undefined && unset && (annotation === undefined || name === annotation) ? omitField(spec, 'storageClassName') : spec;
}

export function validateChanges(next: PersistentVolumeClaim, old: PersistentVolumeClaim, errors: Errors): void {
  const after = next.spec ?? emptySpec;
  const original = agreeOnSource(old.spec ?? emptySpec);
  const before = original.volumeName || after.volumeName === undefined ? original : { ...original, volumeName: after.volumeName };
  const compared = withoutChanges({ ...next, spec: withOldClass(after, next, old, errors) }, original);
  if (!jsonEqual(compared, before)) {
    const difference = unifiedDiff(
      indentedInternal(before, 'core.PersistentVolumeClaimSpec'),
      indentedInternal(compared, 'core.PersistentVolumeClaimSpec'),
      'longest-run',
    );
    errors.forbidden(specPath, `${immutableSpec}\n${difference}`);
  }
  const size = parseQuantity(storageOf(after) ?? 0);
  const isSmaller = compareQuantities(size, parseQuantity(storageOf(original) ?? 0)) < 0;
  if (isSmaller && compareQuantities(size, parseQuantity(old.status?.capacity?.['storage'] ?? 0)) <= 0) {
    errors.forbidden(specPath.child('resources').child('requests').child('storage'), 'field can not be less than status.capacity');
  }
  immutable(after.volumeMode, original.volumeMode, new Path('volumeMode'), errors);
  const attributes = after.volumeAttributesClassName;
  if (attributes === original.volumeAttributesClassName || old.status?.currentVolumeAttributesClassName === undefined) return;
  if (attributes === undefined)
    errors.forbidden(attributesPath, 'update to nil is forbidden when status.currentVolumeAttributesClassName is not nil');
  else if (attributes === '')
    errors.forbidden(attributesPath, 'update to empty string is forbidden when status.currentVolumeAttributesClassName is not nil');
}

function validateBasic(amount: QuantityText, path: Path, errors: Errors): boolean {
  const quantity = parseQuantity(amount);
  if (quantity.nano < 0n) errors.invalid(path, quantityValue(quantity), 'must be a valid resource quantity');
  return quantity.nano >= 0n;
}

/** Validates a key of allocatedResources, which must be `storage` or have a domain prefix. */
function validateResourceKey(name: string, path: Path, errors: Errors): boolean {
  const problems = qualifiedName(name);
  errors.invalidAll(path, name, problems);
  if (problems.length > 0) return false;
  if (isNativeResource(name) && name !== 'storage') {
    errors.notSupported(path, name, ['storage']);
    return false;
  }
  return true;
}

const resizeStatuses = [
  'ControllerResizeInProgress',
  'ControllerResizeInfeasible',
  'NodeResizeInProgress',
  'NodeResizeInfeasible',
  'NodeResizePending',
].sort();

export function validateStatus(status: PersistentVolumeClaimStatus, errors: Errors): void {
  for (const [name, amount] of Object.entries(status.capacity ?? {})) validateBasic(amount, statusPath.child('capacity').key(name), errors);
  const states = statusPath.child('allocatedResourceStatuses');
  for (const [name, state] of Object.entries(status.allocatedResourceStatuses ?? {})) {
    validateResourceKey(name, states, errors);
    if (!resizeStatuses.includes(state)) errors.notSupported(states, name, resizeStatuses);
  }
  const allocated = statusPath.child('allocatedResources');
  for (const [name, amount] of Object.entries(status.allocatedResources ?? {})) {
    if (!validateResourceKey(name, allocated, errors)) continue;
    if (validateBasic(amount, allocated.key(name), errors)) validateResourceAmount('storage', amount, allocated.key(name), errors);
  }
}

/** If only one of dataSource and dataSourceRef is set, copies it to the other. */
export function agreeOnSource(spec: PersistentVolumeClaimSpec): PersistentVolumeClaimSpec {
  const { dataSource, dataSourceRef } = spec;
  if (dataSource !== undefined && dataSourceRef === undefined) return { ...spec, dataSourceRef: dataSource };
  if (dataSourceRef === undefined || dataSource !== undefined || dataSourceRef.namespace) return spec;
  return { ...spec, dataSource: omitField(dataSourceRef, 'namespace') };
}
