// EndpointSlices (models pkg/registry/discovery/endpointslice and pkg/apis/discovery/validation).
import type { Endpoint, EndpointSlice } from '../generated/types.ts';
import { change, mapItems, fill, omitField } from '../defaults/fill.ts';
import { jsonEqual } from '../json-equal.ts';
import { age, listWithMore } from '../printing.ts';
import { schemaName } from '../schema.ts';
import { Path } from '../validation/field.ts';
import { ipWarnings } from '../validation/ip.ts';
import { subdomainName } from '../validation/names.ts';
import { bumpGeneration, defineKind, withGeneration } from './define.ts';
import { endpointSliceRules, endpointSliceUpdate } from '../validation/endpoints.ts';
import { onCreate, onUpdate } from '../validation/updates.ts';

const endpointsPath = new Path('endpoints');
const hostLabel = 'kubernetes.io/hostname';

/** Drops deprecatedTopology, which is not writable in this version, keeping only the node name from it. */
function withoutTopology(endpoints: readonly Endpoint[], old: readonly Endpoint[]): readonly Endpoint[] {
  return mapItems(endpoints, (endpoint) => {
    const topology = endpoint.deprecatedTopology;
    if (topology === undefined) return endpoint;
    const name = topology[hostLabel];
    const known =
      endpoint.nodeName === undefined && name !== undefined && old.some((before) => before.deprecatedTopology?.[hostLabel] === name);
    return omitField(known ? { ...endpoint, nodeName: name } : endpoint, 'deprecatedTopology');
  });
}

function isManaged({ metadata }: EndpointSlice): boolean {
  const manager = metadata.labels?.['endpointslice.kubernetes.io/managed-by'];
  return manager === 'endpointslice-controller.k8s.io' || manager === 'endpointslicemirroring-controller.k8s.io';
}

export const endpointSliceKind = defineKind<EndpointSlice>({
  group: 'discovery.k8s.io',
  version: 'v1',
  kind: 'EndpointSlice',
  plural: 'endpointslices',
  namespaced: true,
  schema: schemaName('discovery.v1', 'EndpointSlice'),
  generation: [],
  nameRule: subdomainName,
  defaults: (slice) => change(slice, 'ports', (ports) => mapItems(ports, (port) => fill(port, { name: '', protocol: 'TCP' }))),
  prepareForCreate: (slice) => change(slice, 'endpoints', (endpoints) => withoutTopology(endpoints, [])),
  prepareForUpdate: (next, old) => {
    const generation = old.metadata.generation ?? 0;
    const counted = jsonEqual(next.metadata.labels ?? {}, old.metadata.labels ?? {})
      ? bumpGeneration(next, old, ['addressType', 'endpoints', 'ports'])
      : withGeneration(next, generation + 1);
    const touched = counted.metadata.generation !== old.metadata.generation && !jsonEqual(next.endpoints, old.endpoints);
    return touched ? change(counted, 'endpoints', (endpoints) => withoutTopology(endpoints, old.endpoints ?? [])) : counted;
  },
  validate: onCreate(endpointSliceRules),
  validateUpdate: onUpdate(endpointSliceUpdate),
  warnings: (slice, old) => {
    const warnings: string[] = [];
    if (old === undefined && slice.addressType === 'FQDN') warnings.push('spec.addressType: FQDN endpoints are deprecated');
    if (isManaged(slice)) return warnings;
    slice.endpoints?.forEach(({ addresses }, i) =>
      addresses?.forEach((address, j) => warnings.push(...ipWarnings(address, endpointsPath.index(i).child('addresses').index(j)))),
    );
    return warnings;
  },
  row: ({ metadata, addressType, ports, endpoints }, nowMs) => [
    metadata.name ?? '',
    addressType,
    listWithMore(
      (ports ?? []).map(({ port, name }) => (port === undefined ? (name ?? '*') : String(port))),
      3,
    ) || '<unset>',
    listWithMore(
      (endpoints ?? []).flatMap(({ addresses }) => addresses ?? []),
      3,
    ) || '<unset>',
    age(metadata.creationTimestamp, nowMs),
  ],
});
