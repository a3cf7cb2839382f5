// Measures text in the diagrams' font.
import { FONT_PX } from './type-scale.ts';

/** Keep in sync with --font-sans and --weight-strong. Names are Latin, so the Chinese fonts do not matter. */
const fontOf = (sizePx: number): string => `600 ${sizePx}px 'Inter Variable', system-ui, sans-serif`;

/** The average width of a letter, as a share of the font's size. */
const LETTER_EM = 0.57;

const context = typeof OffscreenCanvas === 'undefined' ? null : new OffscreenCanvas(1, 1).getContext('2d');

/** Returns the width of a text in the bold letters of a card's name. Outside a browser it is an estimate. */
export function textWidth(text: string, sizePx: number = FONT_PX.text, font = fontOf(sizePx)): number {
  if (!context) return text.length * sizePx * LETTER_EM;

  context.font = font;
  return context.measureText(text).width;
}
