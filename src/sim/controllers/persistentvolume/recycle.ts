// The Recycle reclaim policy: a pod scrubs a released volume, which then becomes available again.
//
// The real controller repeats the events of the recycler pod on the volume. This one does not.
import type { PersistentVolume, Pod, Volume } from '../../api/generated/types.ts';
import type { ApiObject } from '../../api/meta.ts';
import { keyFor, keyOf } from '../../api/meta.ts';
import { value } from '../../api/quantity.ts';
import { PODS } from '../../api/resources.ts';
import { createRequest, deleteRequest } from '../../client/requests.ts';
import { errorText, isAlreadyExists, isSuccess } from '../api-errors.ts';
import { isTerminal } from '../pods.ts';
import { write } from '../writes.ts';
import { updateTo } from './edits.ts';
import type { BinderContext } from './edits.ts';
import { UNBOUND } from './desired-state.ts';

const NAMESPACE = 'default';
const PREFIX = 'recycler-for-';
const GIB = 2 ** 30;
const SECONDS_PER_GIB = 30;

/** Returns the name of the volume that a recycler pod scrubs, or undefined for any other pod. */
export function recycledVolumeName({ metadata: { namespace, name = '' } }: ApiObject): string | undefined {
  return namespace === NAMESPACE && name.startsWith(PREFIX) ? name.slice(PREFIX.length) : undefined;
}

/** Only the NFS and hostPath plugins support recycling. */
function sourceOf({ spec }: PersistentVolume): { readonly source: Omit<Volume, 'name'>; readonly minimumSeconds: number } | undefined {
  const { nfs, hostPath } = spec ?? {};
  if (nfs) return { source: { nfs: { server: nfs.server, path: nfs.path } }, minimumSeconds: 300 };
  return hostPath && { source: { hostPath: { path: hostPath.path } }, minimumSeconds: 60 };
}

function recyclerPod({ metadata, spec }: PersistentVolume, { source, minimumSeconds }: NonNullable<ReturnType<typeof sourceOf>>): Pod {
  const gibs = Math.floor(value(spec?.capacity?.['storage'] ?? '0') / GIB);
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: PREFIX + metadata.name, namespace: NAMESPACE },
    spec: {
      activeDeadlineSeconds: Math.max(minimumSeconds, gibs * SECONDS_PER_GIB),
      restartPolicy: 'Never',
      volumes: [{ name: 'vol', ...source }],
      containers: [
        {
          name: 'pv-recycler',
          image: 'registry.k8s.io/build-image/debian-base:bookworm-v1.0.6',
          command: ['/bin/sh'],
          args: ['-c', 'test -e /scrub && find /scrub -mindepth 1 -delete && test -z "$(ls -A /scrub)" || exit 1'],
          volumeMounts: [{ name: 'vol', mountPath: '/scrub' }],
        },
      ],
    },
  };
}

/** Starts the recycler pod unless it is already running. `volume` must be freshly read from the API server. */
export function beginRecycling(context: BinderContext, volume: PersistentVolume): void {
  const { steps, state } = context;
  const { name = '' } = volume.metadata;
  const users = steps.remember(() => usersOf(context, volume));
  if (users.length > 0) {
    steps.event({ about: volume, type: 'Normal', reason: 'VolumeFailedRecycle', message: `Volume is used by pods: ${users.join(',')}` });
    return;
  }
  const found = sourceOf(volume);
  if (!found) {
    updateTo(context, volume, {
      phase: 'Failed',
      warning: { reason: 'VolumeFailedRecycle', message: 'No recycler plugin found for the volume!' },
    });
    return;
  }
  steps.action('recycleVolume', { volume: name });
  const created = steps.attempt(write('createRecycler', createRequest(PODS, recyclerPod(volume, found), NAMESPACE)));
  if (isSuccess(created)) steps.once(() => state.recycling.set(name, { volume, podUid: created.body.metadata.uid ?? '' }));
  else if (isAlreadyExists(created)) markFailed(context, volume, deleteStaleRecycler(context, name));
  else markFailed(context, volume, `unexpected error creating recycler pod:  ${errorText(created)}`);
}

/** Returns the pods that still reference a released volume's claim, unless the claim has been recreated. */
function usersOf({ state, scope }: BinderContext, { spec }: PersistentVolume): readonly string[] {
  const key = keyFor(spec?.claimRef?.namespace, spec?.claimRef?.name ?? '');
  if (state.claims.has(key)) return [];
  const pods = [...scope.informer('pods').byIndex('claim', key)] as Pod[];
  return pods
    .filter((pod) => !isTerminal(pod))
    .map(keyOf)
    .toSorted();
}

/** Deletes a pod that has the recycler's name, left from before a controller restart or created by a user. Returns the error to report. */
function deleteStaleRecycler({ steps }: BinderContext, volume: string): string {
  const deleted = steps.attempt(write('deleteRecycler', deleteRequest(PODS, NAMESPACE, PREFIX + volume)));
  if (isSuccess(deleted)) return 'old recycler pod found, will retry later';
  return `failed to delete old recycler pod ${NAMESPACE}/${PREFIX}${volume}: ${errorText(deleted)}`;
}

/** Handles a change of the recycler pod. Once it has finished, the volume becomes available or fails. */
export function continueRecycling(context: BinderContext, volume: PersistentVolume): void {
  const { steps, state, scope } = context;
  const { name = '' } = volume.metadata;
  const pod = steps.remember(() => scope.informer('pods').get(keyFor(NAMESPACE, PREFIX + name)) as Pod | undefined);
  if (pod && !isTerminal(pod)) return;
  steps.once(() => state.recycling.delete(name));
  const deleted = steps.attempt(write('deleteRecycler', deleteRequest(PODS, NAMESPACE, PREFIX + name)));
  if (pod?.status?.phase !== 'Succeeded') {
    const problem = pod ? pod.status?.message || 'pod failed, pod.Status.Message unknown' : 'recycler pod was deleted';
    markFailed(context, volume, `failed to recycle volume: ${problem}`);
  } else if (!isSuccess(deleted)) markFailed(context, volume, `failed to delete recycler pod: ${errorText(deleted)}`);
  else {
    steps.event({ about: volume, type: 'Normal', reason: 'VolumeRecycled', message: 'Volume recycled' });
    updateTo(context, volume, UNBOUND);
  }
}

/** Marks the volume as failed. Its next sync retries. */
function markFailed(context: BinderContext, volume: PersistentVolume, problem: string): void {
  updateTo(context, volume, { phase: 'Failed', warning: { reason: 'VolumeFailedRecycle', message: `Recycle failed: ${problem}` } });
}
