// Opens a built-in demo as a new cluster. The user's cluster stays in the library.
import i18next from 'i18next';
import { EXPLAINER_IDS } from '#app/explainers/contents.ts';
import type { Explainer } from '#app/explainers/explainer.ts';
import { loadExplainerWithWords } from '#app/explainers/load-own.ts';
import { recordDemo } from '#app/explainers/recorder.ts';
import type { SavedSession } from '#protocol/index.ts';
import { useCluster } from '#app/state/clusters/current.ts';
import { type OpenOutcome, importCluster, leaveDemo } from '#app/state/clusters/open.ts';
import type { ClusterDriver } from '#app/state/driver.ts';
import { type WorkerLike, WorldClient, isNotDownloaded } from '#app/state/worker-client.ts';
import { startWorker } from '#app/state/world-worker.ts';
import { baseOf, currentMode } from '#app/state/mode.ts';
import { dismissNotice, notify, notifyUntilRead, reasonOf } from '../../kit/notices.ts';
import { usePreferences } from '../../kit/preferences.ts';
import { demoText } from '../../actions/demos/chapters.ts';
import { startDemo } from '../../actions/demos/present.ts';
import '../../kit/texts/demos.ts';

let requests = 0;

/** Works on a cluster in a separate worker, so that the page stays responsive. */
export async function inBackground<Result>(work: (cluster: ClusterDriver) => Promise<Result>): Promise<Result> {
  const worker = startWorker();
  const client = new WorldClient({ create: () => worker as unknown as WorkerLike, onDeath: () => undefined, onSlow: () => undefined });
  try {
    return await work(client);
  } finally {
    worker.terminate();
  }
}

export const recordInBackground = (script: Explainer): Promise<SavedSession> => inBackground((cluster) => recordDemo(script, cluster));

export async function openReadyDemo(id: string): Promise<OpenOutcome> {
  if (!EXPLAINER_IDS.includes(id)) {
    notify(i18next.t('unknown', { ns: 'demos', id, ids: EXPLAINER_IDS.join(', ') }), { kind: 'problem' });
    return 'failed';
  }
  const request = ++requests;
  // The earlier demo must not obey the clicker while this one is prepared.
  if (baseOf(currentMode()).name === 'demo' && (await leaveDemo()) === 'superseded') return 'superseded';

  const { generation } = useCluster.getState();
  const script = await loadExplainerWithWords(id, usePreferences.getState().language).catch(() => undefined);
  if (!script) {
    notify(i18next.t('world.notDownloaded', { ns: 'errors' }), { kind: 'problem' });
    return 'notDownloaded';
  }

  const title = demoText(script.title ?? script.question);
  const name = i18next.t('clusterName', { ns: 'demos', title });
  const preparing = { kind: 'done', text: i18next.t('preparing', { ns: 'demos', title }) } as const;
  notifyUntilRead(preparing);
  try {
    const session = await recordInBackground(script);
    // The user may have opened something else meanwhile.
    if (request !== requests || generation !== useCluster.getState().generation) return 'superseded';
    const outcome = await importCluster(session, { origin: 'new', name });
    if (outcome === 'opened') await startDemo();
    return outcome;
  } catch (error) {
    const text = isNotDownloaded(error)
      ? i18next.t('world.notDownloaded', { ns: 'errors' })
      : i18next.t('failed', { ns: 'demos', reason: reasonOf(error) });
    notify(text, { kind: 'problem' });
    return isNotDownloaded(error) ? 'notDownloaded' : 'failed';
  } finally {
    dismissNotice(preparing);
  }
}
