// The entries of the shortcut sheet. A panel registers its keys when its module loads, and handles them itself.
import { create } from 'zustand';
import type en from '#app/i18n/en/shortcuts.ts';

export type ShortcutGroup = keyof (typeof en)['groups'];
export type ShortcutText = Exclude<keyof typeof en, 'groups' | 'title'>;

export interface Shortcut {
  readonly group: ShortcutGroup;
  /** Key combinations such as `Mod+Enter`, with one entry for each alternative. */
  readonly keys: readonly string[];
  /** The key of its description in the `shortcuts` texts. */
  readonly text: ShortcutText;
}

export const useShortcuts = create<{ readonly shortcuts: readonly Shortcut[] }>()(() => ({ shortcuts: [] }));

/** Adds shortcuts to the sheet, replacing any that have the same text. */
export function listShortcuts(added: readonly Shortcut[]): void {
  useShortcuts.setState(({ shortcuts }) => ({
    shortcuts: [...shortcuts.filter((known) => !added.some((next) => next.text === known.text)), ...added],
  }));
}

/** Whether the target is a text input, where letter keys must not trigger shortcuts. */
export function isTyping(target: EventTarget | null): boolean {
  return (
    target instanceof HTMLElement &&
    (target.isContentEditable || /^(INPUT|TEXTAREA|SELECT)$/.test(target.tagName) || target.closest('.monaco-editor') !== null)
  );
}

/** Whether the focus is in a menu, which would close if something else took the focus. */
export function isMenuFocused(): boolean {
  return Boolean(document.activeElement?.closest('[role=menu]'));
}
