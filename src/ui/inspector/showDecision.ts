import { openScheduling } from '../../state/scheduling.ts';
import type { SchedulingPlace } from '../../state/scheduling.ts';
import { closeInspector } from '../frame/layout.ts';

/** Opens a decision; the inspector would lie over it. */
export function showDecision(place: Partial<SchedulingPlace>): void {
  closeInspector();
  openScheduling(place);
}
