// Makes each picture one stop for Tab, and moves the focus inside it with the arrow keys.
//
// Left and Right follow the order of the document, in which a card's buttons come after it, so they reach everything. Up and Down go to the
// nearest control on screen. A click does not give the arrows to the picture: they go on stepping playback.
import { type RefObject, useEffect } from 'react';
import { listShortcuts } from '../kit/shortcuts.ts';

listShortcuts([
  { group: 'picture', keys: ['←', '→'], text: 'nextInPicture' },
  { group: 'picture', keys: ['↑', '↓'], text: 'aboveInPicture' },
  { group: 'picture', keys: ['Home', 'End'], text: 'firstInPicture' },
]);

const PICTURE = '[data-diagram], .react-flow';
/** Fields and sliders need the arrows, so they remain stops of their own. So do the buttons of a form or a table. */
const CONTROL = ':is(button, a[href], summary, [role=button]):not(:disabled, :is(form, table, [role=dialog]) *)';
const KEYS: ReadonlySet<string> = new Set(['ArrowLeft', 'ArrowRight', 'ArrowUp', 'ArrowDown', 'Home', 'End']);
/** How much more a sideways distance counts than a vertical one, so that Up and Down stay in their column. */
const SIDEWAYS_WEIGHT = 3;

const controlsOf = (picture: Element): readonly HTMLElement[] => [...picture.querySelectorAll<HTMLElement>(CONTROL)];

const isShown = (control: Element): boolean =>
  control.getClientRects().length > 0 && getComputedStyle(control).visibility === 'visible' && !control.closest('[inert]');

const middleY = ({ top, bottom }: DOMRect): number => (top + bottom) / 2;

function distance(from: DOMRect, to: DOMRect): number {
  const sidewaysGap = Math.max(0, to.left - from.right, from.left - to.right);
  return Math.abs(middleY(to) - middleY(from)) + SIDEWAYS_WEIGHT * sidewaysGap;
}

function findNearest(controls: readonly HTMLElement[], from: DOMRect): HTMLElement | undefined {
  const measured = controls.map((control) => ({ control, away: distance(from, control.getBoundingClientRect()) }));
  return measured.toSorted((a, b) => a.away - b.away)[0]?.control;
}

function findTarget(key: string, current: HTMLElement, controls: readonly HTMLElement[]): HTMLElement | undefined {
  if (key === 'Home') return controls[0];
  if (key === 'End') return controls.at(-1);
  if (key === 'ArrowLeft') return controls[controls.indexOf(current) - 1];
  if (key === 'ArrowRight') return controls[controls.indexOf(current) + 1];

  const from = current.getBoundingClientRect();
  const ahead = controls.filter((control) => {
    const y = middleY(control.getBoundingClientRect());
    return key === 'ArrowUp' ? y < from.top : y > from.bottom;
  });
  return findNearest(ahead, from);
}

/** Returns a picture's controls and the boxes around them, because a browser also stops at a box that scrolls. */
function possibleStops(picture: Element): ReadonlySet<Element> {
  const outside = (picture.closest('[data-canvas]') ?? picture).parentElement;
  const stops = new Set<Element>();
  for (const control of controlsOf(picture))
    for (let each: Element | null = control; each && each !== outside; each = each.parentElement) stops.add(each);
  return stops;
}

interface KeyboardFocus {
  readonly control: HTMLElement;
  readonly picture: Element;
  /** Where the control was when it got the focus. */
  readonly box: DOMRect;
}

class PictureKeys {
  private readonly region: HTMLElement;
  /** The control at which Tab enters each picture again. */
  private readonly lastFocused = new WeakMap<Element, HTMLElement>();
  /** The elements whose `tabindex` is replaced during a press of Tab, each with its own value. */
  private readonly ownTabIndexes = new Map<Element, string | null>();
  private readonly removals = new MutationObserver(() => this.recoverFocus());
  private clicked: Element | null = null;
  private focus: KeyboardFocus | undefined;

