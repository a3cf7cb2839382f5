import type { LessonView } from '#app/lessons/lesson.ts';
import { openBoard } from '#app/state/board.ts';
import { editDraft, showController, showEtcdPath } from '#app/state/explorers.ts';
import { RESULT_STEP, openScheduling } from '#app/state/scheduling.ts';
import { select } from '#app/state/selection.ts';
import { useWorld, world } from '#app/state/store.ts';
import { APP_PICTURES, NETWORK_PICTURES, NODE_PICTURES, SECTION_IDS } from '#app/state/view-sections.ts';
import {
  showAppPicture,
  showNamedLayers,
  showNetworkPicture,
  showNodeSection,
  showHostProcesses,
  showSection,
  showSystemNamespaces,
  showView,
} from '#app/state/views.ts';
import { openExplorer } from './open-explorer.ts';
import { openInspector } from './layout.ts';

/** An object's key has three parts, as in `pods/default/web` and `nodes//node-1`; a component's id has at most two. */
const isObjectKey = (id: string): boolean => id.split('/').length > 2;

/** Opens a view with its selection. The inspector opens only if a tab is named. */
export function showLessonView(view: LessonView): void {
  const { name, select: selected, tab, level, section, layers, without, system, explorer, request } = view;
  showView(name);
  showHostProcesses(undefined);
  showNamedLayers(layers, without);
  showNodeSection(NODE_PICTURES.find((id) => id === section) ?? 'processes');
  showAppPicture(APP_PICTURES.find((id) => id === section) ?? 'objects');
  // A lesson that names no picture may ask about hops, so it gets the packet path.
  if (name === 'network') showNetworkPicture(NETWORK_PICTURES.find((id) => id === section) ?? 'path');
  const sectionId = SECTION_IDS.find((id) => id === section);
  if (sectionId) showSection(sectionId);
  if (level && level !== useWorld.getState().level) world.setLevel(level);
  if (system !== undefined) showSystemNamespaces(system);
  if (request) editDraft(request);
  if (explorer === 'etcd') showEtcdPath(selected ?? '');
  if (explorer === 'loop') showController(selected ?? '');
  if (explorer || request) return openExplorer(explorer ?? 'api');
  if (name === 'scheduling' && section === 'board') return openBoard({ hasLanes: true, step: RESULT_STEP });
  if (name === 'scheduling' && selected === undefined) openScheduling();
  if (selected === undefined) return;
  if (name === 'scheduling' && selected.startsWith('pods/')) openScheduling({ pod: selected.slice('pods/'.length) });
  select(isObjectKey(selected) ? { type: 'object', key: selected } : { type: 'component', actor: selected }, tab);
  if (tab) openInspector();
}
