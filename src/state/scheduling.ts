import { create } from 'zustand';

/**
 * Selects the attempt in the scheduling view, by message id or by the pod's attempt number. Defaults to the pod's latest attempt or,
 * without a pod, the latest overall.
 */
export interface SchedulingPlace {
  readonly pod: string;
  readonly messageId: number;
  readonly number: number;
  readonly tab: SchedulingTab;
}
export type SchedulingTab = 'picture' | 'steps' | 'pending' | 'whatIf' | 'history' | 'configuration';

interface SchedulingState {
  readonly open: boolean;
  /** Shown beside the stage instead of replacing it. */
  readonly beside: boolean;
  readonly place: SchedulingPlace;
  /** The attempt's current or initial step; -1 for the step at which the decision is known. */
  readonly step: number;
}

export const useScheduling = create<SchedulingState>(() => ({
  open: false,
  beside: false,
  place: { pod: '', messageId: 0, number: 0, tab: 'picture' },
  step: -1,
}));

/** Returns the tab to open: the picture, unless the user is already in Details. */
function defaultTab(): SchedulingTab {
  const { open, place } = useScheduling.getState();
  return open && place.tab !== 'picture' ? 'steps' : 'picture';
}

/** Opens the view on a pod (`namespace/name`) and one of its attempts. */
export function openScheduling({ pod = '', messageId = 0, number = 0, tab = defaultTab() }: Partial<SchedulingPlace> = {}): void {
  useScheduling.setState({ open: true, place: { pod, messageId, number, tab } });
}

export function closeScheduling(): void {
  useScheduling.setState({ open: false, beside: false });
}

export function showBeside(beside: boolean): void {
  useScheduling.setState({ beside });
}

export function showSchedulingTab(tab: SchedulingTab): void {
  useScheduling.setState(({ place }) => ({ place: { ...place, tab } }));
}
