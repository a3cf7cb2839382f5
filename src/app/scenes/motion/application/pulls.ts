// A pull that fails brings nothing to the pod. Its request goes to the registry, and a refusal comes back.
import type { ClusterCause } from '#protocol/cluster-cause.ts';

const pullOf = ({ target, deed }: ClusterCause): string => JSON.stringify([target, deed.params?.['image']]);

/** @param all the causes of the whole motion */
export function withFailedPullRoute(cause: ClusterCause, all: readonly ClusterCause[]): ClusterCause {
  const [kubelet] = cause.route;
  if (cause.kind !== 'pull' || kubelet?.type !== 'kubelet') return cause;

  const registry = { type: 'registry', node: kubelet.node } as const;
  if (cause.deed.code === 'failToPull') return { ...cause, route: [registry, kubelet] };

  const fails = all.some((other) => other.deed.code === 'failToPull' && pullOf(other) === pullOf(cause));
  return fails ? { ...cause, route: [kubelet, registry] } : cause;
}
