// In a picture with `data-quiet`, an element with `data-secondary` is hidden until its card is pointed at, focused, tapped or selected.
// The Flow view is such a picture. A lesson with `quiet: true` makes every view one, and also hides the elements with `data-control`.
// The rules are in Card.module.css.
import type { MouseEvent } from 'react';
import { useViewRules } from '../actions/useViewRules.ts';

export const useIsQuiet = (): boolean => useViewRules((rules) => rules.isQuiet);

/** Marks the picture and the tapped card, because a touch screen has no hover. The next tap moves the mark. */
export function markTapped({ target, currentTarget: picture }: MouseEvent): void {
  const tapped = target as Element;
  for (const each of [picture, ...picture.querySelectorAll('[data-shape]')]) each.toggleAttribute('data-tapped', each.contains(tapped));
}
