// The rules for the objects that the API server registers about itself: ServiceCIDRs, IPAddresses and APIServices.
import type { APIService, APIServiceSpec, IPAddress, ParentReference, ServiceCIDR } from '../generated/types.ts';
import { decodedLength } from './core-objects.ts';
import type { Check, Rules } from './engine.ts';
import { parseCidr } from './ip-address.ts';
import { canonicalCidr } from './ip.ts';
import type { Naming } from './metadata.ts';
import { newMetadata, urlSegment } from './metadata.ts';
import { dns1035Label, dns1123Subdomain, pathSegmentName } from './names.ts';
import {
  absentAs,
  cases,
  each,
  first,
  format,
  immutable,
  invalid,
  must,
  oneOf,
  optional,
  provided,
  range,
  required,
  using,
  when,
} from './rules.ts';
import type { UpdateRules } from './updates.ts';
import { asOnCreate, metadataChange } from './updates.ts';

function isSameFamily(list: readonly string[]): boolean {
  const [a, b] = list.map((text) => parseCidr(text)?.ip.bytes.length);
  return a !== undefined && a === b;
}

const ranges: Check<readonly string[]> = required(
  'at least one CIDR required',
  first(
    must(
      (list) => list.length <= 2,
      'may only hold up to 2 values',
      (list) => ({ CIDRs: list }),
    ),
    [
      each(canonicalCidr),
      when(isSameFamily, invalid('may specify no more than one IP for each IP family, i.e 192.168.0.0/24 and 2001:db8::/64')),
    ],
  ),
);

export const serviceCidrRules: Rules<ServiceCIDR> = { spec: { cidrs: ranges } };

export const serviceCidrUpdate: UpdateRules<ServiceCIDR> = [
  metadataChange,
  {
    spec: {
      cidrs: absentAs(
        [],
        cases(
          ({ length }, { old = [] }) => (length === old.length ? 'same' : `${old.length} to ${length}`),
          { same: each(immutable()), '1 to 2': [each(provided(({ index }) => index === 0, immutable())), ranges] },
          invalid('field is immutable', (list) => (list.length > 0 ? list : null)),
        ),
      ),
    },
  },
];

const parentRef: Rules<ParentReference> = {
  group: optional(format(dns1123Subdomain)),
  resource: required(urlSegment),
  name: required(urlSegment),
  namespace: urlSegment,
};

export const ipAddressRules: Rules<IPAddress> = { spec: { parentRef: required(parentRef) } };

const printedParent = (parent: ParentReference | null): unknown =>
  parent && { Group: parent.group ?? '', Resource: parent.resource, Namespace: parent.namespace ?? '', Name: parent.name };

export const ipAddressUpdate: UpdateRules<IPAddress> = [
  asOnCreate,
  metadataChange,
  { spec: { parentRef: immutable(undefined, printedParent) } },
];

function namingOf({ spec }: APIService): Naming {
  const wanted = `${spec?.version ?? ''}.${spec?.group ?? ''}`;
  return {
    nameRule: (name, prefix) => {
      const problems = pathSegmentName(name, prefix);
      return problems.length > 0 || name === wanted ? problems : [`must be \`spec.version+"."+spec.group\`: ${JSON.stringify(wanted)}`];
    },
  };
}

const priority = (max: number): Check<number> => range(1, max, `must be positive and less than ${max}`);

const apiServiceSpec: Rules<APIServiceSpec> = [
  {
    group: [
      provided(({ parent }) => parent.version !== 'v1', required('only v1 may have an empty group and it better be legacy kube')),
      optional(format(dns1123Subdomain)),
    ],
    version: absentAs('', format(dns1035Label)),
    groupPriorityMinimum: priority(20_000),
    versionPriority: priority(1000),
  },
  cases(({ service }) => !service, {
    true: {
      caBundle: optional(invalid('local APIServices may not have a caBundle', (bundle) => `${decodedLength(bundle)} bytes`)),
      insecureSkipTLSVerify: when(Boolean, invalid('local APIServices may not have insecureSkipTLSVerify')),
    },
    false: {
      service: { namespace: required(), name: required() },
      insecureSkipTLSVerify: must((skips, { parent }) => !skips || !parent.caBundle, 'may not be true if caBundle is present'),
    },
  }),
];

export const apiServiceRules: Rules<APIService> = {
  metadata: using((_, { parent }) => namingOf(parent), newMetadata),
  spec: apiServiceSpec,
};
export const apiServiceUpdate: UpdateRules<APIService> = [metadataChange, apiServiceRules];
export const apiServiceStatus: UpdateRules<APIService> = [
  metadataChange,
  { status: { conditions: each({ status: oneOf(['True', 'False', 'Unknown']) }) } },
];
