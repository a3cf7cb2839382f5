// The size of the label that stands beside an arrow. ui/diagram/cluster/Arrow.module.css draws it at this size.
import { textWidth } from '../diagram/text-width.ts';
import { FONT_PX } from '../diagram/type-scale.ts';
import type { Size } from './grid.ts';

const LABEL_PX = { height: 24, padding: 11, number: 15 };
/** Chinese letters and their punctuation are as wide as they are high, in every font. */
const FULL_WIDTH = /[\u3000-\u9fff\uff00-\uffef]/g;

export function arrowLabelSize(text: string, hasNumber = false): Size {
  const narrow = text.replace(FULL_WIDTH, '');
  const words = textWidth(narrow, FONT_PX.tightName) + (text.length - narrow.length) * FONT_PX.tightName;
  return { width: Math.ceil(words) + 2 * LABEL_PX.padding + (hasNumber ? LABEL_PX.number : 0), height: LABEL_PX.height };
}
