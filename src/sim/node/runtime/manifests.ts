// The folder for static pods: the machine tells the kubelet what is in it, as reading it and inotify would.
import type { Context } from '../../kernel/actor.ts';
import type { ManifestsFound } from '../../wire/machine.ts';
import { STATIC_PODS } from '../machine/files.ts';
import { HOST } from '../shell/files.ts';
import { NO_FILES, folded } from '../../wire/files.ts';
import type { FileEvent } from '../../wire/files.ts';
import { answer } from './state.ts';
import type { ManifestsDue, RuntimeState } from './state.ts';

/** Names that begin with a dot are not looked at, nor are folders. */
const MANIFEST = new RegExp(`^${STATIC_PODS}/([^./][^/]*)$`);

/** Files of the machine change, now or in a while: the kubelet hears of those in the folder when it happens. */
export function watchManifests(events: readonly FileEvent[], fromUnixUs: number, ctx: Context): void {
  const changes = events.filter(({ path, unixUs }) => unixUs >= fromUnixUs && MANIFEST.test(path));
  const due: ManifestsDue = { type: 'manifests-due' };
  for (const delayUs of new Set(changes.map(({ unixUs }) => Math.max(0, unixUs - ctx.unixUs)))) ctx.after(delayUs, due);
}

/** A kubelet that starts hears of all of them, and later of changes. */
export function tellManifests(state: RuntimeState, ctx: Context, isStart: boolean): void {
  const events = (state.volumes.get(HOST) ?? NO_FILES).filter(({ path, unixUs }) => unixUs <= ctx.unixUs && MANIFEST.test(path));
  if (events.length === 0) return;
  const files = folded(events).flatMap(({ path, is, content }): [string, string][] =>
    is === 'file' && content !== undefined ? [[path.slice(STATIC_PODS.length + 1), content]] : [],
  );
  const told = JSON.stringify(files);
  if (told === state.manifestsTold && !isStart) return;
  state.manifestsTold = told;
  const message: ManifestsFound = { type: 'manifests-found', files: Object.fromEntries(files) };
  answer(state, ctx, message);
}
