// Computes the zone and node hints of a Service's endpoints, for spec.trafficDistribution and for the annotation
// service.kubernetes.io/topology-mode.
import type { Endpoint, EndpointHints, Service } from '../../api/generated/types.ts';
import type { Informer } from '../../client/informer.ts';
import { DISABLED, applyHints, forgotten, isReady } from './slice-hints.ts';
import type { HintEvent, HintResult, ServiceHints, SliceChanges } from './slice-hints.ts';
import { withTopologyHints, cpuSharesByZone } from './topology-mode.ts';

const MODE = 'service.kubernetes.io/topology-mode';
const DEPRECATED_MODE = 'service.kubernetes.io/topology-aware-hints';

/** Sets or removes hints on the slices being written, and also updates otherwise unchanged slices whose hints are wrong. */
export function withHints(service: Service, family: string, draft: SliceChanges, before: ServiceHints, nodes: Informer): HintResult {
  if (isAuto(service)) return withTopologyHints(family, draft, before, cpuSharesByZone(nodes));
  const events: readonly HintEvent[] = before.populated
    ? [{ type: 'Warning', reason: DISABLED, message: `Topology Aware Hints has been disabled, addressType: ${family}` }]
    : [];
  const { trafficDistribution } = service.spec ?? {};
  return { ...applyHints(draft, (endpoint) => distributionHints(endpoint, trafficDistribution)), events, hints: forgotten(before, family) };
}

function isAuto({ metadata: { annotations } }: Service): boolean {
  const mode = annotations?.[DEPRECATED_MODE] ?? annotations?.[MODE];
  return mode === 'Auto' || mode === 'auto';
}

const DISTRIBUTIONS = new Set(['PreferClose', 'PreferSameZone', 'PreferSameNode']);

/** Returns an endpoint's hints for spec.trafficDistribution. An unready endpoint keeps its current hints. */
function distributionHints(endpoint: Endpoint, distribution: string | undefined): EndpointHints | undefined {
  if (distribution === undefined || !DISTRIBUTIONS.has(distribution)) return undefined;
  const { zone, nodeName, hints } = endpoint;
  if (!isReady(endpoint)) return hints;
  const forNodes = distribution === 'PreferSameNode' && nodeName !== undefined ? [{ name: nodeName }] : undefined;
  if (zone === undefined && !forNodes) return undefined;
  return { ...(forNodes && { forNodes }), ...(zone !== undefined && { forZones: [{ name: zone }] }) };
}
