// A whole pod's requests in the scheduler's units.
import type { Container, ContainerStatus, Pod } from './generated/types.ts';
import { isResizeInfeasible, peakOf, statusOfContainer } from './pod-totals.ts';
import { Resources, amountOf } from './resource-amounts.ts';
import type { ResourceList } from './resource-amounts.ts';

export { Resources, amountOf, isScalarResource } from './resource-amounts.ts';
export type { ResourceList } from './resource-amounts.ts';

export interface RequestOptions {
  /** The resources for which a container without a request counts a default amount. */
  readonly nonMissing: readonly ('cpu' | 'memory')[];
  /** Whether requests at the pod level replace the containers' total. */
  readonly podLevel: boolean;
}

export const CPU_AND_MEMORY: RequestOptions['nonMissing'] = ['cpu', 'memory'];
const DEFAULT_AMOUNTS = { cpu: 100, memory: 200 * 1024 * 1024 };

const isPodLevel = (name: string): boolean => name === 'cpu' || name === 'memory' || name.startsWith('hugepages-');
const empty = (): Resources => new Resources();
const raise = (peak: Resources, other: Resources): void => peak.raiseTo(other);

type ReportedResources = Pick<ContainerStatus, 'resources' | 'allocatedResources'>;

/** Compares by identity: the kubelet reports the spec's own objects until a resize happens. */
function followsSpec(container: Container | undefined, { resources, allocatedResources }: ReportedResources): boolean {
  return !resources || (resources === container?.resources && (!allocatedResources || allocatedResources === resources.requests));
}

/** For each resource, the largest of the wanted, the actual and the allocated request. */
function effectiveRequests(pod: Pod, wanted: ResourceList | undefined, { resources, allocatedResources }: ReportedResources): ResourceList {
  const effective = { ...(isResizeInfeasible(pod) ? undefined : wanted) };
  for (const list of [resources?.requests, allocatedResources])
    for (const [name, amount] of Object.entries(list ?? {}))
      if (amountOf(name, amount) >= amountOf(name, effective[name] ?? 0)) effective[name] = amount;
  return effective;
}

export function podRequests(pod: Pod, { nonMissing, podLevel }: RequestOptions): Resources {
  const add = (sum: Resources, container: Container, isLasting: boolean): void => {
    const status = isLasting ? statusOfContainer(pod, container) : undefined;
    const wanted = container.resources?.requests;
    const requests = status && !followsSpec(container, status) ? effectiveRequests(pod, wanted, status) : wanted;
    sum.addList(requests);
    for (const name of nonMissing) if (requests?.[name] === undefined) sum.set(name, sum.get(name) + DEFAULT_AMOUNTS[name]);
  };
  const total = peakOf(pod.spec ?? {}, { empty, add, raise });
  const own = podLevel ? pod.spec?.resources?.requests : undefined;
  if (own) {
    const effective = pod.status?.resources ? effectiveRequests(pod, own, pod.status) : own;
    for (const name of Object.keys(own).filter(isPodLevel)) total.set(name, amountOf(name, effective[name] ?? 0));
  }
  total.addList(pod.spec?.overhead);
  return total;
}

/** The requests that scoring uses, in which a pod that asks for nothing still takes some room. */
export function nonZeroRequests(pod: Pod): Resources {
  const own = pod.spec?.resources?.requests;
  if (!own || !Object.keys(own).some(isPodLevel)) return podRequests(pod, { nonMissing: CPU_AND_MEMORY, podLevel: true });
  const containers = [...(pod.spec?.containers ?? []), ...(pod.spec?.initContainers ?? [])];
  const lists = [own, pod.spec?.overhead, ...containers.map(({ resources }) => resources?.requests)];
  return podRequests(pod, {
    nonMissing: CPU_AND_MEMORY.filter((name) => lists.every((list) => list?.[name] === undefined)),
    podLevel: true,
  });
}

/** Whether the status is certain to have no influence on the pod's requests. */
export function requestsFollowSpec({ spec, status }: Pod): boolean {
  if (status?.resources || status?.initContainerStatuses?.some(({ resources }) => resources)) return false;
  const containerOf = ({ name }: ContainerStatus): Container | undefined => spec?.containers.find((container) => container.name === name);
  return status?.containerStatuses?.every((each) => !each.resources || followsSpec(containerOf(each), each)) ?? true;
}
