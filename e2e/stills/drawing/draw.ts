// Runs in the page: redraws a part of it as SVG shapes, in the order in which the browser paints them.
//
// The drawing is measured from the live page, so views need no code for it. Unlike a copy of their HTML, an SVG scales to any width. Unlike
// a screenshot, it holds both themes in a few KiB, and two versions can be compared in one browser. Canvases and blurred shadows are left
// out, so the tests that compare stills do not see them.
import { drawBox, drawOutline, paddingBox } from './boxes.ts';
import { type Box, SQUARE_CORNERS, type Shape, boxTag, contains, isEmpty, overlaps, tag } from './geometry.ts';
import { type Placed, Sheet, lengthOf } from './sheet.ts';
import { drawFieldText, drawText } from './texts.ts';
import { drawVector } from './vectors.ts';

export interface Drawing {
  readonly width: number;
  readonly height: number;
  /** The definitions and the shapes, one on each line. Every colour stands in a `style` attribute. */
  readonly markup: string;
}

interface Painted extends Shape {
  readonly clips: readonly Box[];
  readonly opacity: number;
}

interface Layer {
  readonly zIndex: number;
  readonly shapes: Painted[];
}

/** The state that an element takes over from its ancestors. */
interface Surroundings {
  readonly sheet: Sheet;
  readonly scale: number;
  readonly opacity: number;
  readonly clips: readonly Box[];
  /** The clips that also hold for an element with an absolute position. */
  readonly positionedClips: readonly Box[];
  readonly ellipsisAt: number | undefined;
  /** The shapes of the nearest positioned ancestor, and the layers of the nearest stacking context. */
  readonly shapes: Painted[];
  readonly layers: Layer[];
}

const REPLACED_PSEUDO = 'data-replaced-pseudo';
const PSEUDO_RULES = `[${REPLACED_PSEUDO}=before]::before, [${REPLACED_PSEUDO}=after]::after { content: none !important }`;

function isDrawn(element: Element, style: CSSStyleDeclaration): boolean {
  const isDefinition = element.matches('defs, marker, pattern, clipPath, mask, title');
  const isOnlyForScreenReaders = style.clipPath === 'inset(50%)';
  // The browser keeps a box for a hidden group of an SVG.
  const hasBox = style.display === 'contents' || (style.display !== 'none' && element.checkVisibility());
  return hasBox && !isDefinition && !isOnlyForScreenReaders && style.opacity !== '0';
}

function scaleOf({ transform, scale }: CSSStyleDeclaration): number {
  const { a, b } = new DOMMatrix(transform);
  return Math.hypot(a, b) * (scale === 'none' ? 1 : Number.parseFloat(scale));
}

function clipOf(placed: Placed): readonly Box[] {
  const { element, style } = placed;
  const canClip = element instanceof HTMLElement && style.display !== 'inline' && style.display !== 'contents';
  if (!canClip || style.overflow === 'visible') return [];

  const box = paddingBox(placed);
  const unbounded = 10_000;
  if (style.overflowX === 'visible') return [{ ...box, left: -unbounded, right: unbounded }];
  return style.overflowY === 'visible' ? [{ ...box, top: -unbounded, bottom: unbounded }] : [box];
}

function paint({ shapes, clips, opacity }: Surroundings, added: readonly Shape[]): void {
  for (const shape of added) {
    const isInSight = clips.every((clip) => !isEmpty(clip) && overlaps(clip, shape.area));
    if (isInSight) shapes.push({ ...shape, clips: clips.filter((clip) => !contains(clip, shape.area)), opacity });
  }
}

/** A pseudo-element cannot be measured, so a real element with the same style takes its place for a moment. */
function visitPseudo(element: Element, which: 'before' | 'after', inside: Surroundings): void {
  const style = getComputedStyle(element, `::${which}`);
  if (!(element instanceof HTMLElement) || style.content === 'none' || style.content === 'normal') return;

  const double = document.createElement('still-pseudo');
  for (const property of style) double.style.setProperty(property, style.getPropertyValue(property));
  double.style.content = 'normal';
  double.textContent = /^"([^"]*)"/.exec(style.content)?.[1] ?? '';

  element.setAttribute(REPLACED_PSEUDO, which);
  element.insertAdjacentElement(which === 'before' ? 'afterbegin' : 'beforeend', double);
  visit(double, inside);
  double.remove();
  element.removeAttribute(REPLACED_PSEUDO);
}

function visitContent(placed: Placed, inside: Surroundings): void {
  const { element, style } = placed;
  const isVisible = style.visibility === 'visible';
  const isFolded = element instanceof HTMLDetailsElement && !element.open;

  if (isVisible) paint(inside, drawFieldText(placed));
  visitPseudo(element, 'before', inside);
  for (const node of Array.from(element.childNodes)) {
    // `instanceof` would miss the nodes of a frame.
    if (node.nodeType === Node.ELEMENT_NODE) visit(node as Element, inside);
    if (node.nodeType === Node.TEXT_NODE && isVisible && !isFolded) paint(inside, drawText(node as Text, placed, inside.ellipsisAt));
  }
  visitPseudo(element, 'after', inside);

  const framed = element instanceof HTMLIFrameElement ? element.contentDocument?.documentElement : undefined;
  if (framed) visit(framed, { ...inside, sheet: placed.sheet.inFrame(paddingBox(placed)), positionedClips: inside.clips });
}

