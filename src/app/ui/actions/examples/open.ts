// Opens an example. A file joins the user's own files. A cluster is a new one, and the user's stays in the library.
import '../../kit/texts/examples.ts';
import i18next from 'i18next';
import { type ClusterExample, type Example, type ExampleKind, clusterInputsOf } from '#app/explainers/examples/example.ts';
import { loadExamples } from '#app/explainers/examples/load.ts';
import { useLesson } from '#app/lessons/state.ts';
import { openBoard } from '#app/state/board.ts';
import { useCluster } from '#app/state/clusters/current.ts';
import { type OpenOutcome, createCluster, saveCluster } from '#app/state/clusters/open.ts';
import { type SchedulingTab, leaveScheduling, openScheduling } from '#app/state/scheduling.ts';
import { world } from '#app/state/store.ts';
import { notify } from '../../kit/notices.ts';
import { usePreferences } from '../../kit/preferences.ts';
import { flushEdits, showFile } from '../files/files.ts';
import { filesLoaded } from '../files/persistence.ts';
import { closeInspector, showEditor, showTab } from '../layout.ts';

function openFile({ file }: Example): void {
  const { name, text } = file[usePreferences.getState().language];
  flushEdits();
  showFile(name, text);
}

async function openCluster(example: ClusterExample, tab: SchedulingTab): Promise<void> {
  const { language } = usePreferences.getState();
  closeInspector();
  // The view would otherwise keep an attempt of the previous cluster.
  leaveScheduling();

  const name = i18next.t('clusterName', { ns: 'examples', title: example.title[language] });
  if ((await createCluster(example.config, { origin: 'new', name })) !== 'opened') return;
  const { generation } = useCluster.getState();
  const isOpen = (): boolean => useCluster.getState().generation === generation;

  openFile(example);
  for (const input of clusterInputsOf(example, language)) {
    if (isOpen()) await world.input(input, false);
    if (isOpen()) await world.step('quiet');
  }
  if (isOpen()) await saveCluster('playhead');

  if (!isOpen()) return;
  if (tab === 'board') return openBoard({ hasLanes: true });

  // In a preemption, only the first attempt names the victims.
  openScheduling({ pod: example.pod, number: 1, tab });
}

/** Opens an example by its kind and id, or else tells the user why it cannot. */
async function open(kind: ExampleKind, id: string, beforeOpening: () => unknown, tab: SchedulingTab = 'picture'): Promise<OpenOutcome> {
  const examples = await loadExamples().catch(() => undefined);
  if (!examples) {
    notify(i18next.t('notLoaded', { ns: 'errors' }), { kind: 'problem' });
    return 'notDownloaded';
  }

  const example = examples.find((each) => each.kind === kind && each.id === id);
  if (!example) {
    notify(i18next.t('unknown', { ns: 'examples', id }), { kind: 'problem' });
    return 'failed';
  }

  await beforeOpening();
  await filesLoaded;
  if (example.kind === 'cluster') await openCluster(example, tab);
  else openFile(example);
  return 'opened';
}

/** Opens an example that the user has chosen on the page, and brings its panel to the front. */
export function openChosenExample(kind: ExampleKind, id: string): Promise<OpenOutcome> {
  return open(kind, id, () => (kind === 'file' ? showEditor() : showTab('view')));
}

/** Opens the example of a link. A file belongs among the user's own, so it ends a lesson, as a new cluster does. */
export function openLinkedExample(kind: ExampleKind, id: string, tab?: SchedulingTab): Promise<OpenOutcome> {
  async function endLesson(): Promise<void> {
    if (kind === 'file' && useLesson.getState().lesson) await (await import('../start-lesson.ts')).leaveLesson();
  }

  return open(kind, id, endLesson, tab);
}
