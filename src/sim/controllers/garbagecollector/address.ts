// Addresses of objects, and how owner references point to them.
import type { OwnerReference } from '../../api/generated/types.ts';
import type { ApiObject } from '../../api/meta.ts';

/** Where to look for an object, and the UID that it must have. */
export interface Address {
  readonly apiVersion: string;
  readonly kind: string;
  /** Empty for a cluster-scoped object. */
  readonly namespace: string;
  readonly name: string;
  readonly uid: string;
}

const SORT_FIELDS = ['kind', 'apiVersion', 'namespace', 'name', 'uid'] as const;

export function addressOf({ apiVersion, kind, metadata }: ApiObject): Address {
  const { namespace = '', name = '', uid = '' } = metadata;
  return { apiVersion, kind, namespace, name, uid };
}

/** An owner reference has no namespace field, so the caller says where to look. */
export function ownerAddress({ apiVersion, kind, name, uid }: OwnerReference, namespace: string): Address {
  return { apiVersion, kind, namespace, name, uid };
}

/** Whether the owner is out of the dependent's reach. An owner must be cluster-scoped or in its dependent's namespace. */
export function isCrossNamespace(owner: Address, dependent: Address): boolean {
  return owner.namespace !== '' && owner.namespace !== dependent.namespace;
}

/** Whether a reference of `dependent` is a valid way to name `owner`. */
export function pointsTo(reference: OwnerReference, owner: Address, dependent: Address): boolean {
  return (
    reference.uid === owner.uid &&
    reference.name === owner.name &&
    reference.kind === owner.kind &&
    reference.apiVersion === owner.apiVersion &&
    !isCrossNamespace(owner, dependent)
  );
}

export function compareAddresses(a: Address, b: Address): number {
  for (const field of SORT_FIELDS) {
    if (a[field] !== b[field]) return a[field] < b[field] ? -1 : 1;
  }
  return 0;
}

export function isSameAddress(a: Address, b: Address): boolean {
  return compareAddresses(a, b) === 0;
}

/** Formats an address as Events print it. */
export function formatAddress({ apiVersion, kind, namespace, name, uid }: Address): string {
  return `[${apiVersion}/${kind}, namespace: ${namespace}, name: ${name}, uid: ${uid}]`;
}
