import { useEffect } from 'react';

/** With less of the window visible than this, the rest is under an on-screen keyboard. */
const KEYBOARD_BELOW = 0.8;

/** Publishes the part of the window that an on-screen keyboard leaves free. Mobile browsers do not resize the page for it. */
export function useKeyboardRoom(): void {
  useEffect(() => {
    const viewport = globalThis.visualViewport;
    if (!viewport) return undefined;
    const root = document.documentElement;
    const update = (): void => {
      // A pinch also shrinks the visible part.
      const isOpen = viewport.scale < 1.01 && viewport.height < root.clientHeight * KEYBOARD_BELOW;
      root.toggleAttribute('data-keyboard', isOpen);
      root.style.setProperty('--visible-top', `${viewport.offsetTop}px`);
      root.style.setProperty('--visible-height', `${viewport.height}px`);
    };
    const listening = new AbortController();
    for (const type of ['resize', 'scroll']) viewport.addEventListener(type, update, { signal: listening.signal });
    return () => {
      listening.abort();
      root.removeAttribute('data-keyboard');
    };
  }, []);
}
