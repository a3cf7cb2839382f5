// Creates the PersistentVolumeClaim of each generic ephemeral volume of a pod.
import type { PersistentVolumeClaim, Pod, Volume } from '../api/generated/types.ts';
import { keyFor, keyOf } from '../api/meta.ts';
import type { ApiObject } from '../api/meta.ts';
import { PERSISTENT_VOLUME_CLAIMS } from '../api/resources.ts';
import { claimOwnerError } from '../api/volumes.ts';
import { createRequest } from '../client/requests.ts';
import { errorText } from './api-errors.ts';
import type { Round, Scope, WriteResult } from './controller.ts';
import { controllerRef } from './owners.ts';
import { statelessSync } from './stateless.ts';
import type { StatelessController, Decision } from './stateless.ts';
import { END, write } from './writes.ts';

const ephemeralVolumes = (pod: Pod): readonly Volume[] => pod.spec?.volumes?.filter(({ ephemeral }) => ephemeral) ?? [];
const claimPrefix = (pod: Pod): string => `${pod.metadata.name}-`;
/** The name of the volume whose claim was requested. */
const volumeOf = (pod: Pod, { write: { spec } }: WriteResult): string =>
  (spec.body as ApiObject).metadata.name?.slice(claimPrefix(pod).length) ?? '';

function failedBinding(pod: Pod, volume: string, problem: string): Round<never> {
  const message = `ephemeral volume ${volume}: ${problem}`;
  return { events: [{ about: pod, type: 'Warning', reason: 'FailedBinding', message }], error: `pod ${keyOf(pod)}, ${message}` };
}

function decideForVolume(pod: Pod, volume: Volume, scope: Scope): Decision | undefined {
  const name = claimPrefix(pod) + volume.name;
  const namespace = pod.metadata.namespace ?? '';
  const cached = scope.informer('persistentvolumeclaims').get(keyFor(namespace, name));
  const problem = cached && claimOwnerError(pod, cached as PersistentVolumeClaim);
  if (cached) return problem ? failedBinding(pod, volume.name, problem) : undefined;
  const { metadata: { annotations, labels } = {}, spec } = volume.ephemeral?.volumeClaimTemplate ?? {};
  const metadata = { name, ...(annotations && { annotations }), ...(labels && { labels }), ownerReferences: [controllerRef(pod)] };
  const claim = { apiVersion: 'v1', kind: 'PersistentVolumeClaim', metadata, spec };
  return { request: write('createClaim', createRequest(PERSISTENT_VOLUME_CLAIMS, claim, namespace)) };
}

export const ephemeralVolumeController: StatelessController = {
  name: 'ephemeral-volume-controller',
  eventSource: 'ephemeral_volume',
  watches: ['pods', 'persistentvolumeclaims'],
  workers: 5,
  workersOption: 'concurrent-ephemeralvolume-syncs',
  onChange({ informer, type, object }, _state, scope, enqueue) {
    if (informer === 'pods' && type === 'added' && ephemeralVolumes(object as Pod).length > 0) enqueue(keyOf(object));
    if (informer !== 'pods' && type === 'deleted')
      for (const pod of scope.informer('pods').byIndex('claim', keyOf(object))) enqueue(keyOf(pod));
  },
  ...statelessSync<Pod>({
    informer: 'pods',
    decide(pod, scope, answer) {
      const volumes = pod.metadata.deletionTimestamp === undefined ? ephemeralVolumes(pod) : [];
      const justCreated = volumes.findIndex(({ name }) => answer && name === volumeOf(pod, answer));
      const remaining = volumes.slice(justCreated + 1);
      return remaining.map((volume) => decideForVolume(pod, volume, scope)).find(Boolean) ?? END;
    },
    failure: (pod, answer) =>
      failedBinding(pod, volumeOf(pod, answer), `create PVC ${claimPrefix(pod)}${volumeOf(pod, answer)}: ${errorText(answer)}`),
  }),
};
