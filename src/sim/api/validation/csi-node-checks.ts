// Validation for kinds/csi-node.ts.
import type { CSINode, CSINodeDriver } from '../generated/types.ts';
import type { Errors } from './field.ts';
import { byteLength, Path } from './field.ts';
import { validateDriverName } from './drivers.ts';
import { immutable, nonNegative } from './metadata.ts';
import { qualifiedName } from './names.ts';
import type { UpdateChecks } from '../kinds/define.ts';

const maxNodeIdBytes = 256;
const driversPath = new Path('spec').child('drivers');

function validateDriver(driver: CSINodeDriver, seen: Set<string>, path: Path, errors: Errors): void {
  validateDriverName(driver.name, path.child('name'), errors);
  if (driver.nodeID === '') errors.required(path.child('nodeID'));
  if (byteLength(driver.nodeID) > maxNodeIdBytes)
    errors.invalid(path.child('nodeID'), driver.nodeID, `must be ${maxNodeIdBytes} characters or less`);
  nonNegative(driver.allocatable?.count, path.child('allocatable').child('count'), errors);
  if (seen.has(driver.name)) errors.duplicate(path.child('name'), driver.name);
  seen.add(driver.name);
  const keys = new Set<string>();
  for (const key of driver.topologyKeys ?? []) {
    if (key === '') errors.required(path);
    if (keys.has(key)) errors.duplicate(path, key);
    keys.add(key);
    errors.invalidAll(path, key, qualifiedName(key));
  }
}

/** Formats a driver for the immutability error. The allocatable count is ignored, because it may change. */
function driverForError({ name, nodeID, topologyKeys }: CSINodeDriver): unknown {
  return { Name: name, NodeID: nodeID, TopologyKeys: topologyKeys ?? null, Allocatable: null };
}

export function validateCSINodeCreate(node: CSINode, errors: Errors): void {
  const seen = new Set<string>();
  node.spec?.drivers?.forEach((driver, i) => validateDriver(driver, seen, driversPath.index(i), errors));
}

export function validateCSINodeUpdate(next: CSINode, old: CSINode, errors: Errors, checks: UpdateChecks): void {
  checks.all();
  for (const before of old.spec?.drivers ?? []) {
    const after = next.spec?.drivers?.find((driver) => driver.name === before.name);
    if (after !== undefined)
      immutable({ ...after, allocatable: undefined }, { ...before, allocatable: undefined }, driversPath, errors, driverForError(after));
  }
}
