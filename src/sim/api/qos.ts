// Quality of service classes of pods (models pkg/apis/core/helper/qos).
import type { Pod, PodSpec } from './generated/types.ts';
import type { Quantity, QuantityText } from './quantity.ts';
import { addQuantities, compareQuantities, parseQuantity } from './quantity.ts';

export type QosClass = 'Guaranteed' | 'Burstable' | 'BestEffort';
type ResourceList = Readonly<Record<string, QuantityText>>;
interface Totals {
  cpu?: Quantity;
  memory?: Quantity;
}

const qosResources = ['cpu', 'memory'] as const;

/** Adds the positive amounts of cpu and memory; returns whether both were there. */
function add(totals: Totals, list: ResourceList | undefined): boolean {
  let found = 0;
  for (const name of qosResources) {
    const text = list?.[name];
    if (text === undefined) continue;
    const amount = parseQuantity(text);
    if (amount.nano <= 0n) continue;
    found++;
    const before = totals[name];
    totals[name] = before === undefined ? amount : addQuantities(before, amount);
  }
  return found === qosResources.length;
}

/** Returns Guaranteed if every container has cpu and memory limits equal to its requests, BestEffort if none sets any, else Burstable. */
export function qosClass(spec: PodSpec): QosClass {
  const requests: Totals = {};
  const limits: Totals = {};
  let guaranteed = true;
  const own = spec.resources;
  if (own !== undefined) {
    add(requests, own.requests);
    if (Object.keys(own.limits ?? {}).length > 0 && !add(limits, own.limits)) guaranteed = false;
  } else {
    for (const container of [...(spec.containers ?? []), ...(spec.initContainers ?? [])]) {
      add(requests, container.resources?.requests);
      if (!add(limits, container.resources?.limits)) guaranteed = false;
    }
  }
  const has = (totals: Totals): number => qosResources.filter((name) => totals[name] !== undefined).length;
  if (has(requests) === 0 && has(limits) === 0) return 'BestEffort';
  const equal = qosResources.every((name) => {
    const request = requests[name];
    const limit = limits[name];
    return request === undefined ? limit === undefined : limit !== undefined && compareQuantities(request, limit) === 0;
  });
  return guaranteed && equal ? 'Guaranteed' : 'Burstable';
}

/** Returns the class recorded by the API server. A static pod has none, so its class is computed from its containers. */
export function qosClassOf({ spec, status }: Pod): QosClass {
  return status?.qosClass ?? (spec ? qosClass({ ...spec, resources: undefined }) : 'BestEffort');
}
