// Opens the inspector or, where a click in the picture offers actions, their menu.
import type { Thing } from '#app/scenes/touch/actions.ts';
import type { Model } from '#app/scenes/model.ts';
import { clearSelection, select, useSelection } from '#app/state/selection.ts';
import { useShown } from '#app/state/shown.ts';
import { closeInspector, openInspector } from './layout.ts';
import { offerActions } from './thing-menu.ts';
import { useViewRules } from './useViewRules.ts';

export function showDetails(thing: Thing): void {
  select(thing);
  openInspector();
}

function inspect(thing: Thing): void {
  if (!offerActions(thing)) showDetails(thing);
}

export const inspectComponent = (actor: string): void => inspect({ type: 'component', actor });

export const inspectObject = (key: string): void => inspect({ type: 'object', key });

export const inspectNode = (name: string): void => inspectObject(`nodes//${name}`);

export function inspectMessage(id: number): void {
  select({ type: 'message', id });
  openInspector();
}

function hasObject({ pods, nodes, objects }: Model, key: string): boolean {
  return objects.has(key) || pods.has(key.replace(/^pods\//, '')) || nodes.has(key.replace('nodes//', ''));
}

/** An audience has no use for the inspector of an object that is gone. Returns a function that stops watching. */
export function closeInspectorWithItsObject(): () => void {
  return useShown.subscribe(({ model }, before) => {
    const { selection } = useSelection.getState();
    if (model === before.model || selection?.type !== 'object' || !useViewRules.getState().offersActions) return;
    if (!hasObject(before.model, selection.key) || hasObject(model, selection.key)) return;

    clearSelection();
    closeInspector();
  });
}
