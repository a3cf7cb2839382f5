/** Where menus and tooltips are drawn: inside the page's main landmark, so that screen readers find them in it. */
export const OVERLAYS_ID = 'overlays';

/** Returns the overlay container. Without the page's frame it is null, and the body is used. */
export function overlays(): HTMLElement | null {
  return document.getElementById(OVERLAYS_ID);
}
