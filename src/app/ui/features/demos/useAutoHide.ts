import { useEffect } from 'react';
import { clickerDirection } from '../../actions/demos/clicker-keys.ts';
import { TOP_BAR_ID } from '../../actions/layout.ts';

const POINTER_IDLE_MS = 2_500;

/** Sets `data-controls` on the root while the pointer moves or the keyboard is in a control that a presented demo hides. */
export function useAutoHide(): void {
  useEffect(() => {
    const control = new AbortController();
    const options = { signal: control.signal, capture: true };
    let timer = 0;
    let hasKeyboard = false;
    const show = (isShown: boolean): void => void document.documentElement.toggleAttribute('data-controls', isShown);
    const onPointer = (): void => {
      show(true);
      clearTimeout(timer);
      timer = window.setTimeout(() => show(hasKeyboard), POINTER_IDLE_MS);
    };
    const onFocus = (): void => {
      const focused = document.activeElement;
      const isByKeyboard = focused?.matches(':focus-visible') ?? false;
      hasKeyboard = isByKeyboard && Boolean(focused?.closest(`[data-auto-hide], [data-no-export], #${TOP_BAR_ID}`));
      if (isByKeyboard) show(hasKeyboard);
    };
    // The clicker hides the controls even if one of them still has the focus.
    const onKey = (event: KeyboardEvent): void => {
      if (!clickerDirection(event)) return;
      hasKeyboard = false;
      show(false);
    };
    addEventListener('pointermove', onPointer, options);
    addEventListener('pointerdown', onPointer, options);
    addEventListener('focusin', onFocus, options);
    addEventListener('keydown', onKey, options);
    return () => {
      control.abort();
      clearTimeout(timer);
      show(false);
    };
  }, []);
}
