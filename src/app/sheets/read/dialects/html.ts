// HTML in Markdown: `<pre>` is code, and comments, scripts and style sheets are not shown.
import { parseEntities } from 'parse-entities';
import { type Source, type SourceLine, fence } from '../source.ts';
import { type Marks, replaceEnclosed, withoutComments } from './enclosed.ts';

export const COMMENT: Marks = { opening: /<!--/, closing: /-->/ };

/** The tags that style code. Other words in angle brackets, such as `<pod-name>` and `<none>`, are text. */
const STYLING_TAG = /<\/?(?:a|b|br|code|em|font|i|ins|kbd|mark|samp|small|span|strong|tt|u|var)(?:\s[^<>]*)?\/?>/gi;

/** An entity needs its semicolon, so that the `&copy=1` of an address stays. */
const codeOf = (line: SourceLine): SourceLine => ({
  ...line,
  text: parseEntities(line.text.replaceAll(STYLING_TAG, ''), { nonTerminated: false }),
});

function preformatted(lines: Source, tag: string): Source {
  if (lines.some(({ fenced }) => fenced)) return lines;

  const language = /\blang(?:uage)?(?:-|=")(\w+)/.exec(tag + (/^<code[^>]*>/.exec(lines[0]?.text ?? '')?.[0] ?? ''))?.[1] ?? 'text';
  const name = /\bdata-filename="([^"]*)/.exec(tag)?.[1] ?? '';
  return fence(`${language} ${name}`, lines.map(codeOf));
}

export const withPreformatted = (source: Source): Source =>
  replaceEnclosed(source, { opening: /<pre\b[^<>]*>/i, closing: /<\/pre>/i }, preformatted);

export function html(source: Source): Source {
  const visible = withoutComments(withPreformatted(source), COMMENT);
  return withoutComments(visible, { opening: /^\s{0,3}<(?:script|style)\b/i, closing: /<\/(?:script|style)>/i });
}
