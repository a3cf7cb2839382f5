// Copies the open view into a canvas of 16:9, with a demo's browser beside it and a caption below. It reads the DOM, so views need no export code.
import i18next from 'i18next';
import { domToCanvas } from 'modern-screenshot';
import { inlineFonts } from '../../kit/inline-fonts.ts';
import { Stage } from './stage.ts';
import { useDemo } from '#app/state/demo.ts';
import { VIEW_PANEL_ID } from '#app/state/views.ts';
import { EXCERPT_ID } from '../../actions/demos/panels.ts';
import { PANEL_IDS, useLayout } from '../../actions/layout.ts';

/** The size of a picture or a video, before its resolution is raised. */
const SLIDE = { width: 1280, height: 720 } as const;
/** A caption of more than two lines gets the smaller font. */
const CAPTION = { height: 76, padding: 16, fonts: [22, 16], lineHeight: 1.3 } as const;

const token = (name: string): string => getComputedStyle(document.documentElement).getPropertyValue(name);

/** Returns the parts of the page that a picture shows, from left to right. */
function picturedPanes(): readonly HTMLElement[] {
  const view = document.getElementById(VIEW_PANEL_ID);
  if (!view || view.clientWidth === 0 || view.clientHeight === 0) throw new Error(i18next.t('export.noView', { ns: 'sharing' }));

  const { scene } = useDemo.getState();
  const inspector = useLayout.getState().inspectorOpen ? document.getElementById(PANEL_IDS.inspector) : null;
  if (inspector && (scene?.explorer ?? scene?.tab)) return [inspector];

  const browser = useDemo.getState().demo.marks.length > 0 ? document.getElementById(PANEL_IDS.browser) : null;
  return browser && browser.clientWidth > 0 ? [browser, view] : [view];
}

/** Stops the animations of a cloned node, which would otherwise restart and lose their current values, and hides its scrollbars. */
function freeze(node: Node): void {
  if (!(node instanceof HTMLElement || node instanceof SVGElement)) return;
  node.style.setProperty('animation', 'none');
  node.style.setProperty('transition', 'none');
  for (const axis of ['overflow-x', 'overflow-y'])
    if (/auto|scroll/.test(node.style.getPropertyValue(axis))) node.style.setProperty(axis, 'hidden');
}

/**
 * A copy has the rounded sizes of the original. A line that fitted exactly would wrap and print over the next, so each box that can wrap
 * gets one more px, which a negative margin takes back.
 */
function allowForRounding(node: Node): void {
  if (!(node instanceof HTMLElement) || !node.style.width.endsWith('px')) return;

  const { style, childNodes } = node;
  const hasText = [...childNodes].some((child) => child instanceof Text || (child instanceof HTMLElement && isInline(child)));
  if (style.flexWrap !== 'wrap' && !hasText) return;

  style.width = `${Number.parseFloat(style.width) + 1}px`;
  style.maxWidth = 'none';
  style.marginRight = `${(Number.parseFloat(style.marginRight) || 0) - 1}px`;
}

/** A copy has only the properties that differ from the defaults, and an inline box has no width. */
const isInline = ({ style }: HTMLElement): boolean => style.display.startsWith('inline') || !style.width.endsWith('px');

/** Breaks a text into lines, between words or between Chinese characters. */
function wrap(context: CanvasRenderingContext2D, text: string, width: number): readonly string[] {
  const lines = [''];
  for (const [word] of text.matchAll(/[\u2e80-\uffff][，。、；：）？]*\s*|[^\s\u2e80-\uffff]+\s*/g)) {
    const line = lines.pop() ?? '';
    if (line !== '' && context.measureText((line + word).trimEnd()).width > width) lines.push(line, word);
    else lines.push(line + word);
  }
  return lines;
}

