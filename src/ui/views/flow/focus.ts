import { useMemo } from 'react';
import { kindOf } from '../../../base/actor-id.ts';
import type { Mark, MarkStore } from '../../../view/mark-store.ts';
import { useSelection } from '../../../state/selection.ts';
import { useWorld } from '../../../state/store.ts';
import type { Flight } from '../../../state/store.ts';
import { useLayout } from '../../frame/layout.ts';

/** What the current beat is about: its messages and the actors at their ends. Everything else steps back. */
export interface Focus {
  readonly active: boolean;
  readonly marks: readonly Mark[];
  readonly actors: ReadonlySet<string>;
}

const NOTHING: Focus = { active: false, marks: [], actors: new Set() };
/** Who receives faults and new nodes: no place on the stage that the eye could be led to. */
const MACHINES = 'cluster';
const MARKS_MAX = 64;
/** Beats shorter than this are a blur: stepping everything else back would only flicker. */
const FOCUS_MS = 150;

/** The messages of a beat that have a place on the stage. */
export function marksOf({ ids }: Flight, marks: MarkStore): readonly Mark[] {
  return ids
    .slice(-MARKS_MAX)
    .map((id) => marks.byId(id))
    .filter((mark) => mark !== undefined)
    .filter(({ to }) => to !== MACHINES);
}

export function useFocus(): Focus {
  const flight = useWorld((state) => state.flight);
  const marks = useWorld((state) => state.marks);
  return useMemo(() => {
    if (!flight) return NOTHING;
    const found = marksOf(flight, marks);
    const actors = new Set(found.flatMap((mark) => [mark.from, mark.to, kindOf(mark.from), kindOf(mark.to)]));
    return found.length > 0 ? { active: flight.durationMs >= FOCUS_MS, marks: found, actors } : NOTHING;
  }, [flight, marks]);
}

/** Whether an actor (by id or by kind) is at an end of the current beat, or steps back for it; undefined without one. */
export function useStanding(actor: string): 'now' | 'back' | undefined {
  const focus = useFocus();
  if (!focus.active) return undefined;
  return focus.actors.has(actor) ? 'now' : 'back';
}

/** The key or the actor that the inspector is open on. */
export function useInspected(): string | undefined {
  const isOpen = useLayout((state) => state.inspectorOpen);
  const selection = useSelection((state) => state.selection);
  if (!isOpen || !selection || selection.type === 'message') return undefined;
  return selection.type === 'object' ? selection.key : selection.actor;
}
