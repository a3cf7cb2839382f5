// Maps changes to the Deployments to enqueue (models the event handlers of deployment_controller.go).
import type { Deployment, Pod } from '../../api/generated/types.ts';
import { controllerOf, keyFor, keyOf } from '../../api/meta.ts';
import type { ApiObject } from '../../api/meta.ts';
import type { Change } from '../../client/informer.ts';
import type { Enqueue, Scope } from '../controller.ts';
import { enqueueConcerned, ownedIndexValue, ownerIn } from '../owners.ts';

export function onDeploymentChange(change: Change, scope: Scope, enqueue: Enqueue): void {
  switch (change.informer) {
    case 'deployments':
      enqueue(keyOf(change.object));
      break;
    case 'replicasets':
      enqueueConcerned(change, scope.informer('deployments'), 'Deployment', enqueue);
      break;
    case 'pods':
      if (change.type === 'deleted') onPodDeleted(change.object as Pod, scope, enqueue);
  }
}

/** Enqueues a Recreate Deployment when its last old pod is gone. */
function onPodDeleted(pod: Pod, scope: Scope, enqueue: Enqueue): void {
  const controller = controllerOf(pod);
  if (controller?.kind !== 'ReplicaSet') return;
  const replicaSet = scope.informer('replicasets').get(keyFor(pod.metadata.namespace, controller.name));
  const deployment = replicaSet?.metadata.uid === controller.uid ? ownerOf(replicaSet, scope) : undefined;
  if (deployment?.spec?.strategy?.type !== 'Recreate') return;
  for (const sibling of scope.informer('replicasets').byIndex('controller', ownedIndexValue(deployment))) {
    for (const _ of scope.informer('pods').byIndex('controller', ownedIndexValue(sibling))) return;
  }
  enqueue(keyOf(deployment));
}

function ownerOf(object: ApiObject, scope: Scope): Deployment | undefined {
  return ownerIn(scope.informer('deployments'), 'Deployment', object) as Deployment | undefined;
}
