// Attributes that must match, or differ, across a claim's devices (models the structured allocator's constraints).
import type {
  DeviceAttribute,
  DeviceConstraint,
  DeviceSubRequest,
  ExactDeviceRequest,
  ResourceResourceClaim,
} from '../../api/generated/types.ts';
import { qualifiedParts } from '../../api/resource-claims.ts';
import type { PlacedDevice } from './inventory.ts';

export interface Constraint {
  /** The requests that the constraint applies to. Empty means all requests of the claim. */
  readonly requests: readonly string[];
  readonly attribute: string;
  /** True if the values must all match; false if they must all differ. */
  readonly isSame: boolean;
}

export function constraintsOf(constraints: readonly DeviceConstraint[]): readonly Constraint[] {
  return constraints.flatMap(({ requests = [], matchAttribute, distinctAttribute }) => {
    const attribute = matchAttribute ?? distinctAttribute;
    return attribute === undefined ? [] : [{ requests, attribute, isSame: matchAttribute !== undefined }];
  });
}

/** Returns an attribute's value as text, such that values of different types never compare equal. */
function valueOf({ driver, device }: PlacedDevice, attribute: string): string | undefined {
  const [domain, name] = qualifiedParts(attribute, driver);
  const found: DeviceAttribute | undefined = device.attributes?.[attribute] ?? (domain === driver ? device.attributes?.[name] : undefined);
  return found && JSON.stringify(found);
}

function appliesTo({ requests }: Constraint, request: string): boolean {
  return requests.length === 0 || requests.includes(request) || requests.includes(request.split('/')[0] ?? '');
}

/** Whether adding a device keeps the claim's constraints satisfied. */
export function keepsConstraints(
  constraints: readonly Constraint[],
  chosen: readonly Choice[],
  { claim, wanted, device }: Choice,
): boolean {
  return constraints.every((constraint) => {
    if (!appliesTo(constraint, wanted.name)) return true;
    const value = valueOf(device, constraint.attribute);
    if (value === undefined) return false;
    return chosen.every(
      (other) =>
        other.claim !== claim ||
        !appliesTo(constraint, other.wanted.name) ||
        (valueOf(other.device, constraint.attribute) === value) === constraint.isSame,
    );
  });
}

/** An exact request, or one of a request's alternatives. */
export interface ExactRequest {
  /** `gpu`, or `gpu/large` for an alternative. */
  readonly name: string;
  readonly request: ExactDeviceRequest | DeviceSubRequest;
  readonly isAdmin: boolean;
}

export interface Choice {
  readonly claim: ResourceResourceClaim;
  readonly wanted: ExactRequest;
  readonly device: PlacedDevice;
}
