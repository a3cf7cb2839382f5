// Each ConfigMap and Secret used by a volume has its own watch while a pod mounts it. A change reaches the files on the pod's next periodic
// sync (models the watching managers of pkg/kubelet/util/manager, and the remounts that follow from each SyncPod).
import type { Change } from '../../client/informer.ts';
import type { Context } from '../../kernel/actor.ts';
import { objectKey } from './objects.ts';
import type { KubeletState } from './state.ts';
import { referencesOf } from './volume-files.ts';
import { podTimer } from './state.ts';

/** The periodic pod sync interval (syncFrequency), and its jitter. */
const SYNC_US = 60_000_000;
const SYNC_JITTER_US = 30_000_000;

/** Pods that have the object in one of their volumes. */
function usersOf(state: KubeletState, watch: string): readonly string[] {
  return [...state.pods.values()]
    .filter(({ pod: { metadata, spec } }) =>
      spec?.volumes?.some((volume) =>
        referencesOf(volume).some(({ gvr, name }) => objectKey(gvr.resource, metadata.namespace ?? '', name) === watch),
      ),
    )
    .map(({ uid }) => uid);
}

/** Handles a change to a watched object. If it was deleted, its files stay in the volume. */
export function onObjectChange(state: KubeletState, { type, informer, object }: Change, ctx: Context): void {
  const before = state.objects.get(informer)?.object;
  if (type === 'deleted') state.objects.delete(informer);
  else state.objects.set(informer, { object, problem: '', fetchedUs: ctx.nowUs });
  if (type !== 'deleted' && before?.metadata.resourceVersion === object.metadata.resourceVersion) return;
  for (const uid of usersOf(state, informer)) {
    const worker = state.pods.edit(uid);
    if (!worker || worker.requeueTimer !== 0) continue;
    worker.requeueTimer = ctx.after(ctx.random.below(SYNC_US + ctx.random.below(SYNC_JITTER_US)), podTimer(uid, 'requeue'));
  }
}

/** Stops watching objects that no pod mounts any more. Called when a pod is removed. */
export function unwatchObjects(state: KubeletState, ctx: Context): void {
  for (const name of state.client.informers.keys())
    if (name.includes('/') && usersOf(state, name).length === 0) state.client.unwatch(ctx, name);
}
