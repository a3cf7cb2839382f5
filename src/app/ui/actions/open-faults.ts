import { markAppeared } from '#app/state/appeared.ts';
import { FAULTS_BUTTON_ID } from './layout.ts';

/** Brings the Faults button on screen, and opens its menu. */
export function openFaults(): void {
  markAppeared('faults');

  // A menu has no state outside itself, and opens on this key.
  const pressKey = (): void =>
    void document.getElementById(FAULTS_BUTTON_ID)?.dispatchEvent(new KeyboardEvent('keydown', { key: 'ArrowDown', bubbles: true }));
  // The button must be drawn first, and a menu that is closing must have returned the focus.
  requestAnimationFrame(() => setTimeout(pressKey));
}
