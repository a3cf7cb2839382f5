// Finds the pictures in a slide's text, however they are written, and reads Marp's options for them.
import { outsideCode } from '../read/markup.ts';

export interface SlidePicture {
  /** The path or the address, as `pictureSource` spells it. */
  readonly source: string;
  readonly description: string;
  /** Marp's `bg left` or `bg right`. */
  readonly side?: 'left' | 'right' | undefined;
  /** The side's share of the slide, in per cent. */
  readonly sideShare?: number | undefined;
  /** Set for Marp's `bg`: how the picture is scaled. A number is its width in per cent of its room. */
  readonly background?: 'cover' | 'contain' | 'auto' | number | undefined;
  /** Marp's `vertical`: the slide's backgrounds stand above each other. */
  readonly isVertical?: boolean;
  /** In pixels of a slide that is 1280 wide. */
  readonly width?: number | undefined;
  readonly height?: number | undefined;
}

/** Captures the description and the target of `![a plan](img/the plan (2).png "Title")`. Editors leave the spaces in a path. */
const MARKDOWN_PICTURE = /!\[([^[\]\n]{0,500})\]\(((?:[^()\n]|\([^()\n]{0,100}\))+)\)/g;
const HTML_PICTURE = /<img\s[^<>]{0,2000}>/gi;
/** reveal.js names a slide's background in a comment: `<!-- .slide: data-background="sea.jpg" -->`. */
const BACKGROUND = /<!--\s*\.slide:[^<>]{0,500}?\bdata-background(?:-image)?=["']([^"'#]+\.\w+)["'][^<>]{0,500}-->/g;
const EVENT_HANDLER = /\son\w+\s*=/i;
/** Matches `w:200`, `height:3cm`, `80%` and `blur:4px`. */
const VALUE_OPTION =
  /^(?:(?:w|h|width|height|blur|brightness|contrast|drop-shadow|grayscale|hue-rotate|invert|opacity|saturate|sepia):\S+|[\d.]+%)$/;
const KEYWORD_OPTION =
  /^(?:bg|(?:left|right)(?::\S+)?|fit|contain|cover|auto|vertical|center|blur|brightness|contrast|drop-shadow|grayscale|hue-rotate|invert|opacity|saturate|sepia)$/;

export const isRemote = (source: string): boolean => /^(?:https?:|ftp:|\/\/)/i.test(source);

function decoded(text: string): string {
  try {
    return decodeURIComponent(text);
  } catch {
    return text;
  }
}

/** Example: `<.\img\my%20plan.png?raw=true> "Title"` becomes `img/my plan.png`. */
export function pictureSource(written: string): string {
  const target = written
    .trim()
    .replace(/ (?:"[^"]*"|'[^']*'|=\d*x\d*)$/, '')
    .trim()
    .replace(/^<(.*)>$/, '$1');
  if (isRemote(target) || target.startsWith('data:')) return target;

  const path = decoded(target.replace(/\?.*/, '')).replaceAll('\\', '/');
  return path.replace(/^\.\//, '').normalize('NFC');
}

function scalingIn(words: readonly string[]): 'cover' | 'contain' | 'auto' {
  if (words.includes('contain') || words.includes('fit')) return 'contain';
  return words.includes('auto') ? 'auto' : 'cover';
}

/** Reads a description such as `bg right:40% w:300 The harbour`. In "The left node", `left` is a word of the description. */
export function pictureOf(alt: string, written: string): SlidePicture {
  const words = alt.split(/\s+/).filter(Boolean);
  const isOnlyOptions = words.every((word) => VALUE_OPTION.test(word) || KEYWORD_OPTION.test(word));
  const isOption = (word: string): boolean =>
    VALUE_OPTION.test(word) || ((isOnlyOptions || words.includes('bg')) && KEYWORD_OPTION.test(word));

  const options = words.filter(isOption).join(' ');
  const figure = (pattern: RegExp): number | undefined => Number(pattern.exec(options)?.[1]) || undefined;
  return {
    source: pictureSource(written),
    description: words.filter((word) => !isOption(word)).join(' '),
    side: (['left', 'right'] as const).find((side) => options.includes(side)),
    sideShare: figure(/(?:left|right):([\d.]+)%/),
    background: words.includes('bg') ? (figure(/(?:^| )([\d.]+)%/) ?? scalingIn(words)) : undefined,
    isVertical: options.includes('vertical'),
    width: figure(/\bw(?:idth)?:(\d+)(?:px)?(?: |$)/),
    height: figure(/\bh(?:eight)?:(\d+)(?:px)?(?: |$)/),
  };
}

function attributeOf(tag: string, name: string): string | undefined {
  const [, doubleQuoted, singleQuoted, bare] =
    new RegExp(String.raw`\s${name}\s*=\s*(?:"([^"]*)"|'([^']*)'|([^\s>]+))`, 'i').exec(tag) ?? [];
  return doubleQuoted ?? singleQuoted ?? bare;
}

const markOf = (alt: string, written: string): string => `![${alt}](<${pictureSource(written)}>)`;

/** A tag with a script stays text, like any other HTML. */
function markOfTag(tag: string): string {
  const source = attributeOf(tag, 'src');
  if (source === undefined || EVENT_HANDLER.test(tag)) return tag;

  const sizes = ['width', 'height'].flatMap((name) => (attributeOf(tag, name) ? `${name}:${attributeOf(tag, name)}` : []));
  return markOf([...sizes, attributeOf(tag, 'alt')?.replaceAll(/[[\]]/g, '') ?? ''].join(' ').trim(), source);
}

/** Writes each picture of a line as CommonMark does. */
export function withPictureMarks(line: string): string {
  return outsideCode(line, (piece) =>
    piece
      .replaceAll(MARKDOWN_PICTURE, (_mark, alt: string, target: string) => markOf(alt, target))
      .replaceAll(HTML_PICTURE, markOfTag)
      .replaceAll(BACKGROUND, (_comment, source: string) => markOf('bg', source)),
  );
}

export function picturesIn(line: string): readonly SlidePicture[] {
  const marks = line.replaceAll(/`[^`]*`/g, '').matchAll(MARKDOWN_PICTURE);
  return Array.from(marks, ([, alt = '', target = '']) => pictureOf(alt, target));
}

export const withoutPictures = (line: string): string => line.replaceAll(MARKDOWN_PICTURE, '');

export const withoutBackgrounds = (line: string): string =>
  outsideCode(line, (piece) => piece.replaceAll(MARKDOWN_PICTURE, (mark, alt: string) => (alt.split(/\s+/).includes('bg') ? '' : mark)));
