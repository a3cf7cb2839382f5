// The additions to the lanes while a reader tries a knob: an earlier try for comparison, and the quantities that the goal limits.
import { create } from 'zustand';
import type { LayoutOptions } from '#app/scenes/lanes/layout.ts';

type KnobLanes = Pick<LayoutOptions, 'earlier' | 'goal'>;

export const useKnobLanes = create<KnobLanes>()(() => ({}));

export function showInLanes(additions: KnobLanes): void {
  useKnobLanes.setState(additions, true);
}
