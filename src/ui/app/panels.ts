// The panel components, each loaded when it is first shown.
import { lazyComponent } from '../kit/lazy.tsx';
import type { PanelSlots } from './panel-slots.ts';

export const panelSlots: PanelSlots = {
  terminal: lazyComponent(async () => (await import('../panels/terminal/TerminalPanel.tsx')).TerminalPanel),
  narrator: lazyComponent(async () => (await import('../panels/transport/Narrator.tsx')).Narrator),
  inspector: lazyComponent(async () => (await import('../panels/inspector/Inspector.tsx')).Inspector),
  timeline: lazyComponent(async () => (await import('../panels/transport/Timeline.tsx')).Timeline),
};
