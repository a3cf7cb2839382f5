// Decides which cards are highlighted: those that the current story step, the last read or the browser's last visit is about, and the
// selected one.
import { useShown } from '#app/state/shown.ts';
import { useIsListed } from '#app/state/last-read.ts';
import { useSelection } from '#app/state/selection.ts';
import { useIsOnLitPath } from '#app/state/visit-path.ts';
import { useLayout } from '../actions/layout.ts';
import { useIsSubject } from '../actions/useViewRules.ts';

export type Highlight = 'now' | 'selected' | 'refused' | 'faint';

/** A colour with a meaning. `identity` is the colour of the nearest workload. */
export type Tone = 'now' | 'good' | 'warn' | 'bad' | 'soft' | 'identity';

/** Whether the inspector is open on this object key or actor, or the editor's cursor is in its manifest. */
export function useIsInspected(id: string | undefined): boolean {
  const isSelected = useSelection(({ selection }) =>
    selection?.type === 'object' ? selection.key === id : selection?.type === 'component' && selection.actor === id,
  );
  const isOpen = useLayout(({ inspectorOpen }) => isSelected && inspectorOpen);
  return useSelection(({ fromEditor }) => isSelected && fromEditor) || isOpen;
}

/** Returns the highlight of an object by its key, such as `pods/default/web-0`. */
export function useObjectHighlight(key: string | undefined): 'now' | 'selected' | undefined {
  // A motion of the Cluster view marks the targets of its own cues.
  const isNow = useShown(({ story, snapshot }) => key !== undefined && !snapshot?.cluster && (story?.focus.includes(key) ?? false));
  const isSelected = useIsInspected(key);
  const isEmphasised = useIsSubject(key);
  const isVisited = useIsOnLitPath(key);
  const isListed = useIsListed(key);
  if (isNow || isEmphasised) return 'now';
  return isSelected ? 'selected' : isVisited || isListed ? 'now' : undefined;
}

/** Returns the attributes that draw a highlight. The canvas keeps elements with `data-subject` in sight. */
export function highlightAttributes(highlight: Highlight | undefined): Readonly<Record<string, string | undefined>> {
  return { 'data-highlight': highlight, 'data-subject': highlight === 'faint' ? undefined : highlight };
}

/** The tones of the outcomes of a request's stages. */
export const OUTCOME_TONES: Readonly<Record<string, Tone>> = { passed: 'now', changed: 'now', refused: 'bad', waiting: 'warn' };
