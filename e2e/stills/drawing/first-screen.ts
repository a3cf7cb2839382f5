// Runs in the page: copies it as the markup of the first screen, in which only the main button works.
import { type Box, svgPath } from '#app/scenes/diagram/curve.ts';
import { curveBetween } from '#app/scenes/flow/routes.ts';
import { type Cluster, type Scene, sceneFor } from '#app/scenes/flow/scene.ts';
import { MAIN_ACTION } from '#app/ui/app/first-screen/elements.ts';
import { BOX_PROPERTIES, frameIn, pageKind, pictureKind } from '#app/ui/app/first-screen/markup.ts';
import { FIRST_STYLES_ID } from '#app/ui/app/first-styles.ts';

export interface Copy {
  readonly pageKind: string;
  readonly page: string;
  readonly pictureKind: string;
  readonly picture: string;
}

const STAGE = '[data-testid=stage]';
const SENTENCE = '[data-testid=narrator]';
const CONTROLS = 'button, input, select, textarea, summary';

/** Attributes that scripts look for, or that only matter to an element that works. */
const LIVE_ATTRIBUTES = new Set(['id', 'data-testid', 'tabindex', 'href', 'title', 'type', 'focusable']);
/** Attributes that take effect without a style sheet. */
const PLAIN_ATTRIBUTES = new Set(['class', 'style', 'lang', 'hidden', 'wrap', 'selected']);

function required(selector: string, parent: ParentNode = document): HTMLElement {
  const element = parent.querySelector<HTMLElement>(selector);
  if (!element) throw new Error(`the page has no ${selector}`);
  return element;
}

function isSeen(element: Element): boolean {
  const { bottom, left, width, height } = element.getBoundingClientRect();
  const isOnScreen = width + height > 0 && bottom > 0 && left < innerWidth && getComputedStyle(element).clipPath !== 'inset(50%)';
  return isOnScreen && !element.matches('canvas') && element.checkVisibility({ opacityProperty: true, visibilityProperty: true });
}

/** Finds the elements that can be left out: they are not seen, and nothing that is seen moves without them. */
function needlessIn(root: Element): ReadonlySet<Element> {
  const all = [...root.querySelectorAll<HTMLElement>('*')];
  const seen = all.filter((element) => isSeen(element) && !element.parentElement?.closest('[class~=sr-only]'));
  const layout = (): string => JSON.stringify(seen.map((element) => element.getBoundingClientRect()));
  const before = layout();

  // A style sheet may show these in a window of another size.
  const hiddenByStyles = all.filter((element) => getComputedStyle(element).display === 'none' && !element.hidden && !element.style.display);

  const styles = new Map<HTMLElement, string>();
  for (const element of all) {
    const isDecided = [...styles.keys(), ...hiddenByStyles].some((each) => each.contains(element));
    if (isDecided || seen.some((each) => element.contains(each))) continue;

    const { cssText } = element.style;
    element.style.setProperty('display', 'none', 'important');
    if (layout() === before) styles.set(element, cssText);
    else element.style.cssText = cssText;
  }

  for (const [element, cssText] of styles) element.style.cssText = cssText;
  return new Set(styles.keys());
}

interface Copying {
  readonly css: string;
  readonly needless: ReadonlySet<Element>;
  /** Gets the copy of each original. */
  readonly copies: Map<Element, Element>;
}

/** Copies an element with the classes and attributes that the styles know. */
function copyTree(element: Element, copying: Copying): Element {
  const { css, needless, copies } = copying;
  // Scripts take `main` for the sign that the page is live.
  const copy = document.createElementNS(element.namespaceURI, element.localName === 'main' ? 'div' : element.localName);
  copies.set(element, copy);

  for (const { name, value } of element.attributes) {
    const isShape = element instanceof SVGElement && !/^(?:data|aria)-/.test(name);
    const isStyled = new RegExp(`\\[${name}[\\]=~^*]`).test(css);
    if (!LIVE_ATTRIBUTES.has(name) && (PLAIN_ATTRIBUTES.has(name) || isShape || isStyled)) copy.setAttribute(name, value);
  }

  for (const name of element.classList) if (!css.includes(`.${name}`)) copy.classList.remove(name);
  for (const name of ['class', 'style']) if (copy.getAttribute(name) === '') copy.removeAttribute(name);

  // The rule that hides an element may depend on an id, which the copy does not have.
  const isHidden = getComputedStyle(element).visibility === 'hidden' || getComputedStyle(element).opacity === '0';
  if (isHidden) (copy as HTMLElement).style.visibility = 'hidden';
  if (copy.matches(CONTROLS)) copy.setAttribute('inert', '');

  for (const node of element.childNodes) {
    if (node instanceof Text) copy.append(node.data);
    if (node instanceof Element && !needless.has(node)) copy.append(copyTree(node, copying));
  }
  return copy;
}

