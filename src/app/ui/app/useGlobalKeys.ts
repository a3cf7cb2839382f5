// Shortcuts that work anywhere on the page. A panel overrides one by calling preventDefault first.
import { useEffect } from 'react';
import { SEAT_PANEL_ID } from '#app/state/seat.ts';
import { handleDemoKey } from '../features/demos/keys.ts';
import { showSpotlight } from '../actions/demos/panels.ts';
import { setPreference, usePreferences } from '../kit/preferences.ts';
import { isImeKey } from '../kit/ime.ts';
import { isTyping, listShortcuts } from '../kit/shortcuts.ts';
import { closeInspector, focusStage, PANEL_IDS, showHelp, showSearch, toggleTool, TOP_BAR_ID } from '../actions/layout.ts';

listShortcuts([
  { group: 'page', keys: ['?'], text: 'help' },
  { group: 'page', keys: ['Esc'], text: 'stage' },
  { group: 'page', keys: ['Mod+K'], text: 'search' },
  { group: 'page', keys: ['F6'], text: 'nextPanel' },
  { group: 'page', keys: ['Shift+F6'], text: 'previousPanel' },
  { group: 'page', keys: ['Mod+B'], text: 'foldEditor' },
  { group: 'page', keys: ['Ctrl+`'], text: 'terminal' },
  { group: 'page', keys: ['Mod+Shift+P', 'Alt+Shift+P'], text: 'presenter' },
]);

/** Moves the focus to the panel after (or before) the one that has it. */
function cyclePanels(step: 1 | -1): void {
  const panels = [TOP_BAR_ID, SEAT_PANEL_ID, ...Object.values(PANEL_IDS)]
    .map((id) => document.getElementById(id))
    .filter((panel) => panel !== null && !panel.closest('[inert]'));
  const current = panels.findIndex((panel) => panel?.contains(document.activeElement));
  const next = current === -1 ? (step === 1 ? 0 : panels.length - 1) : (current + step + panels.length) % panels.length;
  const panel = panels[next];
  const start = panel?.querySelector<HTMLElement>('[data-panel-start]');
  (start ?? panel)?.focus();
}

/** Firefox reserves Mod+Shift+P for a private window, so Alt+Shift+P works too. */
function isPresenterShortcut({ key, code, shiftKey, altKey, ctrlKey, metaKey }: KeyboardEvent): boolean {
  // Option on a Mac and non-Latin layouts produce a different character, so fall back to the physical key.
  const isP = /^[ -~]$/.test(key) ? key.toLowerCase() === 'p' : code === 'KeyP';
  // Windows reports AltGr as Ctrl+Alt.
  return isP && shiftKey && altKey !== (ctrlKey || metaKey);
}

function handle(event: KeyboardEvent): boolean {
  const mod = event.ctrlKey || event.metaKey;
  if (event.key === 'Escape') {
    closeInspector();
    showSpotlight(false);
    focusStage();
    return true;
  }
  if (event.key === 'F6') {
    cyclePanels(event.shiftKey ? -1 : 1);
    return true;
  }
  if (mod && !event.shiftKey && event.key.toLowerCase() === 'b') {
    toggleTool('editor');
    return true;
  }
  // Match the physical key: on many layouts the backtick is a dead key.
  if (event.ctrlKey && event.code === 'Backquote') {
    toggleTool('terminal');
    return true;
  }
  if (isPresenterShortcut(event)) {
    setPreference('presenter', !usePreferences.getState().presenter);
    return true;
  }
  if (event.key === '?' && !mod && !isTyping(event.target)) {
    showHelp(true);
    return true;
  }
  return false;
}

/** A tooltip consumes Esc to close itself. If nothing else is open, Esc should still focus the stage. */
function onlyTooltipOpen(): boolean {
  return document.querySelector('[role=tooltip]') !== null && document.querySelector('[role=dialog], [role=menu]') === null;
}

export function useGlobalKeys(): void {
  useEffect(() => {
    let claimedByTooltip = false;
    const before = (event: KeyboardEvent): void => {
      claimedByTooltip = event.key === 'Escape' && onlyTooltipOpen();
      handleDemoKey(event);
      // Handle Mod+K before the editor treats it as the start of a chord.
      if ((event.ctrlKey || event.metaKey) && !event.shiftKey && !event.altKey && event.key.toLowerCase() === 'k') {
        showSearch(true);
        event.preventDefault();
        event.stopPropagation();
      }
    };
    const onKeyDown = (event: KeyboardEvent): void => {
      const free = !event.defaultPrevented || claimedByTooltip;
      if (free && !isImeKey(event) && handle(event)) event.preventDefault();
    };
    globalThis.addEventListener('keydown', before, { capture: true });
    globalThis.addEventListener('keydown', onKeyDown);
    return () => {
      globalThis.removeEventListener('keydown', before, { capture: true });
      globalThis.removeEventListener('keydown', onKeyDown);
    };
  }, []);
}
