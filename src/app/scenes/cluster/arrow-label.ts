// The size of the label that stands beside an arrow. ui/diagram/cluster/Arrow.module.css draws it at this size.
import { textWidth } from '../diagram/text-width.ts';
import { FONT_PX } from '../diagram/type-scale.ts';
import type { Size } from './grid.ts';

const LABEL_PX = { height: 24, padding: 11, number: 15 };
/** Chinese letters and their punctuation are as wide as they are high, in every font. */
const FULL_WIDTH = /[\u3000-\u9fff\uff00-\uffef]/g;

/** Returns the width of bold words in either language. */
export function wordsWidth(text: string, sizePx: number): number {
  const narrow = text.replace(FULL_WIDTH, '');
  return Math.ceil(textWidth(narrow, sizePx) + (text.length - narrow.length) * sizePx);
}

export function arrowLabelSize(text: string, hasNumber = false): Size {
  const words = wordsWidth(text, FONT_PX.tightName);
  return { width: words + 2 * LABEL_PX.padding + (hasNumber ? LABEL_PX.number : 0), height: LABEL_PX.height };
}