  constructor(region: HTMLElement) {
    this.region = region;
  }

  /** Listens until the signal aborts. */
  listen(signal: AbortSignal): void {
    addEventListener('keydown', (event) => event.key === 'Tab' && this.leaveOneStop(), { signal, capture: true });
    for (const type of ['keyup', 'blur']) addEventListener(type, () => this.restoreStops(), { signal });
    addEventListener('focusin', ({ target }) => this.noteFocus(target), { signal });
    addEventListener('pointerdown', ({ target }) => this.noteClick(target), { signal, capture: true });
    // The document hears a key after the picture's own handlers, and before playback, which listens on the window.
    document.addEventListener('keydown', (event) => this.moveFocus(event), { signal });
    signal.addEventListener('abort', () => this.removals.disconnect());
  }

  /** Takes all controls but one out of the tab order, for one press of Tab. A picture that plays then needs no upkeep. */
  private leaveOneStop(): void {
    this.restoreStops();
    this.clicked = null;
    this.noteFocus(null);

    for (const picture of this.region.querySelectorAll(PICTURE)) {
      const last = this.lastFocused.get(picture);
      const stop = last?.matches(CONTROL) && isShown(last) ? last : controlsOf(picture).find(isShown);
      if (!stop) continue;

      for (const each of possibleStops(picture)) {
        if (!this.ownTabIndexes.has(each)) this.ownTabIndexes.set(each, each.getAttribute('tabindex'));
        each.setAttribute('tabindex', each === stop ? '0' : '-1');
      }
    }
  }

  private restoreStops(): void {
    for (const [element, tabIndex] of this.ownTabIndexes) {
      if (tabIndex === null) element.removeAttribute('tabindex');
      else element.setAttribute('tabindex', tabIndex);
    }
    this.ownTabIndexes.clear();
  }

  private noteClick(target: EventTarget | null): void {
    if (target instanceof Element && target.closest(PICTURE)) this.clicked = target.closest(CONTROL);
    this.noteFocus(null);
  }

  private noteFocus(control: EventTarget | null): void {
    this.focus = undefined;
    this.removals.disconnect();
    if (!(control instanceof HTMLElement) || !control.matches(CONTROL)) return;
    const picture = control.closest(PICTURE);
    if (!picture || !this.region.contains(picture)) return;

    this.lastFocused.set(picture, control);
    if (control === this.clicked) return;
    this.clicked = null;
    this.focus = { control, picture, box: control.getBoundingClientRect() };
    this.removals.observe(picture, { childList: true, subtree: true });
  }

  /** A control loses the focus when it is moved in the document or removed. It gets it back, or else the nearest control does. */
  private recoverFocus(): void {
    if (!this.focus || document.activeElement !== document.body) return;
    const { control, picture, box } = this.focus;
    const shown = controlsOf(picture).filter(isShown);
    (shown.includes(control) ? control : findNearest(shown, box))?.focus({ preventScroll: true });
  }

  private moveFocus(event: KeyboardEvent): void {
    const hasModifier = event.shiftKey || event.altKey || event.ctrlKey || event.metaKey;
    if (!KEYS.has(event.key) || hasModifier || event.defaultPrevented) return;
    this.recoverFocus();
    if (!this.focus || this.focus.control !== document.activeElement) return;

    event.stopPropagation();
    const target = findTarget(event.key, this.focus.control, controlsOf(this.focus.picture).filter(isShown));
    // Past the last control, the key scrolls the picture.
    if (!target) return;
    event.preventDefault();
    target.focus();
  }
}

/** Applies to every picture inside the region, also to those that come later. */
export function usePictureKeys(region: RefObject<HTMLElement | null>): void {
  useEffect(() => {
    const listening = new AbortController();
    if (region.current) new PictureKeys(region.current).listen(listening.signal);
    return () => listening.abort();
  }, [region]);
}
