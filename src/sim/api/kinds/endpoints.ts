// Endpoints, the old form of EndpointSlices (models pkg/registry/core/endpoint).
import type { EndpointSubset, Endpoints } from '../generated/types.ts';
import { change, mapItems, fill } from '../defaults/fill.ts';
import { age, listWithMore } from '../printing.ts';
import { schemaName } from '../schema.ts';
import { Path } from '../validation/field.ts';
import { ipWarnings } from '../validation/ip.ts';
import { subdomainName } from '../validation/names.ts';
import { defineKind } from './define.ts';
import { endpointsRules, endpointsUpdate } from '../validation/endpoints.ts';
import { onCreate, onUpdate } from '../validation/updates.ts';

const subsetsPath = new Path('subsets');

function subsetCells({ addresses = [], ports = [] }: EndpointSubset): readonly string[] {
  if (ports.length === 0) return addresses.map(({ ip }) => ip);
  return ports.flatMap(({ port }) => addresses.map(({ ip }) => `${ip.includes(':') ? `[${ip}]` : ip}:${port}`));
}

export const endpointsKind = defineKind<Endpoints>({
  group: '',
  version: 'v1',
  kind: 'Endpoints',
  plural: 'endpoints',
  singular: 'endpoints',
  shortNames: ['ep'],
  namespaced: true,
  schema: schemaName('core.v1', 'Endpoints'),
  createOnUpdate: true,
  nameRule: subdomainName,
  defaults: (endpoints) =>
    change(endpoints, 'subsets', (subsets) =>
      mapItems(subsets, (subset) => change(subset, 'ports', (ports) => mapItems(ports, (port) => fill(port, { protocol: 'TCP' })))),
    ),
  validate: onCreate(endpointsRules),
  validateUpdate: onUpdate(endpointsUpdate),
  warnings: ({ metadata, subsets = [] }) => {
    if (metadata.labels?.['endpoints.kubernetes.io/managed-by'] === 'endpoint-controller') return [];
    return subsets.flatMap((subset, i) =>
      (['addresses', 'notReadyAddresses'] as const).flatMap((member) =>
        (subset[member] ?? []).flatMap(({ ip }, j) => ipWarnings(ip, subsetsPath.index(i).child(member).index(j).child('ip'))),
      ),
    );
  },
  row: ({ metadata, subsets = [] }, nowMs) => [
    metadata.name ?? '',
    subsets.length === 0 ? '<none>' : listWithMore(subsets.flatMap(subsetCells), 3),
    age(metadata.creationTimestamp, nowMs),
  ],
});
