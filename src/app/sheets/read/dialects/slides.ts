// Marp, reveal.js, remark and Slidev: front matter, separators, and the properties of a slide.
import { type Source, type SourceLine, findLine, isBlank, mapText } from '../source.ts';

const SEPARATOR = /^(?:-{2,}|\+{3})\s*$/;
/** A property of a slide, as remark and Slidev write them after a separator. */
const PROPERTY = /^(?!apiVersion|kind|https?)[a-z][\w-]*: /;
/** Chinese authors often leave out the space after a heading's marks. */
const TIGHT_HEADING = /^(#{1,6})(?=\p{Script=Han})/u;

/** Returns the number of lines of the front matter, which is YAML between `---` or TOML between `+++`. */
function frontMatterLength(source: Source): number {
  const mark = source[0]?.text.trim();
  if ((mark !== '---' && mark !== '+++') || !/^[\w-]+ *[:=]/.test(source[1]?.text ?? '')) return 0;
  return source.findIndex(({ text }, index) => index > 0 && text.trim() === mark) + 1;
}

export const withoutFrontMatter = (source: Source): Source => source.slice(frontMatterLength(source));

export function frontMatterTitle(source: Source): string | undefined {
  const titles = source.slice(0, frontMatterLength(source)).flatMap(({ text }) => /^title *[:=](.+)$/.exec(text)?.[1] ?? []);
  return titles[0]?.trim().replaceAll(/^["']|["']$/g, '');
}

/** The conventions of the tool for which a sheet's slides were written. */
export interface Deck {
  /** Marp shows each line break, and keeps all headings between two separators on one slide. */
  readonly isMarp: boolean;
  readonly hasSeparators: boolean;
  /** A line that begins with `Note:` begins the speaker's notes. In a lab, such a line is ordinary text. */
  readonly hasNoteLines: boolean;
  /** Marp's `headingDivider`: the deepest level of heading that begins a slide, or 0. */
  readonly dividerLevel: number;
}

/** Only reveal.js files have such lines. */
const REVEAL_LINE = /^notes?:\s*$|<!-- *\.(?:slide|element)\b/i;

export function deckOf(source: Source, hasSeparators: boolean): Deck {
  const divider = source.find(({ text }) => /^(?:<!-- *)?headingDivider *:/.test(text));
  const isMarp = divider !== undefined || source.slice(0, frontMatterLength(source)).some(({ text }) => /^marp *: *true/.test(text));

  // Many reveal.js files separate their slides by three empty lines.
  const gaps = source.filter(({ text }, index) => text.startsWith('#') && [1, 2, 3].every((back) => source[index - back]?.text === ''));
  const isReveal = hasSeparators || gaps.length > 1 || source.some(({ text }) => REVEAL_LINE.test(text));

  return { isMarp, hasSeparators, hasNoteLines: isReveal && !isMarp, dividerLevel: Number(divider?.text.match(/[1-6]/g)?.at(-1) ?? 0) };
}

export function slides(written: Source): Source {
  const source = mapText(written, (text) => text.replace(TIGHT_HEADING, '$1 '));
  // Where headings begin with `#`, three hyphens separate slides and underline nothing.
  const hasHashHeadings = source.some(({ text, fenced }) => !fenced && /^#{1,6} /.test(text));

  const result: SourceLine[] = [];
  for (let index = 0; index < source.length;) {
    const line = source[index] as SourceLine;
    const mayUnderline = !isBlank(result.at(-1)?.text) && line.text.startsWith('---') && !(hasHashHeadings && line.text.trim() === '---');
    if (line.fenced || mayUnderline || !SEPARATOR.test(line.text)) {
      result.push(line);
      index++;
    } else {
      result.push({ ...line, text: '***' });
      index = findLine(source, index + 1, ({ text }) => !isBlank(text) && !PROPERTY.test(text));
    }
  }
  return result;
}
