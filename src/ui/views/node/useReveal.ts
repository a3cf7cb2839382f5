import { useEffect, useRef } from 'react';
import type { RefObject } from 'react';

/** Scrolls an element into view whenever `reason` changes to a non-empty string. Only the view's own scroll area moves. */
export function useReveal<T extends HTMLElement>(reason: string): RefObject<T | null> {
  const ref = useRef<T>(null);
  useEffect(() => {
    const element = ref.current;
    if (reason === '' || !element) return;
    // scrollIntoView would also scroll a page that embeds this one.
    let area = element.parentElement;
    while (area && getComputedStyle(area).overflowY !== 'auto') area = area.parentElement;
    if (!area) return;
    const [inner, outer] = [element.getBoundingClientRect(), area.getBoundingClientRect()];
    const margin = 8;
    area.scrollTop += Math.min(inner.top - outer.top - margin, Math.max(0, inner.bottom - outer.bottom + margin));
  }, [reason]);
  return ref;
}
