// The sizes at which the page changes its layout. The script in index.html uses them too, so this module imports nothing.

/** Keep in sync with the style sheets. */
export const PHONE = '(max-width: 699px)';
export const COARSE = '(pointer: coarse)';
export const TABBED = [
  PHONE,
  '(orientation: portrait) and (max-width: 899px)',
  `(orientation: portrait) and (max-width: 1099px) and ${COARSE}`,
  `(max-height: 479px) and ${COARSE}`,
].join();

/** Below this width in px, menus replace fields and presenter mode scales less. Keep in sync with tokens.css. */
const SMALL_BELOW = 1240;
export const SMALL = `(max-width: ${SMALL_BELOW - 1}px)`;

/** The minimum width of a view's landscape layout. */
const LANDSCAPE_FROM_PX = 590;

export const isPortraitSize = (width: number, height: number): boolean => width < LANDSCAPE_FROM_PX || height > width;
