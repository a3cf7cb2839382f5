// Opens a snapshot of a real cluster as a new simulated cluster.
import '../kit/texts/real.ts';
import i18next from 'i18next';
import type { FileText } from '#protocol/index.ts';
import { ADDONS_WITHOUT_PODS, type SnapshotCopy } from '#protocol/real-cluster.ts';
import { SNAPSHOT_PATH } from '#protocol/watch.ts';
import { type OpenOutcome, createCluster } from '#app/state/clusters/open.ts';
import { DEFAULT_CONFIG } from '#app/state/config.ts';
import { leaveScheduling, openScheduling } from '#app/state/scheduling.ts';
import { world } from '#app/state/store.ts';
import { showView } from '#app/state/views.ts';
import { readText } from '#app/state/read-text.ts';
import { MAX_TOTAL_MB } from '#app/project/open/read-files.ts';
import { closeInspector } from './layout.ts';
import { notifyUntilRead } from '../kit/notices.ts';
import { reportFailure } from './files/actions.ts';

const t = i18next.getFixedT(null, 'real');

const reportProblem = (text: string): void => notifyUntilRead({ kind: 'problem', text });

function describe({ nodes, pods, rescheduledPods, ignoredKinds, invalid }: SnapshotCopy): string {
  return [
    t('snapshot.done', { nodes: nodes.length, pods }),
    invalid.length > 0 && t('snapshot.invalid', { count: invalid.length, first: `${invalid[0]}.` }),
    nodes.length === 0 && t('snapshot.defaultNodes'),
    nodes.length > 0 && rescheduledPods > 0 && t('snapshot.rescheduled', { count: rescheduledPods }),
    ignoredKinds.length > 0 && t('snapshot.ignored', { kinds: ignoredKinds.join(', ') }),
  ]
    .filter((sentence) => sentence !== false)
    .join(' ');
}

/** Opens the copy on "Why pending?" for `pod`, or else for its first pending pod, or else on the Apps view. */
async function openSnapshot({ name, text }: FileText, pod = ''): Promise<void> {
  notifyUntilRead({ kind: 'done', text: t('snapshot.copying') });
  const { result } = await world.query({ type: 'snapshot', text });
  if ('code' in result) return reportProblem(t(`snapshot.error.${result.code}`, { name, detail: result.detail, line: result.line ?? 0 }));
  closeInspector();
  // The view would otherwise keep an attempt of the previous cluster.
  leaveScheduling();
  const nodes = result.nodes.length > 0 ? result.nodes : DEFAULT_CONFIG.nodes;
  const config = { ...DEFAULT_CONFIG, nodes, addons: ADDONS_WITHOUT_PODS, snapshot: result.snapshot };
  if ((await createCluster(config, { origin: 'new', name: t('snapshot.clusterName', { source: name }) })) !== 'opened') return;
  notifyUntilRead({ kind: result.invalid.length > 0 ? 'problem' : 'done', text: describe(result) });
  showView('apps');
  const pending = result.pendingPods.includes(pod) ? pod : result.pendingPods[0];
  if (pending !== undefined) openScheduling({ pod: pending, tab: 'pending' });
}

/** Opens several files as one snapshot, such as nodes.yaml and pods.yaml. */
export function openSnapshotTexts(files: readonly FileText[]): Promise<void> {
  return openSnapshot({ name: files.map(({ name }) => name).join(' + '), text: files.map(({ text }) => text).join('\n---\n') });
}

export async function openSnapshotFiles(files: readonly File[]): Promise<void> {
  const texts: FileText[] = [];
  for (const file of files) {
    const decoded = await readText(file, MAX_TOTAL_MB * 2 ** 20);
    if (typeof decoded === 'string') return reportProblem(t('snapshot.error.unreadable', { name: file.name }));
    texts.push({ name: file.name, text: decoded.text });
  }
  if (texts.length > 0) await openSnapshotTexts(texts);
}

/** Offers to copy files that were opened in the editor. */
export function offerSnapshot(files: readonly FileText[]): void {
  notifyUntilRead({
    kind: 'done',
    text: t('snapshot.offer', { name: files[0]?.name ?? '' }),
    action: { label: t('watch.copy'), run: () => void openSnapshotTexts(files).catch(reportFailure) },
  });
}

/** Copies the cluster that `wheelhouse watch` shows. */
export async function openWatchedCluster(pod: string): Promise<OpenOutcome> {
  const response = await fetch(SNAPSHOT_PATH).catch(() => undefined);
  const isServed = response?.ok === true && response.headers.get('Content-Type') === 'application/json';
  const text = isServed ? await response.text().catch(() => undefined) : undefined;
  if (text === undefined) reportProblem(t('snapshot.error.notServed'));
  else await openSnapshot({ name: t('snapshot.realCluster'), text }, pod);
  return text === undefined ? 'failed' : 'opened';
}
