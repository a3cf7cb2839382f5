// Removes what a scenario has left in a real cluster, so that the next scenario can use the same control plane.
import type { ApiObject, GroupVersionResource } from '#sim/api/meta.ts';
import { belongs } from '#testing/parity/controllers/normalise.ts';
import { resourcePath } from '#testing/parity/controllers/rest.ts';
import type { RealCluster } from './real-cluster.ts';

/** Longer than the scenarios' `--node-monitor-period`. The node lifecycle controller must see that a node is gone before its name returns. */
const FORGET_NODES_MS = 1200;
const ATTEMPTS = 20;

interface Leftover {
  readonly gvr: GroupVersionResource;
  readonly object: ApiObject;
}

/**
 * The namespace controller waits five seconds before it empties a namespace, and the next scenario starts earlier. Until then, pods would
 * take room on its nodes and claims would bind its volumes, as would anything outside a namespace. The other objects are harmless.
 */
function canDisturb({ gvr: { resource }, object: { metadata } }: Leftover): boolean {
  if (resource === 'namespaces') return metadata.deletionTimestamp === undefined;
  return metadata.namespace === undefined || resource === 'pods' || resource === 'persistentvolumeclaims';
}

function leftovers(cluster: RealCluster, namespace: string): readonly Leftover[] {
  return [...cluster.recorder.client.informers.values()]
    .flatMap(({ spec: { gvr }, objects }) => [...objects.values()].map((object) => ({ gvr, object })))
    .filter((leftover) => belongs({ plural: leftover.gvr.resource, object: leftover.object }, namespace, {}) && canDisturb(leftover));
}

async function remove(cluster: RealCluster, { gvr, object }: Leftover): Promise<void> {
  const { namespace = '', name = '', finalizers } = object.metadata;
  const path = resourcePath({ ...gvr, namespace, name, subresource: '' });
  await cluster.request({ method: 'DELETE', path: `${path}?gracePeriodSeconds=0` });
  if (finalizers)
    await cluster.request({ method: 'PATCH', path, contentType: 'application/merge-patch+json', body: { metadata: { finalizers: null } } });
}

/** Rejects if something remains, because the control plane must not be used again then. */
export async function cleanUp(cluster: RealCluster, namespace: string): Promise<void> {
  // The namespaces go first, so that no controller can replace a deleted pod.
  const namespaces = leftovers(cluster, namespace).filter(({ gvr }) => gvr.resource === 'namespaces');
  for (const leftover of namespaces) await remove(cluster, leftover);
  for (const name of cluster.kubelet.nodes.keys()) await cluster.operate({ type: 'node-remove', name });

  for (let attempt = 0; attempt < ATTEMPTS; attempt++) {
    for (const leftover of leftovers(cluster, namespace)) await remove(cluster, leftover);
    await cluster.advance(FORGET_NODES_MS);
    if (leftovers(cluster, namespace).length === 0) return;
  }
  throw new Error(`objects of ${namespace} cannot be removed`);
}
