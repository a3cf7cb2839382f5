// How revisions 1 to 3 of the reader find front matter, separators and the properties of a slide. They apply each tool's syntax to any file.
import { type Conversion, toCommonMark } from '../dialects/index.ts';
import type { DialectRules } from '../dialects/tabs.ts';
import { type Source, type SourceLine, findLine, isBlank } from '../source.ts';
import type { DeckReading } from './deck.ts';
import { titleIn } from './front-matter.ts';

/** Only reveal.js files have such lines. */
const REVEAL_LINE = /^notes?:\s*$|<!-- *\.(?:slide|element)\b/i;
const SEPARATOR = /^(?:-{2,}|\+{3})\s*$/;
/** A property of a slide, as remark and Slidev write them after a separator. */
const PROPERTY = /^(?!apiVersion|kind|https?)[a-z][\w-]*: /;

/** Returns the number of lines of the front matter, which is YAML between `---` or TOML between `+++`. */
function frontMatterLength(source: Source): number {
  const mark = source[0]?.text.trim();
  if ((mark !== '---' && mark !== '+++') || !/^[\w-]+ *[:=]/.test(source[1]?.text ?? '')) return 0;
  return source.findIndex(({ text }, index) => index > 0 && text.trim() === mark) + 1;
}

const withoutFrontMatter = (source: Source): Source => source.slice(frontMatterLength(source));

function withSeparators(source: Source): Source {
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

export const toEarlierCommonMark = (source: Source, rules: DialectRules, readHtml?: Conversion): Source =>
  withSeparators(toCommonMark(withoutFrontMatter(source), rules, readHtml));

export function readEarlierDeck(source: Source, rules: DialectRules): DeckReading {
  const frontMatter = source.slice(0, frontMatterLength(source));
  const divider = source.find(({ text }) => /^(?:<!-- *)?headingDivider *:/.test(text));
  const isMarp = divider !== undefined || frontMatter.some(({ text }) => /^marp *: *true/.test(text));

  // Many reveal.js files separate their slides by three empty lines.
  const gaps = source.filter(({ text }, index) => text.startsWith('#') && [1, 2, 3].every((back) => source[index - back]?.text === ''));
  const looksLikeReveal = gaps.length > 1 || source.some(({ text }) => REVEAL_LINE.test(text));

  return {
    title: titleIn(frontMatter),
    lines: toEarlierCommonMark(source, rules),
    source: withoutFrontMatter(source),
    deck: {
      tool: isMarp ? 'marp' : undefined,
      dividerLevels: [1, 2, 3, 4, 5, 6].slice(0, Number(divider?.text.match(/[1-6]/g)?.at(-1) ?? 0)),
      backgrounds: [],
      backgroundLines: new Set(),
      slideLines: new Set(),
      earlier: { looksLikeReveal },
    },
  };
}
