// Tracks which of the presenter's tools are open.
import { create } from 'zustand';
import { onModeEnd } from '#app/state/mode.ts';

/** The id of the lines and the output above a demo's picture. */
export const EXCERPT_ID = 'demo-excerpt';

interface DemoPanels {
  /** `offer` is the list of demos beside an empty cluster, which leaves the page usable. */
  readonly dialog: 'offer' | 'chapters' | 'qr' | undefined;
  readonly spotlight: boolean;
  readonly isBlank: boolean;
  readonly notesWindow: Window | undefined;
  /** The chapter's lines with the present values of its knobs. */
  readonly knobLines?: string | undefined;
}

export const useDemoPanels = create<DemoPanels>()(() => ({ dialog: undefined, spotlight: false, isBlank: false, notesWindow: undefined }));

export function showDemoDialog(dialog: DemoPanels['dialog']): void {
  useDemoPanels.setState({ dialog });
}

export function showSpotlight(spotlight: boolean): void {
  useDemoPanels.setState({ spotlight });
}

export function blankScreen(isBlank: boolean): void {
  useDemoPanels.setState({ isBlank });
}

export function showKnobLines(knobLines: string | undefined): void {
  useDemoPanels.setState({ knobLines });
}

export function setNotesWindow(notesWindow: Window | undefined): void {
  useDemoPanels.setState({ notesWindow });
}

for (const mode of ['demo', 'reading'] as const) onModeEnd(mode, () => showSpotlight(false));