function ellipsisEdge(placed: Placed, inherited: number | undefined): number | undefined {
  const { element, style } = placed;
  if (style.display === 'inline') return inherited;

  const isCut = style.textOverflow === 'ellipsis' && style.overflowX !== 'visible' && element.scrollWidth > element.clientWidth;
  return isCut ? paddingBox(placed).right - lengthOf(placed, 'padding-right') : undefined;
}

function visit(element: Element, outside: Surroundings): void {
  const style = getComputedStyle(element);
  if (!isDrawn(element, style)) return;

  const placed = { element, style, scale: outside.scale * scaleOf(style), sheet: outside.sheet };
  const isPositioned = style.position !== 'static' || style.transform !== 'none';
  const isStackingContext = style.zIndex !== 'auto' || style.transform !== 'none' || style.opacity !== '1' || style.isolation !== 'auto';
  const isVectorPart = element instanceof SVGElement && element.ownerSVGElement !== null;
  const isLayer = !isVectorPart && (isPositioned || isStackingContext);

  const own = {
    ...outside,
    scale: placed.scale,
    opacity: outside.opacity * Number(style.opacity),
    clips: style.position === 'absolute' ? outside.positionedClips : outside.clips,
    shapes: isLayer ? [] : outside.shapes,
  };
  if (isLayer) outside.layers.push({ zIndex: Number.parseInt(style.zIndex) || 0, shapes: own.shapes });

  const isVisible = style.visibility === 'visible';
  if (isVisible) paint(own, isVectorPart ? drawVector(placed) : drawBox(placed));
  if (element instanceof SVGTextElement) return;

  const contentStart = own.shapes.length;
  const clips = [...own.clips, ...clipOf(placed)];
  const layers = isStackingContext ? [] : outside.layers;
  const positionedClips = isPositioned ? clips : outside.positionedClips;
  visitContent(placed, { ...own, clips, positionedClips, layers, ellipsisAt: ellipsisEdge(placed, outside.ellipsisAt) });
  if (isVisible) paint(own, drawOutline(placed));

  if (!isStackingContext) return;
  own.shapes.splice(contentStart, 0, ...stack(layers.filter(({ zIndex }) => zIndex < 0)));
  own.shapes.push(...stack(layers.filter(({ zIndex }) => zIndex >= 0)));
}

const stack = (layers: readonly Layer[]): readonly Painted[] =>
  layers.toSorted((a, b) => a.zIndex - b.zIndex).flatMap(({ shapes }) => shapes);

/** Writes the shapes. Neighbours with the same clips and opacity share a group. */
function markupOf(shapes: readonly Painted[], sheet: Sheet): string {
  const groups: { readonly attributes: readonly string[]; readonly lines: string[] }[] = [];
  for (const { markup, clips, opacity } of shapes) {
    const attributes = clips.map((clip) => `clip-path="${sheet.define('clipPath', {}, boxTag(clip))}"`);
    if (opacity < 1) attributes.push(`opacity="${opacity.toFixed(2)}"`);

    const last = groups.at(-1);
    if (last?.attributes.join() === attributes.join()) last.lines.push(markup);
    else groups.push({ attributes, lines: [markup] });
  }

  const written = groups.map(({ attributes, lines }) => attributes.reduce((inner, each) => `<g ${each}>${inner}</g>`, lines.join('\n')));
  return [tag('defs', {}, sheet.definitionsMarkup()), ...written].join('\n');
}

/** Draws an element as it is on screen, on the page's background. `id` begins the ids in the drawing. */
export function draw(root: Element, id: string): Drawing {
  const rules = new CSSStyleSheet();
  rules.replaceSync(PSEUDO_RULES);
  document.adoptedStyleSheets = [...document.adoptedStyleSheets, rules];

  const bounds = root.getBoundingClientRect();
  const sheet = new Sheet(id, new DOMPoint(bounds.x, bounds.y));
  const [width, height] = [Math.round(bounds.width), Math.round(bounds.height)];
  const whole = { left: 0, top: 0, right: width, bottom: height, radii: SQUARE_CORNERS };
  const clips = [whole];
  const page: Surroundings = { sheet, scale: 1, opacity: 1, clips, positionedClips: clips, ellipsisAt: undefined, shapes: [], layers: [] };

  paint(page, [{ markup: boxTag(whole, `fill:${getComputedStyle(document.body).backgroundColor}`), area: whole }]);
  visit(root, page);

  document.adoptedStyleSheets = document.adoptedStyleSheets.filter((each) => each !== rules);
  return { width, height, markup: markupOf([...page.shapes, ...stack(page.layers)], sheet) };
}
