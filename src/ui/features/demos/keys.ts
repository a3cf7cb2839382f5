// Handles the presenter's keys. A presentation remote sends PageDown and PageUp.
import { useDemo } from '../../../state/demo.ts';
import { useWorld } from '../../../state/store.ts';
import { isImeKey } from '../../kit/ime.ts';
import { usePreferences } from '../../kit/preferences.ts';
import { isTyping, listShortcuts } from '../../kit/shortcuts.ts';
import { currentChapters } from '../../actions/demos/chapters.ts';
import { showSpotlight, useDemoPanels } from '../../actions/demos/panels.ts';
import { nextStop, previousStop, returnToDemo } from '../../actions/demos/present.ts';

listShortcuts([
  { group: 'demo', keys: ['PageDown'], text: 'nextStop' },
  { group: 'demo', keys: ['PageUp'], text: 'previousStop' },
  { group: 'demo', keys: ['R'], text: 'returnToDemo' },
  { group: 'demo', keys: ['S'], text: 'spotlight' },
]);

/** Whether PageDown and PageUp navigate the demo instead of scrolling the focused element. */
function takesPageKeys(target: Element | undefined): boolean {
  const { marks, prepared } = useDemo.getState().demo;
  if (!prepared && currentChapters().length === 0) return false;
  if (usePreferences.getState().presenter || target?.tagName === 'SELECT') return true;
  return !isTyping(target ?? null) && (marks.length > 0 || !target?.closest('#panel-inspector, #panel-terminal, #panel-lesson'));
}

function actionOf(key: string, target: Element | undefined): (() => unknown) | undefined {
  if (key === 'PageDown' || key === 'PageUp') return takesPageKeys(target) ? (key === 'PageDown' ? nextStop : previousStop) : undefined;
  if (isTyping(target ?? null)) return undefined;
  const { demo, stop } = useDemo.getState();
  if (key.toLowerCase() === 'r' && (stop || demo.prepared)) return returnToDemo;
  return key.toLowerCase() === 's' ? () => showSpotlight(!useDemoPanels.getState().spotlight) : undefined;
}

/** Listen in the capture phase, so that presenter mode takes the keys before the editor and the terminal do. */
export function handleDemoKey(event: KeyboardEvent): void {
  if (event.ctrlKey || event.metaKey || event.altKey || event.shiftKey || isImeKey(event)) return;
  const target = event.target instanceof Element ? event.target : undefined;
  if (useWorld.getState().status !== 'ready' || target?.closest('[role=dialog], [role=menu]')) return;
  // Autofill sends keydown events without a key.
  const action = event.key ? actionOf(event.key, target) : undefined;
  if (!action) return;
  event.preventDefault();
  event.stopPropagation();
  if (!event.repeat) action();
}
