// Defaults for the resources of a whole pod.
import type { PodSpec } from '../generated/types.ts';
import type { QuantityText } from '../quantity.ts';
import { formatQuantity } from '../quantity.ts';
import { aggregateResources } from './container-totals.ts';

function isHugePage(name: string): boolean {
  return name.startsWith('hugepages-');
}

function isPodLevel(name: string): boolean {
  return name === 'cpu' || name === 'memory' || isHugePage(name);
}

/** Defaults the pod-level requests and limits, if the pod sets any (models defaultHugePagePodLimits and defaultPodRequests). */
export function defaultPodResources(spec: PodSpec): PodSpec {
  const own = spec.resources;
  if (own === undefined || (own.limits === undefined && own.requests === undefined)) return spec;
  const limits: Record<string, QuantityText> = { ...own.limits };
  for (const [name, amount] of Object.entries(aggregateResources(spec, 'limits'))) {
    if (isHugePage(name) && own.requests?.[name] === undefined) limits[name] ??= formatQuantity(amount);
  }
  if (Object.keys(limits).length === 0) return spec;
  const requests: Record<string, QuantityText> = { ...own.requests };
  for (const [name, amount] of Object.entries(aggregateResources(spec, 'requests'))) {
    if (isPodLevel(name) && !isHugePage(name)) requests[name] ??= formatQuantity(amount);
  }
  for (const name of Object.keys(limits)) if (isPodLevel(name)) requests[name] ??= limits[name] ?? '0';
  return { ...spec, resources: { ...own, limits, ...(Object.keys(requests).length > 0 ? { requests } : {}) } };
}
