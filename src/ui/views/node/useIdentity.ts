import type { NodeWorkload } from '../../../protocol/index.ts';
import { identityOf } from '../../../state/identity.ts';
import { useWorld } from '../../../state/store.ts';

/** Returns a pod's identity colour. Docker containers and pods unknown to the API server have none. */
export function useIdentity(workload: NodeWorkload | undefined): number | undefined {
  const owner = useWorld(({ model }) => workload && model.pods.get(`${workload.namespace}/${workload.name}`)?.workload);
  return owner === undefined ? undefined : identityOf(owner);
}
