// Separates the lines of a chapter into what the room sees and the speaker's notes.
import { toEarlierCommonMark } from '../read/deck/earlier.ts';
import { DEFINITION_COMMENT, ENCLOSED_NOTES, NOTES_MARK } from '../read/deck/notes.ts';
import { REVEAL_COMMENT, type SlideTool } from '../read/deck/tool.ts';
import { MDX_COMMENT } from '../read/dialects/docusaurus.ts';
import { type Marks, replaceEnclosed, withoutComments } from '../read/dialects/enclosed.ts';
import { COMMENT, withPreformatted } from '../read/dialects/html.ts';
import { TEMPLATE_COMMENT } from '../read/dialects/hugo-jekyll.ts';
import { toCommonMark } from '../read/dialects/index.ts';
import { CURRENT_DIALECTS } from '../read/dialects/tabs.ts';
import { outsideCode } from '../read/markup.ts';
import { type Source, dedent, findLine, mapText } from '../read/source.ts';
import { withPictureMarks } from './picture-marks.ts';

export interface SlideText {
  readonly lines: Source;
  /** Markdown. */
  readonly notes: string;
}

const STYLE = { opening: /^\s{0,3}<style\b/i, closing: /<\/style>/i };
const COMMENT_IN_LINE = /<!--(.{0,2000}?)-->/g;
const LINTER_COMMENT = /^(?:prettier|markdownlint)-/;
/** Matches a directive of Marp, such as `_class: lead`, with the further lines of its value. */
const MARP_DIRECTIVE =
  /^(?:fit$|_?(?:class|paginate|header|footer|color|background[A-Z]\w+|theme|style|size|transition|headingDivider|lang|math|marp) *:.*(?:\n[ \t].*)*)/gm;
/** The tags that only arrange a slide. A line of nothing else has nothing to read. */
const LAYOUT_TAG = /<\/?(?:div|center|section|span|figure|p|a|br|v-clicks?)(?:\s[^<>]{0,500})?\/?>/gi;
/** An icon font's element, such as `<i class="fa fa-cube"></i>`, has no text. */
const ICON = /<i class="[^"<>]{0,200}"><\/i> ?/g;
const NOTES: readonly Marks[] = [COMMENT, ...ENCLOSED_NOTES, MDX_COMMENT, TEMPLATE_COMMENT];
const EARLIER_NOTES: readonly Marks[] = [COMMENT, { opening: /<aside class="notes"[^<>]{0,200}>/, closing: /<\/aside>/ }];

function withoutLayout(text: string): string {
  const rest = text.replaceAll(LAYOUT_TAG, '');
  const hasNoWords = rest !== text && /^\s*(?:!\[[^\]]*\]\(<[^>]*>\)\s*)*$/.test(rest);
  if (hasNoWords) return rest.trim();

  // A heading and a table's row end with their line.
  const lineBreak = /^\s*#|\|/.test(text) ? ' ' : '  \n';
  return outsideCode(text, (piece) => piece.replaceAll(ICON, '').replaceAll(/<br ?\/?>/gi, lineBreak)).replace(/\n\s*$/, '');
}

/** Returns what a comment says to the speaker, without what it says to a tool. */
function noteIn(comment: string, tool: SlideTool | undefined): string {
  const text = dedent(comment.split('\n')).join('\n').trim();
  if (LINTER_COMMENT.test(text) || REVEAL_COMMENT.test(text)) return '';
  return tool === 'marp' ? text.replaceAll(MARP_DIRECTIVE, '').trim() : text;
}

/** Adds the text between `marks` to `comments`. Any other HTML stays in the text. */
function readHtml(source: Source, marks: readonly Marks[], comments: string[]): Source {
  function keep(text: string): string {
    comments.push(text);
    return '';
  }
  function keepLines(lines: Source): Source {
    const [first = '', ...others] = lines.map(({ text }) => text);
    keep(first.trim() === '' ? others.join('\n') : [first.trimStart(), ...dedent(others)].join('\n'));
    return [];
  }

  const marked = mapText(withPreformatted(source), (text) =>
    outsideCode(withPictureMarks(text), (piece) => piece.replaceAll(COMMENT_IN_LINE, (_comment, note: string) => keep(note))),
  );
  const withoutNotes = marks.reduce((lines, each) => replaceEnclosed(lines, each, keepLines), marked);
  return mapText(withoutComments(withoutNotes, STYLE), withoutLayout);
}

function slideText(lines: Source, comments: readonly string[], spoken: Source, tool: SlideTool | undefined): SlideText {
  const [first = '', ...others] = spoken.map(({ text }) => text);
  const notes = [...comments.map((comment) => noteIn(comment, tool)), [first.replace(NOTES_MARK, ''), ...others].join('\n').trim()];
  return { lines: lines.filter(({ aside }) => aside !== 'hidden'), notes: notes.filter(Boolean).join('\n\n') };
}

export function slideTextOf(source: Source, tool: SlideTool | undefined): SlideText {
  const comments: string[] = [];
  const [shown, spoken] = [source.filter(({ aside }) => aside !== 'notes'), source.filter(({ aside }) => aside === 'notes')];

  const lines = toCommonMark(shown, CURRENT_DIALECTS, (written) =>
    readHtml(
      mapText(written, (text) => text.replace(DEFINITION_COMMENT, '<!-- $1 -->')),
      NOTES,
      comments,
    ),
  );
  return slideText(lines, comments, spoken, tool);
}

/** Sets a slide as revisions 1 to 3 of the reader do, so that a saved sheet keeps its pages. `hasNoteLines` makes `Note:` begin the notes. */
export function earlierSlideTextOf(source: Source, hasNoteLines: boolean): SlideText {
  const comments: string[] = [];
  const rules = { ...CURRENT_DIALECTS, keepsNoteWords: false };
  const converted = toEarlierCommonMark(source, rules, (written) => readHtml(written, EARLIER_NOTES, comments));

  const all = converted.filter(({ text, fenced }) => fenced || text !== '***');
  const end = hasNoteLines ? findLine(all, 0, ({ text, fenced }) => !fenced && NOTES_MARK.test(text)) : all.length;
  return slideText(all.slice(0, end), comments, all.slice(end), 'marp');
}
