// Finds the place to which the log scrolls for the long output of a sheet's command.
import { openingOffset } from '#app/terminal/opening-line.ts';
import type { Entry } from '../../actions/terminal/log.ts';

const LINE_MARGIN_PX = 2;

/** Returns the distance of a character from the top of the window. */
function topOfCharacter(element: Element, offset: number): number | undefined {
  const texts = document.createTreeWalker(element, NodeFilter.SHOW_TEXT);
  let left = offset;
  for (let node = texts.nextNode(); node; node = texts.nextNode()) {
    const length = node.textContent?.length ?? 0;
    if (left < length) {
      const range = document.createRange();
      range.setStart(node, left);
      range.setEnd(node, left + 1);
      return range.getBoundingClientRect().top;
    }
    left -= length;
  }
  return undefined;
}

/** Returns undefined if the log should show its end, as for a typed command, a running one or an error. */
export function openingScrollTop(scroller: HTMLElement, entry: Entry | undefined): number | undefined {
  const element = scroller.querySelector('[role=log]')?.lastElementChild;
  if (entry?.printed === undefined || entry.state !== 'ended' || !element) return undefined;
  if (entry.said.some(({ exitCode, follows }) => exitCode !== 0 || follows)) return undefined;

  const output = element.querySelector('pre');
  const offset = openingOffset(output?.textContent ?? '', entry.printed);
  const lineTop = output && offset > 0 ? topOfCharacter(output, offset) : undefined;
  // The command may stay above its output.
  const top =
    lineTop === undefined ? element.getBoundingClientRect().top : lineTop - (element.firstElementChild?.clientHeight ?? 0) - LINE_MARGIN_PX;
  return top - scroller.getBoundingClientRect().top + scroller.scrollTop;
}
