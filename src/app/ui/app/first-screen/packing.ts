// Packs markup into a list of its distinct tags. The copies for each layout and language are too long for gzip to find what they share.

type Packed = readonly [pieces: readonly string[], json: string];

/** A piece is written as the character with this code plus its index. */
const FIRST_CODE = 0x100;

const isMarkup = (value: unknown): value is string => typeof value === 'string' && value.startsWith('<');

/** Writes a value as JSON. `{"a":"<p>x</p><p>x</p>"}` has the pieces `<p>x` and `</p>`, and becomes `{"a":"<ĀāĀā"}`. */
export function packMarkup(value: object): string {
  const indexes = new Map<string, number>();

  function letterOf(piece: string): string {
    const index = indexes.get(piece) ?? indexes.size;
    indexes.set(piece, index);
    return String.fromCodePoint(FIRST_CODE + index);
  }

  const json = JSON.stringify(value, (_key, each: unknown) => (isMarkup(each) ? `<${each.split(/(?=<)/).map(letterOf).join('')}` : each));
  return JSON.stringify([[...indexes.keys()], json] satisfies Packed);
}

export function unpackMarkup(text: string): unknown {
  const [pieces, json] = JSON.parse(text) as Packed;
  const pieceOf = (letter: string): string => pieces[(letter.codePointAt(0) ?? 0) - FIRST_CODE] ?? '';
  return JSON.parse(json, (_key, each: unknown) => (isMarkup(each) ? each.slice(1).replaceAll(/./gs, pieceOf) : each));
}
