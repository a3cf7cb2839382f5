// The first screen is markup that `npm run stills` copies from the live page. This module has what its writer and its readers share.
import type { Language } from '#app/i18n/index.ts';
import { frameFor, portraitFrameFor } from '#app/scenes/flow/layout.ts';
import type { Frame } from '#app/scenes/flow/layout.ts';
import type { Cluster, Scene } from '#app/scenes/flow/scene.ts';
import { PHONE, SMALL, TABBED, isPortraitSize } from '../../kit/breakpoints.ts';

export interface FirstScreenMarkup {
  readonly title: string;
  /** The sentence that answers a press of the button. */
  readonly pressed: string;
  /** The page around the picture, by `pageKind`. */
  readonly pages: Readonly<Record<string, string>>;
  /** Flow's picture without its measurements, by `pictureKind`. */
  readonly pictures: Readonly<Record<string, string>>;
}

/** A new language has no markup until the stills are taken again. */
export interface FirstScreen extends Readonly<Partial<Record<Language, FirstScreenMarkup>>> {
  readonly cluster: Cluster;
}

/** The properties of a style that a box of the scene gives, with the box's name for each. */
export const BOX_PROPERTIES = [
  ['left', 'x'],
  ['top', 'y'],
  ['width', 'width'],
  ['height', 'height'],
] as const;

const matches = (query: string): boolean => matchMedia(query).matches;

/** Names the window's layout. Within one kind, only the style sheets adapt the page to the window's size. */
export function pageKind(): string {
  if (!matches(TABBED)) return matches(SMALL) ? 'small' : 'wide';
  if (!matches('(orientation: portrait)')) return 'landscape';
  return matches(PHONE) ? 'phone' : 'tablet';
}

/** Lists what decides the elements of a picture, with the most important first. */
export function pictureKind({ isStacked, variant, tile, isTight }: Scene): string {
  return [isStacked ? 'stacked' : variant, tile.style, isTight ? 'tight' : 'roomy'].join(' ');
}

/** Returns the frame that Flow chooses for an element's size. */
export function frameIn({ clientWidth: width, clientHeight: height }: Element): Frame {
  return matches(TABBED) && isPortraitSize(width, height) ? portraitFrameFor(width, height) : frameFor(width, height, 'desk');
}
