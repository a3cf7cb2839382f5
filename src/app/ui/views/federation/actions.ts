// The actions behind the controls of a federation.
import i18next from 'i18next';
import { HOST_CLUSTER } from '#lib/kubernetes/federation.ts';
import type { Manifest } from '#lib/catalog/addons/addon.ts';
import en from '#app/i18n/en/federation.ts';
import { saveCluster } from '#app/state/clusters/open.ts';
import { resetScheduling } from '#app/state/scheduling.ts';
import { run, worker } from '#app/state/world.ts';
import { openManifest } from '../../actions/addons.ts';
import { deselect, runKubectl } from '../../actions/objects.ts';

// The English texts load with the views; the Chinese ones are part of that language's download.
i18next.addResourceBundle('en', 'federation', en);

/** Points every view at a cluster, or returns to the overview. It is not an input, so it changes no history. */
export async function enterCluster(cluster: string | undefined): Promise<void> {
  deselect();
  resetScheduling();
  if (await run(() => worker().update({ type: 'enter', cluster }))) await saveCluster('content');
}

/** Names the context, because the user may have switched to a member's. */
export function runOnHost(args: readonly string[]): void {
  runKubectl([...args, '--context', HOST_CLUSTER]);
}

export function applyOnHost(manifest: Manifest): void {
  runOnHost(['apply', '-f', openManifest(manifest)]);
}
