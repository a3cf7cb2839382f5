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

/** The tool that a sheet's slides were written for. A sheet without separators is no deck. */
export type Deck = 'marp' | 'other' | 'none';

/** With `headingDivider`, Marp begins a slide at each heading, as a lab's sections do. */
export function deckOf(source: Source, hasSeparators: boolean): Deck {
  const frontMatter = source.slice(0, frontMatterLength(source));
  if (source.some(({ text }) => /^(?:<!-- *)?headingDivider *:/.test(text))) return 'none';
  if (frontMatter.some(({ text }) => /^marp *: *true/.test(text))) return 'marp';
  return hasSeparators ? 'other' : 'none';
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
