// A pod's quality of service class, which follows from its requests and limits of CPU and memory.
import type { Pod, PodSpec, ResourceRequirements } from './generated/types.ts';
import { parseQuantity } from './quantity.ts';

export type QosClass = 'Guaranteed' | 'Burstable' | 'BestEffort';

type Requirements = ResourceRequirements | undefined;
const RESOURCES = ['cpu', 'memory'];

function positiveAmount(requirements: Requirements, part: 'requests' | 'limits', name: string): bigint {
  const text = requirements?.[part]?.[name];
  const nano = text === undefined ? 0n : parseQuantity(text).nano;
  return nano > 0n ? nano : 0n;
}

function classOf(all: readonly Requirements[]): QosClass {
  const totals = RESOURCES.map((name) => {
    const total = { requests: 0n, limits: 0n, isEachLimited: true };
    for (const requirements of all) {
      const limit = positiveAmount(requirements, 'limits', name);
      total.requests += positiveAmount(requirements, 'requests', name);
      total.limits += limit;
      total.isEachLimited &&= limit > 0n;
    }
    return total;
  });
  if (totals.every(({ requests, limits }) => requests + limits === 0n)) return 'BestEffort';
  return totals.every(({ requests, limits, isEachLimited }) => isEachLimited && requests === limits) ? 'Guaranteed' : 'Burstable';
}

/** The class is computed before validation, when `containers` may still be null. */
const containerResources = ({ containers, initContainers = [] }: Partial<PodSpec> = {}): readonly Requirements[] =>
  [...(containers ?? []), ...initContainers].map(({ resources }) => resources);

/** Resources at the pod level take the place of the containers'. */
export function qosClass(spec: PodSpec): QosClass {
  return classOf(spec.resources ? [spec.resources] : containerResources(spec));
}

/** The class in the pod's status, or else that of its containers. */
export function qosClassOf(pod: Pod): QosClass {
  return pod.status?.qosClass ?? classOf(containerResources(pod.spec));
}
