// Decides which cards are highlighted: the selected one, and those involved in the current story step.
import { useSelection } from '../../state/selection.ts';
import { useWorld } from '../../state/store.ts';

export function useSelectedKey(): string | undefined {
  return useSelection(({ selection }) => (selection?.type === 'object' ? selection.key : undefined));
}

export function useIsSelected(key: string): boolean {
  return useSelection(({ selection }) => selection?.type === 'object' && selection.key === key);
}

export function useIsInFocus(key: string): boolean {
  return useWorld(({ story }) => story?.step.focus.includes(key) ?? false);
}
