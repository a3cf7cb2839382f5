// The demo of the open cluster. It is saved with the session, but the worker knows nothing of it.
import { create } from 'zustand';
import { isQuiet } from '../protocol/index.ts';
import type { SavedDemo, SavedSession } from '../protocol/index.ts';
import type { Cursor } from '../view/story/stops.ts';
import { useCluster } from './clusters/current.ts';
import { useWorld, worker } from './world.ts';

export interface DemoState {
  readonly demo: SavedDemo;
  /** The last stop that was shown, and the playhead's position there. */
  readonly stop: (Cursor & { readonly position: number }) | undefined;
  /** The playhead is on its way to or through the chapter in `stop`. */
  readonly isDriving: boolean;
}

const NO_DEMO: SavedDemo = { marks: [] };

export const useDemo = create<DemoState>()(() => ({ demo: NO_DEMO, stop: undefined, isDriving: false }));

export function loadDemo(demo: SavedDemo = NO_DEMO): void {
  useDemo.setState({ demo, stop: undefined, isDriving: false });
}

export function changeDemo(change: Partial<SavedDemo>): void {
  useDemo.setState(({ demo }) => ({ demo: { ...demo, ...change } }));
}

export function withDemo(session: SavedSession, demo: SavedDemo = useDemo.getState().demo): SavedSession {
  return demo.marks.length > 0 || demo.prepared || demo.title ? { ...session, demo } : session;
}

/** Returns the session as others should get it: without the detour, if there is one. */
export function withoutDetour(session: SavedSession): SavedSession {
  const { demo } = session;
  return demo?.prepared ? withDemo(demo.prepared, { ...demo, prepared: undefined }) : session;
}

/**
 * Call before a change is sent to the worker. If the change would alter a demo that is being presented, or discard chapters that are
 * still to come, the session is set aside and a detour begins.
 */
export function protectDemo(change: 'read' | 'write' | 'undo'): void {
  const { demo, stop } = useDemo.getState();
  const { info, generation } = useCluster.getState();
  if (demo.prepared || info?.lesson || (demo.marks.length === 0 && !stop)) return;
  const { inputs, position, endPosition } = useWorld.getState().model;
  const discardsActions = position < endPosition && inputs.some((given) => given.position >= position && !isQuiet(given.input));
  if (!demo.locked && (change === 'undo' || !discardsActions)) return;
  if (change === 'read' && !discardsActions) return;
  // The worker answers in order, so this resolves before the change does.
  worker()
    .save()
    .then((prepared) => {
      if (useCluster.getState().generation === generation && !useDemo.getState().demo.prepared) changeDemo({ prepared });
    })
    // The change itself reports a worker that has died.
    .catch(() => undefined);
}
