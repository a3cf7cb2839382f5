// Creates the PVCs of generic ephemeral volumes (models volume/ephemeral).
import type { PersistentVolumeClaim, Pod, Volume } from '../api/generated/types.ts';
import { keyFor, keyOf } from '../api/meta.ts';
import { PERSISTENT_VOLUME_CLAIMS } from '../api/resources.ts';
import { claimOwnerError } from '../api/volumes.ts';
import { createRequest } from '../client/requests.ts';
import { errorText, isSuccess } from './api-errors.ts';
import type { Controller, Round, Scope } from './controller.ts';
import { controllerRef } from './owners.ts';
import { END, onlyResult, write } from './writes.ts';

/** The volume whose claim is being created, and the volumes still to process. */
interface Progress {
  readonly pod: Pod;
  readonly volume: string;
  readonly rest: readonly Volume[];
}

export const ephemeralVolumeController: Controller<undefined, Progress> = {
  name: 'ephemeral-volume-controller',
  eventSource: 'ephemeral_volume',
  watches: ['pods', 'persistentvolumeclaims'],
  workers: 5,
  workersOption: 'concurrent-ephemeralvolume-syncs',
  onChange({ type, informer, object }, _state, scope, enqueue) {
    if (informer === 'pods') {
      if (type === 'added' && (object as Pod).spec?.volumes?.some(({ ephemeral }) => ephemeral !== undefined)) enqueue(keyOf(object));
    } else if (type === 'deleted') for (const pod of scope.informer('pods').byIndex('claim', keyOf(object))) enqueue(keyOf(pod));
  },
  reconcile(key, _state, scope) {
    const pod = scope.informer('pods').get(key) as Pod | undefined;
    return pod && pod.metadata.deletionTimestamp === undefined ? createNext(pod, pod.spec?.volumes ?? [], scope) : END;
  },
  proceed(_key, { pod, volume, rest }, results, _state, scope) {
    const result = onlyResult(results);
    return isSuccess(result)
      ? createNext(pod, rest, scope)
      : failBinding(pod, volume, `create PVC ${claimName(pod, volume)}: ${errorText(result)}`);
  },
};

/** Creates the first claim that is missing. */
function createNext(pod: Pod, volumes: readonly Volume[], scope: Scope): Round<Progress> {
  const { namespace = '' } = pod.metadata;
  for (const [at, volume] of volumes.entries()) {
    if (!volume.ephemeral) continue;
    const existing = scope.informer('persistentvolumeclaims').get(keyFor(namespace, claimName(pod, volume.name))) as
      | PersistentVolumeClaim
      | undefined;
    if (!existing) {
      const progress = { pod, volume: volume.name, rest: volumes.slice(at + 1) };
      return { writes: [write('createClaim', createRequest(PERSISTENT_VOLUME_CLAIMS, claimOf(pod, volume), namespace))], progress };
    }
    const problem = claimOwnerError(pod, existing);
    if (problem !== undefined) return failBinding(pod, volume.name, problem);
  }
  return END;
}

function failBinding(pod: Pod, volume: string, problem: string): Round<Progress> {
  const message = `ephemeral volume ${volume}: ${problem}`;
  return { events: [{ about: pod, type: 'Warning', reason: 'FailedBinding', message }], error: `pod ${keyOf(pod)}, ${message}` };
}

function claimName(pod: Pod, volume: string): string {
  return `${pod.metadata.name ?? ''}-${volume}`;
}

function claimOf(pod: Pod, { name, ephemeral }: Volume): PersistentVolumeClaim {
  const template = ephemeral?.volumeClaimTemplate;
  const { annotations, labels } = template?.metadata ?? {};
  return {
    apiVersion: 'v1',
    kind: 'PersistentVolumeClaim',
    metadata: {
      name: claimName(pod, name),
      ...(annotations ? { annotations } : {}),
      ...(labels ? { labels } : {}),
      ownerReferences: [controllerRef(pod)],
    },
    spec: template?.spec,
  };
}
