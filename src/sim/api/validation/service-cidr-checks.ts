// Validation for kinds/service-cidr.ts.
import type { IPAddress, ParentReference, ServiceCIDR } from '../generated/types.ts';
import type { Errors } from './field.ts';
import { Path } from './field.ts';
import { isIpv4, parseCidr } from './ip-address.ts';
import { validateCidr } from './ip.ts';
import { fieldImmutable, immutable } from './metadata.ts';
import { dns1123Subdomain, pathSegmentName } from './names.ts';
import type { UpdateChecks } from '../kinds/define.ts';

const rangesPath = new Path('spec').child('cidrs');
const parentPath = new Path('spec').child('parentRef');

function validateRanges(ranges: readonly string[], errors: Errors): void {
  if (ranges.length === 0) {
    errors.required(rangesPath, 'at least one CIDR required');
    return;
  }
  if (ranges.length > 2) {
    errors.invalid(rangesPath, { CIDRs: ranges }, 'may only hold up to 2 values');
    return;
  }
  ranges.forEach((range, i) => validateCidr(range, rangesPath.index(i), errors));
  const [first, second] = ranges.map((range) => parseCidr(range));
  if (first && second && isIpv4(first.ip) === isIpv4(second.ip)) {
    errors.invalid(rangesPath, ranges, 'may specify no more than one IP for each IP family, i.e 192.168.0.0/24 and 2001:db8::/64');
  }
}

function validateRangeChanges(next: readonly string[], old: readonly string[], errors: Errors): void {
  if (next.length === old.length) {
    old.forEach((range, i) => {
      if (range !== next[i]) errors.invalid(rangesPath.index(i), next[i], fieldImmutable);
    });
  } else if (old.length === 1 && next.length === 2) {
    if (next[0] !== old[0]) errors.invalid(rangesPath.index(0), next[0], fieldImmutable);
    validateRanges(next, errors);
  } else {
    errors.invalid(rangesPath, next.length === 0 ? null : next, fieldImmutable);
  }
}

function validateParent({ group, resource, name, namespace }: ParentReference, errors: Errors): void {
  if (group) errors.invalidAll(parentPath.child('group'), group, dns1123Subdomain(group));
  for (const [part, text] of [
    ['resource', resource],
    ['name', name],
  ] as const) {
    if (!text) errors.required(parentPath.child(part));
    else errors.invalidAll(parentPath.child(part), text, pathSegmentName(text, false));
  }
  if (namespace) errors.invalidAll(parentPath.child('namespace'), namespace, pathSegmentName(namespace, false));
}

export function validateServiceCIDRCreate({ spec }: ServiceCIDR, errors: Errors): void {
  validateRanges(spec?.cidrs ?? [], errors);
}

export function validateServiceCIDRUpdate(next: ServiceCIDR, old: ServiceCIDR, errors: Errors, checks: UpdateChecks): void {
  checks.metadata();
  validateRangeChanges(next.spec?.cidrs ?? [], old.spec?.cidrs ?? [], errors);
}

export function validateServiceCIDRStatusWrite(_next: ServiceCIDR, _old: ServiceCIDR, _errors: Errors, checks: UpdateChecks): void {
  checks.metadata();
}

export function validateIPAddressCreate({ spec }: IPAddress, errors: Errors): void {
  if (spec?.parentRef) validateParent(spec.parentRef, errors);
  else errors.required(parentPath);
}

export function validateIPAddressUpdate(next: IPAddress, old: IPAddress, errors: Errors, checks: UpdateChecks): void {
  checks.all();
  checks.metadata();
  const parent = next.spec?.parentRef;
  const shown =
    parent === undefined
      ? null
      : { Group: parent.group ?? '', Resource: parent.resource, Namespace: parent.namespace ?? '', Name: parent.name };
  immutable(parent, old.spec?.parentRef, parentPath, errors, shown);
}
