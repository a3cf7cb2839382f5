// Defaults for the requests and limits of a whole pod.
import type { PodSpec } from '../generated/types.ts';
import type { Part } from '../pod-totals.ts';
import type { QuantityText } from '../quantity.ts';
import { formatQuantity } from '../quantity.ts';
import { aggregateResources } from './container-totals.ts';

type Entries = readonly (readonly [string, QuantityText])[];

const isHugePages = (name: string): boolean => name.startsWith('hugepages-');
const isBasic = (name: string): boolean => name === 'cpu' || name === 'memory';

/** Each name gets its amount from the first layer that has it. */
function merged(...layers: readonly Entries[]): Entries {
  return layers.flat().filter(([name], i, all) => all.findIndex(([other]) => other === name) === i);
}

export function defaultPodResources(spec: PodSpec): PodSpec {
  const { resources } = spec;
  if (!resources?.limits && !resources?.requests) return spec;
  const ofContainers = (part: Part, applies: (name: string) => boolean): Entries =>
    Object.entries(aggregateResources(spec, part)).flatMap(([name, sum]) => (applies(name) ? [[name, formatQuantity(sum)] as const] : []));
  const { limits: ownLimits = {}, requests: ownRequests = {} } = resources;
  const limits = merged(
    Object.entries(ownLimits),
    ofContainers('limits', (name) => isHugePages(name) && !(name in ownRequests)),
  );
  if (limits.length === 0) return spec;
  const requests = merged(
    Object.entries(ownRequests),
    ofContainers('requests', isBasic),
    limits.filter(([name]) => isBasic(name) || isHugePages(name)),
  );
  return {
    ...spec,
    resources: { ...resources, limits: Object.fromEntries(limits), ...(requests.length > 0 && { requests: Object.fromEntries(requests) }) },
  };
}
