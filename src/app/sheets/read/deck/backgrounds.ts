// Reads the backgrounds that a slide tool's settings give. Those in the text, such as `![bg](sea.jpg)`, are read with the slide.
import type { Source } from '../source.ts';
import type { Section } from './sections.ts';

export interface Background {
  /** The line of its setting. */
  readonly line: number;
  /** The picture's path or address. A colour or a gradient has none. */
  readonly target: string | undefined;
  /** As Marp writes them for a picture, such as `bg right`. */
  readonly options: string;
  /** The following slides have it too. */
  readonly isInherited: boolean;
}

/** Captures the underscore, which limits a directive to its slide. */
const MARP_PICTURE = /^(_?)backgroundImage *:/;
const MARP_COLOUR = /^_?backgroundColor *:/;
const REVEAL_BACKGROUND = /\bdata-background/;
const SLIDE_SETTING = /^(?:background(?:-image|-color)?|image):/;

/** Finds `sea.jpg` in `background-image: url('sea.jpg')` and in `background: sea.jpg`. */
function targetIn(setting: string): string | undefined {
  const [, inUrl, bare] =
    /url\(["' ]*([^"'()]+)|: *["']?([^"'()\s]*(?:\/[^"'()\s]*|\.[a-z]{3,4}))["']?\s*$/i.exec(setting.slice(0, 2_000)) ?? [];
  return (inUrl ?? bare)?.trim();
}

/** `directives` has the lines of the front matter and of the comments. */
export function marpBackgrounds(directives: Source): readonly Background[] {
  return directives.flatMap(({ text, line }) => {
    const [, underscore] = MARP_PICTURE.exec(text) ?? [];
    return underscore === undefined ? [] : { line, target: targetIn(text), options: 'bg', isInherited: underscore === '' };
  });
}

/** Reads the settings of a remark or Slidev slide. */
export function backgroundsIn(settings: Source): readonly Background[] {
  const side = settings.flatMap(({ text }) => /^layout: *image-(left|right)/.exec(text)?.[1] ?? []).join();
  return settings
    .filter(({ text }) => SLIDE_SETTING.test(text))
    .map(({ text, line }) => ({ line, target: targetIn(text), options: `bg ${side}`, isInherited: false }));
}

/** Lists the numbers of the lines that set a background, and so make a slide even if it has nothing else. */
export function backgroundLines(sections: readonly Section[], comments: Source): ReadonlySet<number> {
  const directives = comments.filter(({ text }) => [MARP_PICTURE, MARP_COLOUR, REVEAL_BACKGROUND].some((pattern) => pattern.test(text)));
  return new Set([...directives, ...sections.flatMap(({ settings }) => backgroundsIn(settings))].map(({ line }) => line));
}
