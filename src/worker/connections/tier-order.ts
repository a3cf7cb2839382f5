// Orders the Services from the visitor inward. It reads only the stored objects, so the order stays while pods come and go.
import type { ConfigMap, Deployment, Ingress, Service } from '#sim/api/generated/types.ts';
import type { ApiObject } from '#sim/api/meta.ts';
import { weighCalls } from '#sim/net/call-needs.ts';
import { HostNames } from '#sim/net/host-names.ts';
import type { ClusterReader } from '../reading/cluster-reader.ts';
import { userWorkloads } from '../reading/owners.ts';
import { isDataStore } from './data-stores.ts';
import { containersOf, statedCallsOf } from './settings.ts';

type Depths = ReadonlyMap<string, number>;

const keyOf = ({ metadata }: ApiObject): string => `${metadata.namespace}/${metadata.name}`;

function ingressBackends({ metadata, spec }: Ingress): readonly string[] {
  const paths = (spec?.rules ?? []).flatMap(({ http }) => http?.paths ?? []);
  const backends = [...paths.map(({ backend }) => backend), spec?.defaultBackend];
  return backends.flatMap((backend) => (backend?.service ? `${metadata.namespace}/${backend.service.name}` : []));
}

/** Lists the Services that the settings of the workloads behind a Service name. */
function calledServices(cluster: ClusterReader, names: HostNames, service: Service): readonly Service[] {
  return names.services.workloadsBehind(service).flatMap((workload) => {
    const stated = containersOf(workload).flatMap((container) => statedCallsOf(cluster, container));
    return weighCalls(stated, workload, names).flatMap(({ meaning }) => meaning.service ?? []);
  });
}

function computeDepths(cluster: ClusterReader, workloads: readonly ApiObject[]): Depths {
  const names = new HostNames({ listAll: (resource) => cluster.listAll(resource), workloads: () => workloads });
  const { all } = names.services;
  const backends = new Set((cluster.listAll('ingress') as readonly Ingress[]).flatMap(ingressBackends));

  const isStore = (service: Service): boolean => names.services.workloadsBehind(service).some(isDataStore);
  const isExposed = (service: Service): boolean =>
    service.spec?.type === 'LoadBalancer' || service.spec?.type === 'NodePort' || backends.has(keyOf(service));

  const depths = new Map<string, number>();
  let tier = all.filter(isExposed);
  let depth = 0;
  for (; tier.length > 0; depth++) {
    for (const service of tier) depths.set(keyOf(service), depth);
    const called = new Set(tier.flatMap((service) => calledServices(cluster, names, service)));
    tier = [...called].filter((service) => !depths.has(keyOf(service)) && !isStore(service));
  }

  const unreachedDepth = Math.max(1, depth);
  for (const service of all.filter((each) => !depths.has(keyOf(each))))
    depths.set(keyOf(service), unreachedDepth + Number(isStore(service)));
  return depths;
}

let latest: { readonly sources: readonly unknown[]; readonly depths: Depths } | undefined;

/**
 * Returns the depth of each Service, by `namespace/name`. The ways in have 0, and a Service that they call has 1. The Services that no known
 * call reaches come next, and the data stores last.
 */
export function serviceDepths(cluster: ClusterReader): Depths {
  const workloads = userWorkloads(cluster);
  const specs = [...workloads, ...cluster.listAll('services/specs'), ...cluster.listAll('ingress')].map(
    (object) => (object as Deployment).spec,
  );
  const settings = [...cluster.listAll('configmaps'), ...cluster.listAll('secrets')].map((object) => (object as ConfigMap).data);
  const sources = [...specs, ...settings];

  const isSame = latest?.sources.length === sources.length && latest.sources.every((source, index) => source === sources[index]);
  if (!latest || !isSame) latest = { sources, depths: computeDepths(cluster, workloads) };
  return latest.depths;
}
