// The panel components, each loaded when it is first shown.
import { later } from './shared/later.tsx';
import type { Places } from './frame/places.ts';

export const places: Places = {
  terminal: later(async () => (await import('./terminal/TerminalPanel.tsx')).TerminalPanel),
  narrator: later(async () => (await import('./narrator/Narrator.tsx')).Narrator),
  inspector: later(async () => (await import('./inspector/Inspector.tsx')).Inspector),
  timeline: later(async () => (await import('./timeline/Timeline.tsx')).Timeline),
};