/** Hides everything but the `spoken` elements from screen readers. */
function silenceAround(element: Element, spoken: readonly Element[]): void {
  if (spoken.includes(element)) return;
  if (!spoken.some((each) => element.contains(each))) return element.setAttribute('aria-hidden', 'true');

  for (const name of element.getAttributeNames()) if (/^(?:role|aria-)/.test(name)) element.removeAttribute(name);
  for (const child of element.children) silenceAround(child, spoken);
}

/** Lists everything in a value that has a width and a height, with its path, such as `tiles.0.box`. */
function boxesIn(value: unknown, path: readonly string[] = []): readonly (readonly [string, Partial<Box>])[] {
  if (typeof value !== 'object' || value === null) return [];

  const inner = Object.entries(value).flatMap(([key, each]) => boxesIn(each, [...path, key]));
  return 'width' in value && 'height' in value ? [[path.join('.'), value as Partial<Box>], ...inner] : inner;
}

/** A border moves an element's children by this much. */
const MAX_OFFSET_PX = 2;

/** Replaces an element's measurements with the path of the scene's box that they come from, and their distance from that box. */
function nameBox({ style, dataset }: HTMLElement, scene: Scene): void {
  const given = BOX_PROPERTIES.filter(([property]) => style[property].endsWith('px'));
  if (!style.width.endsWith('px') || !style.height.endsWith('px')) return;

  for (const [path, box] of boxesIn(scene).toSorted(([a], [b]) => Number(a.startsWith('slots')) - Number(b.startsWith('slots')))) {
    const offsets = given.map(([property, name]) => [property, Number.parseFloat(style[property]) - (box[name] ?? NaN)] as const);
    if (!offsets.every(([, offset]) => Math.abs(offset) <= MAX_OFFSET_PX)) continue;

    dataset['box'] = path;
    for (const [property, offset] of offsets) style[property] = `${Math.round(offset)}px`;
    return;
  }
}

/** Replaces the path of each line to the API server with the name of the component at its other end. */
function nameLinks(picture: Element, scene: Scene): void {
  for (const actor of [...scene.cards.map(({ id }) => id), ...scene.tiles.map(({ node }) => `kubelet/${node}`)]) {
    const curve = curveBetween(scene, actor, 'kube-apiserver');
    const path = curve && picture.querySelector(`path[d="${svgPath(curve)}"]`);
    path?.setAttribute('data-link', actor);
    path?.removeAttribute('d');
  }
}

/** Returns the rules of the style sheets that are downloaded later, such as that of a phone's layout. */
const laterRules = (): readonly CSSRule[] => [...document.styleSheets].flatMap((sheet) => (sheet.href ? [...sheet.cssRules] : []));

/** Whether a rule styles one of the elements, or would in a window of another size. */
function stylesAny(rule: CSSRule, elements: readonly Element[]): boolean {
  if (rule instanceof CSSStyleRule) return elements.some((element) => element.matches(rule.selectorText.replaceAll(/::[\w-]+/g, ':is(*)')));
  return rule instanceof CSSConditionRule && [...rule.cssRules].some((inner) => stylesAny(inner, elements));
}

const textOf = (rules: readonly CSSRule[]): string => rules.map(({ cssText }) => cssText).join('');

export function copyFirstScreen(cluster: Cluster): Copy {
  const copies = new Map<Element, Element>();
  const copyOf = (element: Element | null): HTMLElement => copies.get(element as Element) as HTMLElement;
  const root = required('#root > *');
  const page = copyTree(root, {
    css: required(`#${FIRST_STYLES_ID}`).textContent + textOf(laterRules()),
    needless: needlessIn(root),
    copies,
  });
  const stage = required(STAGE);
  const scene = sceneFor(cluster, frameIn(stage));

  // The library gives each panel a share of the window, but the timeline keeps its height in any window.
  const timeline = document.querySelector<HTMLElement>('[data-panel]#timeline');
  if (timeline) copyOf(timeline).style.flex = `0 0 ${timeline.offsetHeight}px`;
  for (const panel of document.querySelectorAll('[data-panel]#upper')) copyOf(panel).style.flex = '1 1 0';

  const picture = copyOf(stage);
  for (const element of picture.querySelectorAll<HTMLElement>('[style]')) nameBox(element, scene);
  nameLinks(picture, scene);
  required('.react-flow__viewport', picture).removeAttribute('style');
  picture.setAttribute('aria-hidden', 'true');
  picture.remove();

  const place = copyOf(stage.parentElement);
  place.dataset['testid'] = 'still';
  place.role = 'img';
  place.ariaLabel = required('[role=application]', stage).ariaLabel;

  const button = copyOf(required(MAIN_ACTION));
  button.dataset['testid'] = 'main-action';
  button.inert = false;

  const sentence = copyOf(required(SENTENCE));
  sentence.ariaLive = 'polite';

  silenceAround(page, [place, button, sentence]);
  const later = textOf(laterRules().filter((rule) => stylesAny(rule, [...copies.keys()])));
  const markup = (later && `<style>${later}</style>`) + page.outerHTML;
  return { pageKind: pageKind(), page: markup, pictureKind: pictureKind(scene), picture: picture.outerHTML };
}