function drawCaption(context: CanvasRenderingContext2D, caption: string): void {
  const top = SLIDE.height - CAPTION.height;
  context.fillStyle = token('--surface');
  context.fillRect(0, top, SLIDE.width, CAPTION.height);
  context.fillStyle = token('--text');
  context.textBaseline = 'middle';

  const linesAt = (fontPx: number): readonly string[] => {
    context.font = `${fontPx}px ${token('--font-sans')}`;
    return wrap(context, caption, SLIDE.width - 2 * CAPTION.padding);
  };
  const [usual, small] = CAPTION.fonts;
  const fontPx = linesAt(usual).length <= 2 ? usual : small;
  const lines = linesAt(fontPx);
  const linePx = fontPx * CAPTION.lineHeight;
  const first = top + (CAPTION.height - (lines.length - 1) * linePx) / 2;
  for (const [index, line] of lines.entries()) context.fillText(line, CAPTION.padding, first + index * linePx);
}

export function createCanvas(width: number, height: number): CanvasRenderingContext2D {
  const context = Object.assign(document.createElement('canvas'), { width, height }).getContext('2d');
  if (!context) throw new Error(`the browser has no canvas of ${width}×${height} px`);
  return context;
}

/** Lists the CSS properties to copy. Copying is slow, so this omits variables (already resolved) and logical properties (duplicates). */
function copiedProperties(): string[] {
  const needless = /^(--|animation|transition|scroll-|view-|overscroll|corner-)|(^|-)(block|inline)(-|$)/;
  return [...getComputedStyle(document.documentElement), 'content'].filter((name) => !needless.test(name));
}

/** Copies an element as it is on screen. `scale` is the image px per CSS px. */
export async function copyElement(element: HTMLElement, scale: number): Promise<HTMLCanvasElement> {
  return domToCanvas(element, {
    scale,
    backgroundColor: token(element.id === PANEL_IDS.browser || element.id === PANEL_IDS.inspector ? '--surface' : '--ground'),
    font: { cssText: await inlineFonts() },
    includeStyleProperties: copiedProperties(),
    filter: (node) => !(node instanceof Element && node.hasAttribute('data-no-export')),
    onCloneEachNode(node) {
      freeze(node);
      allowForRounding(node);
    },
    features: { restoreScrollPosition: true, copyScrollbar: false },
  });
}

/** Takes pictures of the open view, which it lays out for a slide until it is closed. */
export class Camera {
  private readonly resolution: number;
  private readonly stage = new Stage();
  private panes: readonly HTMLElement[] = [];
  /** A demo's lines or output, which go above the view. */
  private heading: HTMLCanvasElement | undefined;

  /** @param resolution the image px per px of the slide */
  constructor(resolution: number) {
    this.resolution = resolution;
  }

  private get top(): number {
    return this.heading ? this.heading.height / this.resolution + CAPTION.padding : 0;
  }

  /** Gives the view the room that its picture needs now. Call it before `take`, and again when the picture has changed. */
  async focus(): Promise<void> {
    const excerpt = document.getElementById(EXCERPT_ID);
    const scale = Math.min(1, (SLIDE.width - 2 * CAPTION.padding) / (excerpt?.clientWidth ?? 1));
    this.heading = excerpt ? await copyElement(excerpt, scale * this.resolution) : undefined;

    this.panes = picturedPanes();
    await this.stage.fit(this.panes, SLIDE.width, SLIDE.height - CAPTION.height - this.top);
  }

  async take(caption: string): Promise<HTMLCanvasElement> {
    const { resolution, heading } = this;
    const pictures = await Promise.all(this.panes.map((pane) => copyElement(pane, resolution / this.stage.enlargement)));
    const context = createCanvas(SLIDE.width * resolution, SLIDE.height * resolution);
    context.fillStyle = token('--ground');
    context.fillRect(0, 0, context.canvas.width, context.canvas.height);

    if (heading) context.drawImage(heading, CAPTION.padding * resolution, CAPTION.padding * resolution);
    let left = 0;
    for (const picture of pictures) {
      context.drawImage(picture, left, Math.round(this.top * resolution));
      left += picture.width;
    }

    context.scale(resolution, resolution);
    drawCaption(context, caption);
    return context.canvas;
  }

  close(): void {
    this.stage.release();
  }
}
