// Reports the contents of the static pod directory to the kubelet, in place of directory reads and inotify.
import type { Context } from '../../kernel/actor.ts';
import type { ManifestsFound } from '../../wire/machine.ts';
import { STATIC_PODS } from '../machine/paths.ts';
import { HOST } from '../../linux/files.ts';
import { NO_FILES, collapseEvents } from '../../wire/files.ts';
import type { FileEvent } from '../../wire/files.ts';
import { sendToKubelet, setTimer } from './state.ts';
import type { RuntimeState } from './state.ts';

/** Whether a path is in the static pod directory. Dotfiles and subdirectories are ignored. */
function isManifest({ staticPodPath = `/${STATIC_PODS}` }: RuntimeState, path: string): boolean {
  return staticPodPath !== '' && `/${path}`.replace(/\/[^./][^/]*$/, '/') === `${staticPodPath}/`;
}

/** Schedules a kubelet notification for each current or future change in the static pod directory. */
export function watchManifests(state: RuntimeState, events: readonly FileEvent[], fromUnixUs: number, ctx: Context): void {
  const changes = events.filter(({ path, unixUs }) => unixUs >= fromUnixUs && isManifest(state, path));
  for (const delayUs of new Set(changes.map(({ unixUs }) => Math.max(0, unixUs - ctx.unixUs))))
    setTimer(ctx, delayUs, { type: 'manifests-due' });
}

/** Sends the manifests to the kubelet when it starts and whenever they change. */
export function sendManifests(state: RuntimeState, ctx: Context, isStart: boolean): void {
  const events = (state.volumes.get(HOST) ?? NO_FILES).filter(({ path, unixUs }) => unixUs <= ctx.unixUs && isManifest(state, path));
  if (events.length === 0) return;
  const files = collapseEvents(events).flatMap(({ path, is, content }): [string, string][] =>
    is === 'file' && content !== undefined ? [[path.slice(path.lastIndexOf('/') + 1), content]] : [],
  );
  const serialized = JSON.stringify(files);
  if (serialized === state.manifestsTold && !isStart) return;
  state.manifestsTold = serialized;
  const message: ManifestsFound = { type: 'manifests-found', files: Object.fromEntries(files) };
  sendToKubelet(state, ctx, message);
}
