// The panel components, each loaded when it is first shown.
import { lazyComponent } from './shared/lazy.tsx';
import type { PanelSlots } from './frame/panel-slots.ts';

export const panelSlots: PanelSlots = {
  terminal: lazyComponent(async () => (await import('./terminal/TerminalPanel.tsx')).TerminalPanel),
  narrator: lazyComponent(async () => (await import('./narrator/Narrator.tsx')).Narrator),
  inspector: lazyComponent(async () => (await import('./inspector/Inspector.tsx')).Inspector),
  timeline: lazyComponent(async () => (await import('./timeline/Timeline.tsx')).Timeline),
};
