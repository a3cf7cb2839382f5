// The type scale of the views, for layouts that estimate the size of a text. ui/kit/tokens.css has the same roles.

/** Sizes in scene px. Presenter mode enlarges a scene as a whole. */
export const FONT_PX = {
  /** A pod's name, a node's name and a card's title. */
  name: 15,
  /** The same on a small card. */
  tightName: 13,
  text: 12,
} as const;

/** Returns the largest size of a name that is at most `mostPx`. A name is never smaller than the text. */
export function nameFontWithin(mostPx: number): number {
  return [FONT_PX.name, FONT_PX.tightName].find((size) => size <= mostPx) ?? FONT_PX.text;
}
