// Describes the Services and their endpoints.
import { groupBy } from '#lib/base/group-by.ts';
import { workloadOf } from '#lib/kubernetes/workload.ts';
import type { ClusterService } from '#protocol/cluster.ts';
import type { EndpointSlice, Service } from '#sim/api/generated/types.ts';
import { type ApiObject, keyOf } from '#sim/api/meta.ts';
import { hasLabels } from '#sim/api/selectors.ts';
import { SERVICE_NAME } from '#sim/client/service-slices.ts';
import { isTerminal } from '#sim/controllers/pods.ts';
import { isDataStore } from '../../connections/data-stores.ts';
import { serviceDepths } from '../../connections/tier-order.ts';
import { templateOf } from '../apps/cluster.ts';
import { isApiServer, serviceOf } from '../network/map.ts';
import { type Sources, workloadOfPods } from './sources.ts';

const SERVICES_MAX = 60;
/** In a large cluster, only the endpoints in a Service's first EndpointSlices are listed. Each has up to a hundred. */
const SLICES_MAX = 2;

/** Whether a Service selects the pods that a workload makes. */
export function selectsPodsOf({ metadata, spec }: Service, workload: ApiObject): boolean {
  const hasSelector = Object.keys(spec?.selector ?? {}).length > 0;
  return (
    hasSelector && metadata.namespace === workload.metadata.namespace && hasLabels(templateOf(workload)?.metadata?.labels, spec?.selector)
  );
}

/** A pod template comes first, because it keeps the colour while the pods come and go. */
function workloadBehind({ cluster, workloads }: Sources, service: Service, firstPod: string | undefined): string | undefined {
  const workload = workloads.find((each) => selectsPodsOf(service, each));
  if (workload) return workloadOfPods(workload);

  const pod = cluster.get(`/registry/pods/${firstPod}`);
  return pod && workloadOf(pod);
}

/** Sorts Services from the visitor inward. Of the ways in, those with a load balancer come first, because that is drawn beside them. A data store comes last in its tier. */
function inTierOrder({ cluster, workloads }: Sources, services: readonly Service[]): readonly Service[] {
  if (services.length < 2) return services;

  const depths = serviceDepths(cluster);
  const depthOf = (service: Service): number => (service.spec?.type === 'LoadBalancer' ? -1 : (depths.get(keyOf(service)) ?? depths.size));
  const stores = workloads.filter(isDataStore);
  const isStore = (service: Service): number => Number(stores.some((store) => selectsPodsOf(service, store)));
  return services.toSorted((a, b) => depthOf(a) - depthOf(b) || isStore(a) - isStore(b));
}

export function listServices(sources: Sources, folded: ReadonlySet<ApiObject>): readonly ClusterService[] {
  const { cluster, showSystem, isDetailed, isShown } = sources;
  const services = sources.services.filter((each) => isShown(each) && !folded.has(each) && (showSystem || !isApiServer(each)));
  // In a large cluster, only the EndpointSlices are read.
  const pods = isDetailed ? sources.pods.filter((pod) => !isTerminal(pod)) : [];
  const slices = groupBy(
    cluster.listAll('endpointslices') as readonly EndpointSlice[],
    ({ metadata }) => `${metadata.namespace}/${metadata.labels?.[SERVICE_NAME]}`,
  );

  return inTierOrder(sources, services.slice(0, SERVICES_MAX)).map((service) => {
    const own = slices.get(keyOf(service)) ?? [];
    const listed = isDetailed ? own : own.slice(0, SLICES_MAX);
    const unlisted = own.slice(listed.length).flatMap(({ endpoints }) => endpoints ?? []);
    const unlistedReady = unlisted.filter(({ conditions }) => conditions?.ready !== false).length;
    const { key, namespace, name, type, clusterIp, ports, selector, isSticky, balancer, endpoints } = serviceOf(service, pods, listed);

    return {
      key,
      namespace,
      name,
      type: type as ClusterService['type'],
      clusterIp,
      ports,
      selector,
      isSticky,
      ...(service.spec?.externalTrafficPolicy === 'Local' && { isLocal: true }),
      balancer,
      endpoints,
      ...(unlistedReady > 0 && { unlistedReady }),
      workload: workloadBehind(sources, service, endpoints.find(({ isPod }) => isPod)?.id),
    };
  });
}
