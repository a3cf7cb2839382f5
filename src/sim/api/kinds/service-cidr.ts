// ServiceCIDRs and IPAddresses (models pkg/registry/networking/servicecidr and ipaddress).
import type { IPAddress, ParentReference, ServiceCIDR } from '../generated/types.ts';
import { age } from '../printing.ts';
import { schemaName } from '../schema.ts';
import { Path } from '../validation/field.ts';
import { validateIp } from '../validation/ip.ts';
import { collect } from '../validation/metadata.ts';
import type { NameRule } from '../validation/names.ts';
import { subdomainName } from '../validation/names.ts';
import { defineKind, restoreFields, resetMetaForStatus } from './define.ts';
import { ipAddressRules, ipAddressUpdate, serviceCidrRules, serviceCidrUpdate } from '../validation/registrations.ts';
import { metadataChange, onCreate, onUpdate } from '../validation/updates.ts';

const parentPath = new Path('spec').child('parentRef');

export const serviceCidrKind = defineKind<ServiceCIDR>({
  group: 'networking.k8s.io',
  version: 'v1',
  kind: 'ServiceCIDR',
  plural: 'servicecidrs',
  namespaced: false,
  subresources: ['status'],
  schema: schemaName('networking.v1', 'ServiceCIDR'),
  nameRule: subdomainName,
  prepareForCreate: (item) => ({ ...item, status: {} }),
  prepareForUpdate: (next, old) => restoreFields(next, old, 'status'),
  validate: onCreate(serviceCidrRules),
  validateUpdate: onUpdate(serviceCidrUpdate),
  status: {
    prepareForUpdate: (next, old) => resetMetaForStatus(restoreFields(next, old, 'spec'), old),
    validateUpdate: onUpdate(metadataChange),
  },
  row: ({ metadata, spec }, nowMs) => [metadata.name ?? '', (spec?.cidrs ?? []).join(','), age(metadata.creationTimestamp, nowMs)],
});

/** An IPAddress's name must be the address itself. */
const addressName: NameRule = (name) => {
  const prefix = `Invalid value: ${JSON.stringify(name)}: `;
  return collect((errors) => validateIp(name, parentPath, errors)).map(({ message }) => message.slice(prefix.length));
};

function parentCell(parent: ParentReference | undefined): string {
  if (parent === undefined) return '<none>';
  const resource = parent.group ? `${parent.resource}.${parent.group}` : parent.resource;
  return `${resource.toLowerCase()}${parent.namespace ? `/${parent.namespace}` : ''}/${parent.name}`;
}

export const ipAddressKind = defineKind<IPAddress>({
  group: 'networking.k8s.io',
  version: 'v1',
  kind: 'IPAddress',
  plural: 'ipaddresses',
  shortNames: ['ip'],
  namespaced: false,
  schema: schemaName('networking.v1', 'IPAddress'),
  nameRule: addressName,
  validate: onCreate(ipAddressRules),
  validateUpdate: onUpdate(ipAddressUpdate),
  row: ({ metadata, spec }, nowMs) => [metadata.name ?? '', parentCell(spec?.parentRef), age(metadata.creationTimestamp, nowMs)],
});
