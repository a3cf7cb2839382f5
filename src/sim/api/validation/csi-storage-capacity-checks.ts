// Validation for kinds/csi-storage-capacity.ts.
import type { CSIStorageCapacity } from '../generated/types.ts';
import { jsonEqual } from '../json-equal.ts';
import { canonicalQuantity, parseQuantity } from '../quantity.ts';
import type { Errors } from './field.ts';
import { Path } from './field.ts';
import { collect, fieldImmutable, orderedSelector, validateLabelSelector } from './metadata.ts';
import { subdomainName } from './names.ts';
import type { UpdateChecks } from '../kinds/define.ts';

const topologyPath = new Path('nodeTopology');

function validateCapacity(
  { nodeTopology, storageClassName, capacity }: CSIStorageCapacity,
  allowInvalidValues: boolean,
  errors: Errors,
): void {
  validateLabelSelector(nodeTopology, topologyPath, errors, { allowInvalidValues });
  errors.invalidAll('storageClassName', storageClassName, subdomainName(storageClassName, false));
  if (capacity !== undefined && parseQuantity(capacity).nano < 0n)
    errors.invalid('capacity', canonicalQuantity(capacity), 'must be greater than or equal to 0');
}

export function validateCSIStorageCapacityCreate(capacity: CSIStorageCapacity, errors: Errors): void {
  validateCapacity(capacity, false, errors);
}

export function validateCSIStorageCapacityUpdate(
  next: CSIStorageCapacity,
  old: CSIStorageCapacity,
  errors: Errors,
  checks: UpdateChecks,
): void {
  checks.names();
  validateCapacity(next, collect((found) => validateLabelSelector(old.nodeTopology, topologyPath, found)).length > 0, errors);
  checks.metadata();
  if (!jsonEqual(next.nodeTopology, old.nodeTopology)) errors.invalid(topologyPath, orderedSelector(next.nodeTopology), fieldImmutable);
  if (next.storageClassName !== old.storageClassName) errors.invalid('storageClassName', next.storageClassName, fieldImmutable);
}
