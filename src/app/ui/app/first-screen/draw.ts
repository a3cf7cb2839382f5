// Draws the first screen for the window's size. The picture's measurements come from Flow's own layout.
//
// This puts Flow's layout functions into index.html a second time. A scaled drawing would avoid that, but would match the live page at only
// one window size.
import { svgPath } from '#app/scenes/diagram/curve.ts';
import type { Box } from '#app/scenes/diagram/curve.ts';
import { curveBetween } from '#app/scenes/flow/routes.ts';
import { sceneFor } from '#app/scenes/flow/scene.ts';
import type { Cluster, Scene } from '#app/scenes/flow/scene.ts';
import { BOX_PROPERTIES, type FirstScreenMarkup, frameIn, pageKind, pictureKind } from './markup.ts';

/** Returns the picture of a kind, or else the one whose kind begins most like it. */
function closestPicture(pictures: FirstScreenMarkup['pictures'], kind: string): string {
  const [, closest] = Object.entries(pictures).find(([each]) => each.startsWith(kind)) ?? [];
  return closest ?? (kind === '' ? '' : closestPicture(pictures, kind.slice(0, -1)));
}

/** `data-box="tiles.0.box"` names a box of the scene. The element's style holds its distance from that box. */
function placeBoxes(picture: Element, scene: Scene): void {
  for (const { dataset, style } of picture.querySelectorAll<HTMLElement>('[data-box]')) {
    const path = dataset['box']?.split('.') ?? [];
    const box = path.reduce<object | undefined>((parent, key) => parent && Reflect.get(parent, key), scene) as Box | undefined;
    for (const [property, name] of BOX_PROPERTIES)
      if (box && style[property]) style[property] = `${Number.parseFloat(style[property]) + box[name]}px`;
  }
}

/** `data-link="etcd"` is the line from that component to the API server. */
function drawLinks(picture: Element, scene: Scene): void {
  for (const path of picture.querySelectorAll<SVGElement>('[data-link]')) {
    const curve = curveBetween(scene, path.dataset['link'] ?? '', 'kube-apiserver');
    if (curve) path.setAttribute('d', svgPath(curve));
  }
}

export function drawFirstScreen(screen: HTMLElement, { pages, pictures }: FirstScreenMarkup, cluster: Cluster): void {
  screen.innerHTML = pages[pageKind()] ?? '';
  const picture = screen.querySelector('[data-testid=still]');
  if (!picture) return;

  const frame = frameIn(picture);
  const scene = sceneFor(cluster, frame);
  const { x, y, zoom } = frame.viewport;
  picture.innerHTML = closestPicture(pictures, pictureKind(scene));
  picture.querySelector<HTMLElement>('.react-flow__viewport')?.style.setProperty('transform', `translate(${x}px,${y}px) scale(${zoom})`);
  placeBoxes(picture, scene);
  drawLinks(picture, scene);
}
