import type { ClusterService, RequestStop } from './cluster.ts';

/** Whether a route leads from a Service to a pod that is not one of its ready endpoints. */
export function isLateRoute(route: readonly RequestStop[], services: readonly ClusterService[]): boolean {
  return route.some((stop, index) => {
    const next = route[index + 1];
    const service = stop.type === 'service' ? services.find(({ key }) => key === stop.key) : undefined;
    if (!service || next?.type !== 'pod' || service.unlistedReady !== undefined) return false;

    return !service.endpoints.some(({ id, isReady }) => id === next.key && isReady);
  });
}
