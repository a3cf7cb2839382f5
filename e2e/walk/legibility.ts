/** Finds text that a student cannot read: covered, cut, off the screen or too small. */
import type { Page } from '@playwright/test';

export interface Finding {
  readonly fault: 'covered' | 'cut' | 'off-screen' | 'too small';
  readonly text: string;
  /** Whether the text is the task, the caption, a demo's title or in a card that the current step is about. */
  readonly isSubject: boolean;
}

interface Box {
  readonly left: number;
  readonly top: number;
  readonly right: number;
  readonly bottom: number;
}

/** One text node, with a box for each of its lines. */
interface Run {
  readonly element: Element;
  readonly text: string;
  readonly lines: readonly Box[];
}

const WORDS = '[data-testid=lesson], [data-testid=narrator], [data-testid=demo-strip], [data-testid=demo-footer]';
const SELECTORS = { scope: `${WORDS}, #view-panel`, subject: `${WORDS}, [data-subject]` };

// The functions from here to `inspectPage` run in the page, so they use nothing else from this file.

function overlap(a: Box, b: Box): Box {
  return {
    left: Math.max(a.left, b.left),
    top: Math.max(a.top, b.top),
    right: Math.min(a.right, b.right),
    bottom: Math.min(a.bottom, b.bottom),
  };
}

function areaOf({ left, top, right, bottom }: Box): number {
  return Math.max(0, right - left) * Math.max(0, bottom - top);
}

/** Returns the drawn text in the scope. A line's box is narrowed to the height of its letters. */
function textRuns(scope: string): readonly Run[] {
  const runs: Run[] = [];
  const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
  for (let node = walker.nextNode(); node; node = walker.nextNode()) {
    const [element, text] = [node.parentElement, node.textContent?.trim() ?? ''];
    if (text === '' || !element?.closest(scope) || !element.checkVisibility({ opacityProperty: true, visibilityProperty: true })) continue;
    const range = document.createRange();
    range.selectNodeContents(node);
    const lines = [...range.getClientRects()]
      .filter(({ width }) => width > 2)
      .map(({ left, top, right, bottom, height }) => ({
        left: left + 1,
        right: right - 1,
        top: top + height / 5,
        bottom: bottom - height / 5,
      }));
    if (lines.length > 0) runs.push({ element, text, lines });
  }
  return runs;
}

/** Returns the area in which an element can be seen, and the area that its own card allows, which no scrolling or panning changes. */
function windowsOf(element: Element): { readonly seen: Box; readonly own: Box } {
  let own: Box = { left: -1e9, top: -1e9, right: 1e9, bottom: 1e9 };
  let seen = own;
  let isMovable = false;
  for (let parent: Element | null = element; parent && parent !== document.body; parent = parent.parentElement) {
    const { overflow, display } = getComputedStyle(parent);
    isMovable ||= /auto|scroll/.test(overflow) || parent.matches('.react-flow, #view-panel');
    if (overflow === 'visible' || display === 'inline' || display === 'contents') continue;
    seen = overlap(seen, parent.getBoundingClientRect());
    if (!isMovable) own = seen;
  }
  return { own, seen: overlap(seen, { left: 0, top: 0, right: innerWidth, bottom: innerHeight }) };
}

/** Returns the size of the letters on the screen, after every transform. */
function sizePx(element: Element): number {
  const size = Number.parseFloat(getComputedStyle(element).fontSize);
  if (element instanceof SVGGraphicsElement) return size * (element.getScreenCTM()?.a ?? 1);
  let scale = element.currentCSSZoom;
  for (let parent: Element | null = element; parent; parent = parent.parentElement) {
    const style = getComputedStyle(parent);
    const { a, b } = new DOMMatrix(style.transform);
    scale *= Math.hypot(a, b) * (Number.parseFloat(style.scale) || 1);
  }
  return size * scale;
}

/** Whether a filled element lies on top of a line, or other text runs into it. */
function isCovered({ element }: Run, line: Box, others: readonly Run[]): boolean {
  const isFilled = (above: Element): boolean =>
    !/^rgba.*, 0(\.[0-4]\d*)?\)$|\/ 0(\.[0-4]\d*)?\)$/.test(getComputedStyle(above).backgroundColor) &&
    above.checkVisibility({ opacityProperty: true });
  const isUnder = (x: number): boolean => {
    const stack = document.elementsFromPoint(x, (line.top + line.bottom) / 2);
    const depth = stack.findIndex((found) => found.contains(element));
    return stack.slice(0, Math.max(0, depth)).some((above) => !element.contains(above) && isFilled(above));
  };
  const collides = (other: Run): boolean => other.element !== element && other.lines.some((box) => areaOf(overlap(box, line)) > 20);
  return [line.left + 2, (line.left + line.right) / 2, line.right - 2].some(isUnder) || others.some(collides);
}

function inspectPage({ scope, subject }: typeof SELECTORS, minimumPx: number): readonly Finding[] {
  // Hit testing skips elements that ignore the pointer, although they can hide text.
  const solid = new CSSStyleSheet();
  solid.replaceSync('* { pointer-events: auto !important; }');
  document.adoptedStyleSheets.push(solid);
  // Text for screen readers has a window of one pixel.
  const runs = textRuns(scope)
    .map((run) => ({ ...run, ...windowsOf(run.element) }))
    .filter(({ own }) => areaOf(own) > 4);
  const shown = runs.map((run) => ({ ...run, lines: run.lines.map((line) => overlap(line, run.seen)).filter((line) => areaOf(line) > 0) }));
  const findings = runs.flatMap((run, index): Finding[] => {
    const { element, text, lines, own, seen } = run;
    const leaves = (box: Box): boolean => lines.some((line) => areaOf(overlap(line, box)) < areaOf(line) - 8);
    const isSubject = element.closest(subject) !== null;
    if (leaves(own)) return [{ fault: 'cut', text, isSubject }];
    if (leaves(seen)) return [{ fault: 'off-screen', text, isSubject }];
    if (sizePx(element) < minimumPx - 0.25) return [{ fault: 'too small', text, isSubject }];
    return shown[index]?.lines.some((line) => isCovered(run, line, shown)) ? [{ fault: 'covered', text, isSubject }] : [];
  });
  document.adoptedStyleSheets.pop();
  return findings;
}

/** Checks the task, the caption and the view as they are now. */
export function findIllegibleText(page: Page, minimumPx: number): Promise<readonly Finding[]> {
  const helpers = [overlap, areaOf, textRuns, windowsOf, sizePx, isCovered].join('\n');
  // tsx wraps inner functions in calls of `__name`, which the page does not have.
  return page.evaluate(
    `(() => { const __name = (named) => named; ${helpers}; return (${String(inspectPage)})(${JSON.stringify(SELECTORS)}, ${minimumPx}); })()`,
  );
}
