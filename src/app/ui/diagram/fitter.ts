// Fits and scrolls the elements of a canvas. It works on the DOM, because it tries two layouts before the browser paints one.
import { clamp } from '#app/scenes/diagram/curve.ts';
import { scrollToShow } from '#app/scenes/diagram/fit.ts';

const ZOOM = { min: 0.3, max: 4 } as const;

export class Fitter {
  private isRoomy = false;
  private zoom = 1;
  private subjects: readonly Element[] = [];
  private subjectBottoms = '';
  private readonly viewport: HTMLElement;
  private readonly scene: HTMLElement;
  private scale: number;
  private readonly smallerScales: number[];

  /** The scene is drawn at the first of the scales at which it has always fitted, or else at the last, unless the user zooms. */
  constructor(viewport: HTMLElement, scene: HTMLElement, [scale = 1, ...smallerScales]: readonly number[]) {
    this.viewport = viewport;
    this.scene = scene;
    this.scale = scale;
    this.smallerScales = smallerScales;
  }

  /** Makes the names on pods and lines smaller if the scene does not fit. If `mayGrow`, gives them their full size again if it does. */
  fit(mayGrow: boolean): void {
    if (this.viewport.offsetWidth === 0) return;

    while (this.smallerScales.length > 0 && !this.layOut(true)) this.scale = this.smallerScales.shift() ?? this.scale;

    this.isRoomy = (this.isRoomy || mayGrow) && this.layOut(true);
    const fits = this.isRoomy || this.layOut(false);
    this.viewport.toggleAttribute('data-pans', !fits || this.zoom > 1);
    this.paint();
    this.showSubjects();
  }

  /** Zooms around the middle of the viewport. */
  zoomBy(factor: number): void {
    const { scrollLeft, scrollTop, clientWidth, clientHeight } = this.viewport;
    const ratio = clamp(this.zoom * factor, ZOOM.min, ZOOM.max) / this.zoom;
    this.zoom *= ratio;
    this.fit(false);
    this.viewport.scrollTo(
      (scrollLeft + clientWidth / 2) * ratio - clientWidth / 2,
      (scrollTop + clientHeight / 2) * ratio - clientHeight / 2,
    );
  }

  reset(): void {
    this.zoom = 1;
    this.subjects = [];
    this.fit(true);
  }

  /** Gives the scene the room of the viewport. Returns whether its content fits. */
  private layOut(isRoomy: boolean): boolean {
    const { viewport, scene, scale } = this;
    const [width, height] = [Math.floor(viewport.offsetWidth / scale), Math.floor(viewport.offsetHeight / scale)];
    scene.toggleAttribute('data-roomy', isRoomy);
    scene.style.width = `${width}px`;
    scene.style.minHeight = `${height}px`;
    return scene.scrollWidth <= width + 1 && scene.scrollHeight <= height + 1;
  }

  /** Applies the scale. The scene's parent takes the scaled size, which sets how far the viewport scrolls. */
  private paint(): void {
    const { viewport, scene } = this;
    const scale = this.scale * this.zoom;
    // A vertical scroll bar takes some of the width.
    if (this.zoom === 1) scene.style.width = `${Math.floor(viewport.clientWidth / scale)}px`;
    scene.style.transform = `scale(${scale})`;
    const size = { width: `${Math.floor(scene.scrollWidth * scale)}px`, height: `${Math.floor(scene.scrollHeight * scale)}px` };
    Object.assign(scene.parentElement?.style ?? {}, size);
    viewport.tabIndex = viewport.hasAttribute('data-pans') ? 0 : -1;
  }

  /** Scrolls to the subjects when they change or move, and otherwise leaves the position to the user. */
  private showSubjects(): void {
    const { viewport, scene } = this;
    if (!viewport.hasAttribute('data-pans')) return;
    const all = [...scene.querySelectorAll('[data-subject]')];
    const fresh = all.filter((each) => !this.subjects.includes(each));
    this.subjects = [...fresh, ...this.subjects.filter((each) => all.includes(each))];
    if (all.length === 0) return;
    const origin = scene.getBoundingClientRect();
    // The scene may be in the middle of a transition to its scale.
    const ratio = (this.scale * this.zoom * scene.offsetWidth) / origin.width;
    const boxes = this.subjects.map((each) => {
      const { x, y, width, height } = each.getBoundingClientRect();
      return { x: (x - origin.x) * ratio, y: (y - origin.y) * ratio, width: width * ratio, height: height * ratio };
    });
    const bottoms = boxes.map(({ y, height }) => Math.round(y + height)).join();
    if (fresh.length === 0 && bottoms === this.subjectBottoms) return;
    this.subjectBottoms = bottoms;
    const shown = { x: viewport.scrollLeft, y: viewport.scrollTop, width: viewport.clientWidth, height: viewport.clientHeight };
    const { x, y } = scrollToShow(boxes, shown);
    viewport.scrollTo({ left: x, top: y, behavior: matchMedia('(prefers-reduced-motion: reduce)').matches ? 'instant' : 'smooth' });
  }
}
