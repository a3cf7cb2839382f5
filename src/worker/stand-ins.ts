import type { Pod } from '../sim/api/generated/types.ts';
import { CLUSTER } from '../sim/wire/actors.ts';
import type { ClusterState } from '../sim/cluster.ts';
import type { Kernel } from '../sim/kernel/kernel.ts';
import { resolveImage } from '../sim/node/images/registry.ts';

/** Reports whether a container of the pod runs a stand-in because the catalogue does not know its image. */
export function runsStandIn(kernel: Kernel, pod: Pod): boolean {
  if ((kernel.stateOf(CLUSTER) as ClusterState).boot?.options['images.unknown'] !== 'stand-in') return false;
  const statuses = [...(pod.status?.initContainerStatuses ?? []), ...(pod.status?.containerStatuses ?? [])];
  return statuses.some(({ image, imageID }) => imageID !== '' && 'code' in resolveImage(image));
}
