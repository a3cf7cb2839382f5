// Separates the lines of a chapter into what the room sees and the speaker's notes.
import { replaceEnclosed, withoutComments } from '../read/dialects/enclosed.ts';
import { withPreformatted } from '../read/dialects/html.ts';
import { toCommonMark } from '../read/dialects/index.ts';
import { type Source, findLine, mapText } from '../read/source.ts';
import { outsideCode, withPictureMarks } from './picture-marks.ts';

export interface SlideText {
  readonly lines: Source;
  /** Markdown. */
  readonly notes: string;
}

const COMMENT = { opening: /<!--/, closing: /-->/ };
const STYLE = { opening: /^\s{0,3}<style\b/i, closing: /<\/style>/i };
const COMMENT_IN_LINE = /<!--(.{0,2000}?)-->/g;
/** A comment that is meant for the slide tool, such as `_class: lead`, `fit` or `.element: class="fragment"`. */
const DIRECTIVE =
  /^(?:fit$|\.(?:slide|element)\b|(?:prettier|markdownlint)-|_?(?:class|paginate|header|footer|colou?r|background\w*|theme|style|size|transition|headingDivider|math|marp)\s*:)/;
/** reveal.js and remark begin a slide's notes with such a line. */
const NOTES_MARK = /^\s*(?:notes?:|\?{3}\s*$)/i;
/** The tags that only arrange a slide. A line of nothing else has nothing to read. */
const LAYOUT_TAG = /<\/?(?:div|center|section|span|figure|p|a|br|v-clicks?)(?:\s[^<>]{0,500})?\/?>/gi;
/** An icon font's element, such as `<i class="fa fa-cube"></i>`, has no text. */
const ICON = /<i class="[^"<>]{0,200}"><\/i> ?/g;
const ASIDE_NOTES = { opening: /<aside class="notes"[^<>]{0,200}>/, closing: /<\/aside>/ };

function withoutLayout(text: string): string {
  const rest = text.replaceAll(LAYOUT_TAG, '');
  const hasNoWords = rest !== text && /^\s*(?:!\[[^\]]*\]\(<[^>]*>\)\s*)*$/.test(rest);
  if (hasNoWords) return rest.trim();

  // A heading and a table's row end with their line.
  const lineBreak = /^\s*#|\|/.test(text) ? ' ' : '  \n';
  return outsideCode(text, (piece) => piece.replaceAll(ICON, '').replaceAll(/<br ?\/?>/gi, lineBreak)).replace(/\n\s*$/, '');
}

export function slideTextOf(source: Source, hasNoteLines: boolean): SlideText {
  const notes: string[] = [];
  function keepNote(text: string): string {
    if (!DIRECTIVE.test(text.trim())) notes.push(text.trim());
    return '';
  }
  function keepLines(lines: Source): Source {
    keepNote(lines.map(({ text }) => text.trimStart()).join('\n'));
    return [];
  }

  // Any other HTML stays in the text.
  function readHtml(lines: Source): Source {
    const marked = mapText(withPreformatted(lines), (text) =>
      outsideCode(withPictureMarks(text), (piece) => piece.replaceAll(COMMENT_IN_LINE, (_comment, note: string) => keepNote(note))),
    );
    const withoutNotes = replaceEnclosed(replaceEnclosed(marked, COMMENT, keepLines), ASIDE_NOTES, keepLines);
    return mapText(withoutComments(withoutNotes, STYLE), withoutLayout);
  }

  const all = toCommonMark(source, { readsTabOptions: true }, readHtml).filter(({ text, fenced }) => fenced || text !== '***');
  const end = hasNoteLines ? findLine(all, 0, ({ text, fenced }) => !fenced && NOTES_MARK.test(text)) : all.length;
  const spoken = all.slice(end).map(({ text }) => text);
  notes.push(spoken.join('\n').replace(NOTES_MARK, '').trim());

  return { lines: all.slice(0, end).filter(({ aside }) => aside !== 'hidden'), notes: notes.filter(Boolean).join('\n\n') };
}
