// The resources that pods hold on this node, and whether another pod fits beside them.
//
// After a restart, the allocations are recovered from the pods' statuses. The real kubelet reads them from a checkpoint file.
import type { Pod } from '../../api/generated/types.ts';
import { competes, rejectionOf } from './admission.ts';
import type { Rejection } from './admission.ts';
import { pressureRejection } from './eviction.ts';
import type { KubeletState, WorkerPhase } from './state.ts';
import { sysctlRejection } from './sysctls.ts';

/** In these phases a pod's containers have stopped, so it holds nothing. */
const RELEASED: ReadonlySet<WorkerPhase> = new Set(['unmounting', 'terminated', 'rejected']);

/** @param granted the new sizes, by UID, of resizes that are granted but not yet recorded in their workers */
export function admissionRejection(state: KubeletState, pod: Pod, granted?: ReadonlyMap<string, Pod>): Rejection | undefined {
  const { node, pods } = state;
  const others = (node && competes(pod, node, pods.size + 1) ? [...pods.values()] : [])
    .filter(({ uid, gone, phase }) => uid !== pod.metadata.uid && !gone && !RELEASED.has(phase))
    .map((worker) => granted?.get(worker.uid) ?? worker.pod);
  return pressureRejection(state, pod) ?? sysctlRejection(pod) ?? (node && rejectionOf(pod, node, others));
}

/** Recovers the pod's allocation from its last reported status. The real kubelet reads it from a checkpoint file. */
export function lastAllocation(pod: Pod): Pod {
  const { spec, status } = pod;
  if (!spec || !status?.containerStatuses) return pod;
  const asReported = (containers: NonNullable<Pod['spec']>['containers'], statuses = status.containerStatuses): typeof containers =>
    containers.map((container) => {
      const found = statuses?.find(({ name }) => name === container.name);
      if (!found?.resources) return container;
      const { requests: _, ...rest } = found.resources;
      return { ...container, resources: found.allocatedResources ? { ...rest, requests: found.allocatedResources } : rest };
    });
  const { containers, initContainers } = spec;
  return {
    ...pod,
    spec: {
      ...spec,
      ...(status.resources && { resources: status.resources }),
      containers: asReported(containers),
      ...(initContainers && { initContainers: asReported(initContainers, status.initContainerStatuses) }),
    },
  };
}
